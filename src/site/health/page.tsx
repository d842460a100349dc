import type { ComponentChildren, VNode } from 'preact';
import { keyRing, neverRun, type TaskState } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatBytes, formatNumber } from '#kit/base/numbers.ts';
import { refuse } from '#kit/base/result.ts';
import type { Hosting } from '#kit/context/hosting.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { HostingWarning } from '#people/parts.tsx';
import { countMail } from '#people/public.ts';
import { backupWords } from '../backups/messages.ts';
import { type BackupStatus, readBackupStatus } from '../backups/queries.ts';
import { backupSettingsPath, backupsTaskName, healthPath } from '../backups/rules.ts';
import { isPublicDemo } from '../backups/settings.page.tsx';
import { Backups, backUpNowForm, downloadForm } from '../backups/status.page.tsx';
import { modeWords, restoreWords } from '../restore/messages.ts';
import { restorePath } from '../restore/rules.ts';
import { sendTestMail } from './actions.ts';
import { healthWords, taskLabel } from './messages.ts';
import { isNodeListOld } from './node.rules.ts';
import { nodeProblems, sayNodeList, serverProblems } from './problems.messages.ts';
import { currentTasks, databaseBytes, lastMailSentAt } from './queries.ts';
import { isFailing, type Problem } from './rules.ts';

interface Health {
  /** Absent in a public demo. */
  readonly hosting: Hosting | undefined;
  readonly problems: readonly Problem[];
  readonly status: BackupStatus;
  readonly tasks: readonly TaskState[];
  readonly mail: { readonly waiting: number; readonly failed: number; readonly lastAt: Date | null };
  readonly databaseBytes: number;
  readonly keyId: string | null;
}

interface Props {
  readonly visit: Visit;
  readonly health: Health;
}

async function readHealth(visit: Visit): Promise<Health> {
  const { ctx, site } = visit;
  const hosting = isPublicDemo(visit) ? undefined : ctx.hosting;
  const tasks = await currentTasks(ctx);
  const problems = hosting && [
    ...((await site.hostingProblems?.()) ?? []),
    ...serverProblems(tasks.filter(isFailing), hosting.freeBytes()),
    ...nodeProblems(hosting.versions.node, civilDay(ctx.now())),
  ];
  return {
    hosting,
    problems: problems ?? [],
    status: await readBackupStatus(ctx),
    tasks,
    mail: { ...(await countMail(ctx)), lastAt: await lastMailSentAt(ctx) },
    databaseBytes: hosting ? await databaseBytes(ctx) : 0,
    keyId: (await keyRing(ctx)).signer?.key.id ?? null,
  };
}

function isAllWell({ site }: Visit, { problems, status, mail }: Health): boolean {
  const isBackedUp = status.target?.disk === 'other';
  const isSettled = status.restore.mode === 'live' && !status.restore.needsReview;
  return isSettled && problems.length === 0 && isBackedUp && mail.failed === 0 && site.mail !== 'none';
}

/** GET /site/etat */
export const showHealth: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(healthWords, lang);
  const health = await readHealth(visit);
  const { mode } = health.status.restore;
  const isWell = isAllWell(visit, health);
  return page(visit, {
    title: backupWords.health[lang],
    heading: {
      state: health.hosting && (
        <>
          <span class="badge" data-tone={isWell ? 'success' : 'warning'}>
            {isWell ? w.allWell : w.toCheck}
          </span>{' '}
          {isWell && isNodeListOld(civilDay(visit.ctx.now())) && <a href="#versions">{w.nodeUnknown}</a>}
        </>
      ),
    },
    actions: [
      { path: backupSettingsPath, label: backupWords.settings[lang], main: true },
      { path: restorePath, label: restoreWords.title[lang] },
    ],
    notice: visit.url.searchParams.has('essai') && { kind: 'info', role: 'status', text: w.testQueued },
    body: (
      <>
        {(mode === 'unconfirmed' || mode === 'copy') && (
          <Notice kind="warning" text={modeWords[mode][lang]} />
        )}
        {health.problems.map((problem) => (
          <HostingWarning key={problem.code} lang={lang} problem={problem} />
        ))}
        <Section id="sauvegardes" title={backupWords.title[lang]}>
          <Backups visit={visit} status={health.status} />
        </Section>
        <Mail visit={visit} health={health} />
        {health.tasks.length > 0 && <Tasks visit={visit} health={health} />}
        <Server visit={visit} health={health} />
      </>
    ),
  });
};

function Section({ id, title, children }: { id: string; title: string; children: ComponentChildren }): VNode {
  return (
    <section class="stack" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </section>
  );
}

