import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { personCards } from '#people/public.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { lockDraft } from '../../candidature/dossier/draft.actions.ts';
import { storeAssets } from '../../candidature/dossier/embeds/actions.ts';
import { frozenFigure } from '../../candidature/filing/queries.ts';
import { storeModel } from '../../candidature/letters/model/actions.ts';
import { storeOpening, summaryContent } from '../../candidature/opening/actions.ts';
import { type Aim, candidatureSlug } from '../../candidature/opening/form.rules.ts';
import { labelPermissions, signature } from '../../core/permissions.ts';
import { addRenewal } from '../../held/audits/renewal.actions.ts';
import type { SummaryContent } from '../../model/deposit-content.rules.ts';
import { writeChanges } from './changes.actions.ts';
import { type Changes, readPlan } from './changes.queries.ts';
import type { ImportReport } from './fit.rules.ts';
import { importedAssets } from './illustrations.actions.ts';
import { importWords } from './messages.ts';
import { importedPlacePicture, writeImportedPlan } from './plan.actions.ts';
import { appliedImports, type DossierImport, findImport, type Upload } from './queries.ts';
import type { ImportTables } from './tables.ts';
import { readTargets, type Target } from './target.queries.ts';

export function changesHash({ key, call }: Target, changes: Changes): string {
  return sha256(
    JSON.stringify([key, call.id, changes], (_, value) => (typeof value === 'bigint' ? `${value}` : value)),
  );
}

interface Confirmed {
  readonly upload: Upload;
  readonly target: Target;
  /** `changesHash` of the preview. */
  readonly seen: string;
  readonly report: ImportReport;
  /** Asked for a new application; the summary, where the call wants one first. */
  readonly aim: Aim | null;
  readonly summary: string | null;
}

interface Applied {
  readonly slug: string;
  readonly requests: readonly JournalEvent[];
}

/** Opens the application if need be, and fills its draft. The lead still attests and files. */
export async function applyImport(
  visit: Visit,
  confirmed: Confirmed,
): Promise<Result<Applied, 'PREVIEW_STALE' | Repeated>> {
  const { ctx, viewer, lang } = visit;
  const { upload, target } = confirmed;
  const { record } = upload;
  const subject = `label/draft/${target.id}`;
  const opened = {
    event: confirmed.summary === null ? 'candidature.opened' : 'summary.filed',
    subject,
    data: { call: target.call.slug, version: target.call.version },
  };
  const assets = await importedAssets(ctx, upload);
  if (!assets) return refuse('PREVIEW_STALE');
  const picture = await importedPlacePicture(ctx, upload);
  return runAction<Applied, 'PREVIEW_STALE' | Repeated>(ctx, {
    allowed: those(labelPermissions, 'candidature.open'),
    once: null,
    events: ({ requests }) => [
      ...requests,
      ...(target.kind === 'draft' ? [] : [opened]),
      { event: 'dossier.imported', subject },
    ],
    work: async (tx) => {
      // Two leads who import one dossier at once must not open two applications.
      await sql`select pg_advisory_xact_lock(hashtext(${`label.import/${record.organisation_id}`}))`.execute(
        tx,
      );
      if (target.kind !== 'new')
        await holdCandidature(tx, target.kind === 'draft' ? target.id : target.label.id);
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      if ((await findImport(held, record.id))?.state === 'applied')
        return refuse({ field: null, code: 'ALREADY_DONE' });
      const isOffered = (await readTargets(held, record)).all.some(({ key }) => key === target.key);
      const { changes } = await readPlan(held, upload, target);
      if (!isOffered || changesHash(target, changes) !== confirmed.seen) return refuse('PREVIEW_STALE');
      const slug = await openTarget({ ...visit, ctx: held }, tx, confirmed, changes);
      const author = { candidature_id: target.id, ...signature(viewer, ctx.now()) };
      await writeChanges(tx, author, changes, importWords.reason[lang]);
      const writer = { candidatureId: target.id, at: author.at, addedBy: `person/${author.person_id}` };
      if (changes.plan && !(await writeImportedPlan(tx, writer, changes.plan, picture)))
        return refuse('PREVIEW_STALE');
      await storeModel(tx, target.id, { importedSummary: upload.file.summary ?? null });
      // A cover that was changed here stays until the file brings another.
      await storeAssets(
        tx,
        target.id,
        assets.filter(({ kind }) => kind !== 'cover' || changes.branding !== null),
      );
      const requests = await requestSite({ ...visit, ctx: held }, tx, record);
      await lockDraft(tx, target.id);
      await tx
        .withTables<ImportTables>()
        .updateTable('label.dossier_import')
        .set({
          state: 'applied',
          candidature_id: target.id,
          applied_at: author.at,
          report: JSON.stringify(confirmed.report),
        })
        .where('id', '=', record.id)
        .execute();
      return ok({ slug, requests });
    },
    constraints: { candidature_slug: 'PREVIEW_STALE', renewal_once: 'PREVIEW_STALE' },
  });
}

async function openTarget(
  { ctx, viewer, site }: Visit,
  tx: Tx,
  { upload: { file }, target, aim, summary }: Confirmed,
  changes: Changes,
): Promise<string> {
  const { id, call } = target;
  if (target.kind === 'draft') return target.candidature.slug;
  if (target.kind === 'renewal')
    return (await addRenewal(ctx, tx, viewer, { id, label: target.label, edition: call })).slug;
  const wanted = candidatureSlug(
    present(viewer.acting, 'a lead has a mandate').organisationSlug,
    file.title.fr,
  );
  const slug = (await findCandidature(ctx, wanted)) ? `${wanted}-${id.slice(-6)}` : wanted;
  const personId = viewer.personId ?? '';
  const isFictitious = (await personCards(ctx, [personId])).get(personId)?.naming === 'public';
  const opening = {
    title: file.title,
    carrier: file.carrier,
    ...present(aim, 'the form asks for it'),
    summary: null,
  };
  const figures = call.content.indicators.map(({ key }): SummaryContent['figures'][number] => {
    const given = changes.figures.find((one) => one.key === key);
    const value = given?.values.at(-1);
    return {
      indicator: key,
      figure: value ? { given: frozenFigure(value) } : { blank: given?.blankReason ?? '' },
    };
  });
  await storeOpening(tx, viewer, {
    id,
    slug,
    call,
    opening,
    at: ctx.now(),
    standing: isFictitious ? 'rehearsal' : 'real',
    summary: summary === null ? null : summaryContent(call, opening, summary, figures),
    linkTo: (path) => site.publicUrl + path,
  });
  return slug;
}

/** A territory that was invited has named no site. Its first import asks the office to confirm the file's. */
async function requestSite(
  { ctx, site, viewer }: Visit,
  tx: Tx,
  record: DossierImport,
): Promise<readonly JournalEvent[]> {
  const { organisation_id: territoryId, site_url: url } = record;
  if (new URL(url).origin === new URL(site.publicUrl).origin) return [];
  if (await site.applicantSite?.(ctx, territoryId)) return [];
  if ((await appliedImports(ctx, 'organisation_id', territoryId)).length > 0) return [];
  const name = present(viewer.acting, 'a lead has a mandate').organisationName;
  return (await site.requestOwnSite?.(tx, { territoryId, name, url }, ctx.now())) ?? [];
}
