import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { toOfficeWithSummary } from '../../candidature/candidatures/mailed.component.ts';
import { openingWords } from '../../candidature/candidatures/messages.ts';
import { fileCrumbs, importPath } from '../../candidature/candidatures/navigation.component.tsx';
import { candidatureOf, selectCandidatures } from '../../candidature/candidatures/queries.ts';
import { doorSaid } from '../../candidature/candidatures/status.component.tsx';
import { aimField, openingRefusals } from '../../candidature/opening/fields.component.ts';
import { checkedAim, summaryMax } from '../../candidature/opening/form.rules.ts';
import { originWords } from '../../core/origin.messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { applyImport, changesHash } from './apply.actions.ts';
import { hasChanges, type Plan, readPlan } from './changes.queries.ts';
import { FileContents } from './contents.component.tsx';
import type { ImportReport } from './fit.rules.ts';
import { importWords, previewRefusals } from './messages.ts';
import { appliedImports, type DossierImport, findImport, readUpload, type Upload } from './queries.ts';
import { Report, reportOf } from './report.component.tsx';
import { awaitsDraft, readTargets, type Target, type Targets } from './target.queries.ts';
import { uploadForm } from './upload.page.ts';

interface Ready {
  readonly upload: Upload;
  readonly target: Target;
  readonly plan: Plan;
}

interface Preview {
  /** The visit as the lead of the territory that uploaded the file. */
  readonly acting: Visit;
  readonly record: DossierImport;
  readonly targets: Targets;
  /** Null if it was applied or has expired, or if no application can take it. */
  readonly ready: Ready | null;
}

async function load(visit: Visit): Promise<Preview> {
  const { ctx, site } = visit;
  const record = found(await findImport(ctx, await hiddenField(visit, 'upload', 'fichier')));
  const leads = (viewer: Viewer): boolean =>
    may(viewer, labelPermissions, 'candidature.open', record.organisation_id);
  const acting = withMandate(visit, leads);
  if (!leads(acting.viewer)) throw new Stop('NOT_FOUND');
  const targets = await readTargets(ctx, record);
  const asked = await hiddenField(visit, 'target', 'vers');
  const target = targets.all.find(({ key }) => key === asked) ?? targets.all[0];
  const pinned = (await site.applicantSite?.(ctx, record.organisation_id))?.publicKey ?? null;
  const upload = record.state === 'uploaded' && (await readUpload(ctx, record, pinned));
  const ready = upload && target ? { upload, target, plan: await readPlan(ctx, upload, target) } : null;
  return { acting, record, targets, ready };
}

function needsSummary(target: Target | undefined): boolean {
  return target?.kind === 'new' && target.call.content.parameters.summaryFirst === true;
}

function nextPath(slug: string, target: Target): string {
  const waits = needsSummary(target) || (target.kind === 'draft' && awaitsDraft(target.candidature.state));
  return `/candidatures/${slug}/${waits ? 'synthese' : 'depot'}`;
}

const confirmation = fieldForm({
  load,
  fields: ({ lang }, { ready }) => ({
    seen: ask.hidden(),
    aim: ready?.target.kind === 'new' ? aimField(ready.target.call.content, lang) : ask.fixed(null),
    summary: needsSummary(ready?.target)
      ? ask.long(openingWords.summary, { hint: openingWords.summaryFirst, lines: 10, max: summaryMax })
      : ask.fixed(null),
  }),
  form: ({ lang }, { record, ready }) => ({
    path: `${importPath}/confirmation`,
    hidden: {
      upload: record.id,
      target: ready?.target.key ?? '',
      seen: ready ? changesHash(ready.target, ready.plan.changes) : '',
    },
    values: {
      aim: { variant: ready?.upload.file.label?.key ?? null, territory: ready?.upload.file.perimeter ?? '' },
    },
    button: (needsSummary(ready?.target) ? openingWords.fileSummary : importWords.confirm)[lang],
  }),
  mails: async (visit, { ready }) => (needsSummary(ready?.target) ? toOfficeWithSummary(visit) : null),
  act: async ({ lang }, { acting, record, ready }, { values: { seen, aim, summary } }) => {
    if (!ready) return refuse(record.state === 'applied' ? 'ALREADY_DONE' : 'PREVIEW_STALE');
    const { upload, target, plan } = ready;
    const done = await applyImport(acting, {
      upload,
      target,
      seen,
      summary,
      aim: aim && checkedAim(aim, target.call.content),
      report: reportOf(upload.file, plan, lang),
    });
    return done.ok ? ok(nextPath(done.value.slug, target)) : done;
  },
  refusals: { ...openingRefusals, ...previewRefusals },
  next: (path) => path,
  back: (_, { record }) => `${importPath}?fichier=${record.id}`,
});