function Mail({ visit, health: { mail, status } }: Props): VNode {
  const { lang, site } = visit;
  const w = inLang(healthWords, lang);
  return (
    <Section id="courriels" title={w.mail}>
      <MissingMail visit={visit} advice={w.noMail} />
      <dl class="facts">
        <Fact term={w.lastMail}>{mail.lastAt ? formatInstant(mail.lastAt, lang) : w.none}</Fact>
        <Fact term={w.waiting}>{formatNumber(mail.waiting, lang)}</Fact>
        <Fact term={w.unsent}>
          {formatNumber(mail.failed, lang)}{' '}
          {mail.failed > 0 && <a href={visit.href('/courriels')}>{w.seeUnsent}</a>}
        </Fact>
        <Fact term={w.alerts}>
          {status.settings?.sendsAlerts ? (site.mail === 'smtp' ? w.on : w.alertsNeedMail) : w.off}
        </Fact>
      </dl>
      {site.mail !== 'none' && <testMailForm.Form visit={visit} thing={null} />}
    </Section>
  );
}

/** The backups' task runs each minute, and mostly finds nothing to do: its row shows the last backup instead. */
function lastBackupRun({ lastGood, backups }: BackupStatus): TaskState {
  const failedAt = backups.find(({ state }) => state === 'failed')?.startedAt ?? null;
  return { ...neverRun(backupsTaskName), succeededAt: lastGood?.startedAt ?? null, failedAt };
}

function Tasks({ visit: { lang }, health: { tasks, status } }: Props): VNode {
  const w = inLang(healthWords, lang);
  const rows = tasks.map((one) =>
    one.name === backupsTaskName && !isFailing(one) ? lastBackupRun(status) : one,
  );
  const lastRun = (task: TaskState): string => {
    const at = isFailing(task) ? task.failedAt : task.succeededAt;
    return at ? formatInstant(at, lang) : w.notYet;
  };
  const result = (task: TaskState): ComponentChildren =>
    isFailing(task) ? (
      <span class="badge" data-tone="error">
        {w.failed}
      </span>
    ) : (
      task.succeededAt && w.succeeded
    );
  return (
    <Section id="taches" title={w.tasks}>
      <Fold title={w.lastRuns} open={tasks.some(isFailing)}>
        <DataTable
          caption={w.lastRuns}
          rows={rows}
          columns={[
            {
              head: w.task,
              cell: ({ name }) => (
                <span>
                  {taskLabel(name)[lang]} {name.includes('.') && <code>{name}</code>}
                </span>
              ),
            },
            { head: w.lastRun, cell: lastRun },
            { head: w.result, cell: result },
          ]}
        />
      </Fold>
    </Section>
  );
}

function Server({ visit: { ctx, lang }, health }: Props): VNode | null {
  const { hosting, keyId, status } = health;
  if (!hosting) return null;
  const w = inLang(healthWords, lang);
  const free = hosting.freeBytes();
  const keyCopy = status.lastGood?.report?.keyId === keyId ? w.keyInBackup : w.keyNotSaved;
  return (
    <>
      <Section id="stockage" title={w.storage}>
        <dl class="facts">
          <Fact term={w.database}>
            {hosting.isEmbedded ? w.embedded : w.server}, {formatBytes(health.databaseBytes, lang)}
          </Fact>
          <Fact term={w.files}>
            <code>{hosting.placeOfFiles}</code>
          </Fact>
          {free !== null && <Fact term={w.free}>{formatBytes(free, lang)}</Fact>}
        </dl>
      </Section>
      <Section id="cle" title={w.key}>
        <dl class="facts">
          <Fact term={w.activeKey}>{keyId ? <code>{keyId}</code> : w.noKey}</Fact>
          {keyId && <Fact term={w.keyCopy}>{hosting.isKeyInVariable ? w.keyInVariable : keyCopy}</Fact>}
        </dl>
      </Section>
      <Section id="versions" title={w.versions}>
        <dl class="facts">
          <Fact term="Totem">{hosting.versions.totem}</Fact>
          <Fact term="Node">{hosting.versions.node}</Fact>
        </dl>
        <p class="muted">{sayNodeList(civilDay(ctx.now()), lang)}</p>
      </Section>
    </>
  );
}

const testMailForm = fieldForm({
  load: () => null,
  form: ({ lang }) => ({
    path: healthPath,
    hidden: { act: 'mail' },
    button: { label: healthWords.test[lang], kind: 'secondary' },
  }),
  mails: { to: healthWords.yourAddress },
  act: async ({ ctx, site }, _, { once }) =>
    site.mail === 'none' ? refuse('NO_MAIL' as const) : sendTestMail(ctx, once),
  refusals: { NO_MAIL: healthWords.noMail },
  back: () => `${healthPath}?essai`,
});

export const postHealth: Screen = byField('act', {
  mail: testMailForm.postOn(showHealth),
  backup: backUpNowForm.postOn(showHealth),
  download: downloadForm.postOn(showHealth),
});
