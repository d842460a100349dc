// The backups' part of the site's status page.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatBytes, formatNumber } from '#kit/base/numbers.ts';
import type { BackupHost } from '#kit/context/hosting.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { requireFreshSignIn } from '#people/public.ts';
import { downloadBackup, requestBackup } from './actions.ts';
import { backupRefusals, backupWords } from './messages.ts';
import type { BackupStatus } from './queries.ts';
import { type Backup, healthPath, matchesTarget } from './rules.ts';
import { isPublicDemo } from './settings.page.tsx';

export const backUpNowForm: DeclaredForm<null> = fieldForm({
  load: (visit) => {
    if (isPublicDemo(visit)) throw new Stop('FORBIDDEN', backupWords.inDemo);
    if (!visit.ctx.hosting?.backups) throw new Stop('FORBIDDEN', backupWords.unavailable);
    return null;
  },
  form: ({ lang }) => ({
    path: healthPath,
    hidden: { act: 'backup' },
    button: { label: backupWords.now[lang], kind: 'secondary' },
  }),
  act: ({ ctx }) => requestBackup(ctx),
  refusals: backupRefusals,
  back: () => healthPath,
});

function downloadHost({ ctx, site }: Visit): BackupHost | null {
  const host = ctx.hosting?.backups;
  return host?.allowsDownload && !site.demo ? host : null;
}

export const downloadForm: DeclaredForm<string> = fieldForm({
  load: async (visit) => {
    if (!downloadHost(visit)) throw new Stop('FORBIDDEN', backupWords.noDownload);
    await requireFreshSignIn(visit);
    return hiddenField(visit, 'name');
  },
  form: ({ lang }, name) => ({
    path: healthPath,
    hidden: { act: 'download', name },
    data: { turbo: 'false' },
    button: { label: backupWords.download[lang], kind: 'secondary' },
  }),
  act: (visit, name) => downloadBackup(visit.ctx, found(downloadHost(visit)), name),
  refusals: backupRefusals,
  next: (stream, _, name) => download(stream, name, 'application/octet-stream'),
  back: () => healthPath,
});

interface Props {
  readonly visit: Visit;
  readonly status: BackupStatus;
}

export function Backups({ visit, status }: Props): VNode {
  const { lang } = visit;
  const w = inLang(backupWords, lang);
  const { settings, target, lastGood, backups } = status;
  if (isPublicDemo(visit)) return <p>{w.inDemo}</p>;
  if (!visit.ctx.hosting?.backups) return <p>{w.unavailable}</p>;
  const isRunning = settings?.isRequested || backups.some(({ state }) => state === 'running');
  const noBackup = isRunning ? w.inProgress : w.noneYet;
  return (
    <>
      {!target && <Notice kind={settings ? 'info' : 'warning'} text={w.off} />}
      {target && target.disk !== 'other' && <Notice kind="warning" text={w[target.disk]} />}
      {target && lastGood && !matchesTarget(lastGood, target) && (
        <Notice kind="warning" text={w.formerSettings} />
      )}
      {target && (
        <dl class="facts">
          <Fact term={w.last}>{lastGood ? formatInstant(lastGood.startedAt, lang) : noBackup}</Fact>
          {lastGood?.report && (
            <Fact term={w.check}>
              <Check lang={lang} backup={lastGood} />{' '}
              {w.contents(
                formatNumber(lastGood.report.rows, lang),
                formatNumber(lastGood.report.files, lang),
              )}
            </Fact>
          )}
          <Fact term={w.place}>
            <code>{target.place}</code>
          </Fact>
          <Fact term={w.encryption}>
            {target.publicKey ? <code>{target.publicKey.slice(0, 62)}</code> : w.notEncrypted}
          </Fact>
        </dl>
      )}
      {target && isRunning && (
        <Notice kind="info" role="status">
          <p>
            {w.running} <a href={visit.href(healthPath)}>{w.refresh}</a>
          </p>
        </Notice>
      )}
      {target && !isRunning && <backUpNowForm.Form visit={visit} thing={null} />}
      {lastGood && <Kept visit={visit} status={status} />}
    </>
  );
}

function Check({ lang, backup: { report } }: { lang: Lang; backup: Backup }): VNode {
  const w = inLang(backupWords, lang);
  if (!report) return <>{w.notChecked}</>;
  const isWhole = report.missingFiles === 0;
  return (
    <span class="badge" data-tone={isWhole ? 'success' : 'warning'}>
      {isWhole ? w.checked : w.incomplete}
    </span>
  );
}

function Kept({ visit, status }: Props): VNode {
  const { lang } = visit;
  const w = inLang(backupWords, lang);
  const mayDownload = downloadHost(visit) !== null;
  const rows = status.backups.filter(({ state }) => state === 'checked' || state === 'found');
  const file = ({ name }: Backup): VNode =>
    mayDownload ? <downloadForm.Form visit={visit} thing={name} about={name} /> : <code>{name}</code>;
  return (
    <Fold title={`${w.kept} (${rows.length})`} open={mayDownload}>
      <DataTable
        caption={w.kept}
        note={mayDownload ? w.downloadHint : w.noDownload}
        rows={rows}
        columns={[
          { head: w.date, cell: (one) => formatInstant(one.startedAt, lang) },
          { head: w.size, cell: ({ report }) => (report ? formatBytes(report.bytes, lang) : w.notChecked) },
          { head: w.check, cell: (one) => <Check lang={lang} backup={one} /> },
          { head: w.version, cell: ({ report }) => report?.version ?? w.notChecked },
          { head: w.file, cell: file },
        ]}
      />
    </Fold>
  );
}