/** GET /candidatures/import: the upload form. With `?fichier=`, that file's preview, or its report once it is imported. */
export const showImport: Screen = async (visit) =>
  visit.url.searchParams.has('fichier') ? draw(visit, await load(visit)) : uploadForm.show(visit);

export const postConfirmation: Screen = confirmation.postOn(draw);

async function draw(visit: Visit, preview: Preview): Promise<Response> {
  const { lang } = visit;
  const w = inLang(importWords, lang);
  const { record, targets, ready } = preview;
  if (record.report) return drawReport(visit, record, record.report);
  const whyNot = targets.frozen
    ? w.frozen
    : `${openingWords.CALL_NOT_OPEN[lang]} ${doorSaid(targets.door, lang)}`;
  return page(visit, {
    title: w.preview,
    crumbs: [{ path: importPath, label: originWords.import[lang] }],
    heading: { kicker: ready?.upload.file.title[lang], lead: ready && w.previewLead },
    body: ready ? (
      await previewBody(visit, preview, ready)
    ) : (
      <Notice kind="warning" text={targets.all.length > 0 ? w.expired : whyNot} />
    ),
  });
}

function targetText(target: Target, lang: Lang): string {
  const w = inLang(importWords, lang);
  if (target.kind === 'new') return w.toNew;
  return target.kind === 'draft'
    ? w.toDraft(target.candidature.title[lang])
    : w.toRenewal(target.label.title[lang]);
}

async function previewBody(
  visit: Visit,
  preview: Preview,
  { upload: { file }, target, plan }: Ready,
): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(importWords, lang);
  const { record, targets } = preview;
  const [last] = await appliedImports(visit.ctx, 'candidature_id', target.id);
  const isRepeat = last?.public_key === record.public_key && !hasChanges(plan.changes);
  const { version } = file.call;
  return (
    <>
      {isRepeat && (
        <Notice kind="info" text={w.unchanged}>
          <p>
            <a class="button" href={visit.href(nextPath(target.key, target))}>
              {w.open}
            </a>
          </p>
        </Notice>
      )}
      {last && !isRepeat && last.exported_at > record.exported_at && <Notice kind="warning" text={w.older} />}
      {version !== target.call.version && (
        <Notice
          kind="warning"
          text={
            version === null ? w.noCall(file.call.name[lang]) : w.otherVersion(version, target.call.version)
          }
        />
      )}
      <dl class="facts">
        <Fact term={w.call}>{target.call.name[lang]}</Fact>
        {file.label && <Fact term={openingWords.variant[lang]}>{file.label.name[lang]}</Fact>}
        <Fact term={w.site}>
          {record.site_url}
          <p class="muted">{originWords[record.is_confirmed ? 'confirmed' : 'unconfirmed'][lang]}</p>
        </Fact>
        <Fact term={w.exportedAt}>{formatInstant(record.exported_at, lang)}</Fact>
        <Fact term={w.target}>
          <strong>{targetText(target, lang)}</strong>
          {targets.all
            .filter((one) => one !== target)
            .map((one) => (
              <p key={one.key}>
                {w.instead}{' '}
                <a href={visit.href(`${importPath}?fichier=${record.id}&vers=${one.key}`)}>
                  {targetText(one, lang)}
                </a>
              </p>
            ))}
        </Fact>
      </dl>
      <FileContents file={file} lang={lang} />
      <Report report={reportOf(file, plan, lang)} lang={lang} />
      {!isRepeat && <confirmation.Form visit={visit} thing={preview} />}
    </>
  );
}

async function drawReport(visit: Visit, record: DossierImport, report: ImportReport): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(importWords, lang);
  const row = await selectCandidatures(ctx)
    .where('candidature.id', '=', record.candidature_id)
    .executeTakeFirstOrThrow();
  const { slug, title } = candidatureOf(row);
  return page(visit, {
    title: w.importOf(formatInstant(record.applied_at ?? record.at, lang)),
    crumbs: fileCrumbs(lang, slug, title),
    heading: { lead: originWords.importedFrom[lang](record.site_url) },
    actions: [{ path: `/candidatures/${slug}/dossier`, label: w.open, main: true }],
    body:
      Object.values(report).flat().length > 0 ? (
        <Report report={report} lang={lang} />
      ) : (
        <p>{w.allImported}</p>
      ),
  });
}
