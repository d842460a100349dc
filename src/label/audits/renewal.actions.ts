import { piecesOf } from '#evidence/public.ts';
import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { OpenEdition } from '../calls/queries.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { type Candidature, findAim, findCandidature } from '../candidatures/queries.ts';
import { renewalCalls, renewalsOf } from '../candidatures/renewal.queries.ts';
import { mayAskRenewal } from '../candidatures/renewal.rules.ts';
import { labelPermissions, ownCandidature, signature } from '../core/permissions.ts';
import { readDraft } from '../dossier/draft.queries.ts';
import { findGovernance } from '../dossier/governance/queries.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import { pieceSlots } from '../model/completeness.rules.ts';
import type { LifeTables } from '../model/label-life.tables.ts';
import type { CandidatureTables, LabelTables } from '../model/tables.ts';

/**
 * Fills a new draft with what another one says and the new call still asks: answers, figures with their blanks, pieces, steering body.
 * A piece is referred to by its print: its bytes are kept once.
 * Everything is to be read again, so no answer is marked ready. Answers how many were copied.
 */
export async function copyDraft(
  ctx: Ctx,
  tx: Tx,
  copy: { readonly from: string; readonly to: string; readonly content: CallContent; readonly by: string },
): Promise<number> {
  const { from, to, content, by } = copy;
  const at = ctx.now();
  const held: Ctx = { ...ctx, db: readOnly(tx) };
  const draft = await readDraft(held, from);
  const db = tx.withTables<LabelTables & CandidatureTables>();
  const edited = { candidature_id: to, version: 1, edited_by: by, edited_at: at };
  const questions = content.criteria.flatMap((one) => one.questions.map(({ key }) => key));
  const answers = draft.answers
    .filter((one) => questions.includes(one.question))
    .map(({ question, text, blankReason }) => ({
      ...{ ...edited, question, text, blank_reason: blankReason, readiness: 'in_progress' as const },
    }));
  if (answers.length > 0) {
    await db.insertInto('label.answer').values(answers).execute();
    await db.insertInto('label.answer_revision').values(answers).execute();
  }
  const indicators = content.indicators.map((one) => one.key);
  const figures = draft.figures
    .filter((one) => indicators.includes(one.indicator))
    .map(({ indicator, figureId, blankReason }) => ({
      ...{ ...edited, indicator, figure_id: figureId, blank_reason: blankReason },
    }));
  if (figures.length > 0) await db.insertInto('label.figure_choice').values(figures).execute();
  const pieces = (await piecesOf(held, `label/candidature/${from}`)).filter(
    (one) => one.withdrawal === null && pieceSlots(content).includes(one.slot),
  );
  for (const { slot, filename, mediaType, bytes, sha256 } of pieces) {
    const subject = `label/candidature/${to}`;
    const addedBy = `person/${by}`;
    await addPiece(tx, { id: newId(at), subject, slot, filename, mediaType, bytes, sha256, at, addedBy });
  }
  const body = await findGovernance(held, from);
  if (body)
    await db
      .insertInto('label.governance')
      .values({ ...edited, content: JSON.stringify(body.content) })
      .execute();
  return (body ? 1 : 0) + answers.length + figures.length + pieces.length;
}

export type OpenRenewalRefusal = 'NOT_RENEWABLE' | 'EDITION_REQUIRED' | 'ALREADY_ASKED';

/**
 * Opens the candidature by which a territory asks for its label again, on the edition it chooses: a draft filled with what the last file
 * says, linked to the label (T22). The label itself does not move.
 */
export async function openRenewal(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly edition: string },
): Promise<Result<{ slug: string }, OpenRenewalRefusal>> {
  await ownCandidature(ctx, viewer, input.slug);
  const label = found(await findCandidature(ctx, input.slug));
  const edition = (await renewalCalls(ctx, label)).find((one) => one.slug === input.edition);
  const id = newId(ctx.now());
  return runAction<{ slug: string }, OpenRenewalRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: null,
    // Like any draft, it is its team’s own until it is filed: the journal does not say whose it is.
    events: { event: 'candidature.opened', subject: `label/draft/${id}`, data: { call: input.edition } },
    work: async (tx) => {
      const held = await holdCandidature(tx, label.id);
      const refusals: OpenRenewalRefusal[] = [];
      if (!mayAskRenewal(held)) refusals.push('NOT_RENEWABLE');
      if (edition === undefined) refusals.push('EDITION_REQUIRED');
      if (refusals.length > 0 || edition === undefined) return refuse(...refusals);
      return ok({ slug: await write(ctx, tx, viewer, { id, label, edition }) });
    },
    constraints: { renewal_once: 'ALREADY_ASKED', candidature_slug: 'ALREADY_ASKED' },
  });
}

async function write(
  ctx: Ctx,
  tx: Tx,
  viewer: Viewer,
  { id, label, edition }: { id: string; label: Candidature; edition: OpenEdition },
): Promise<string> {
  const at = ctx.now();
  const signed = signature(viewer, at);
  const year = civilDay(at).slice(0, 4);
  const earlier = await renewalsOf({ db: readOnly(tx) }, label.id);
  const round = earlier.filter((one) => one.spent && one.call === edition.slug).length;
  const slug = `${label.slug}-${edition.slug}-${year}${round === 0 ? '' : `-${round + 1}`}`;
  const title = { fr: `${label.title.fr}, renouvellement ${year}`, en: `${label.title.en}, renewal ${year}` };
  const aim = await findAim({ db: readOnly(tx) }, label.id);
  const variant = edition.content.variants.some((one) => one.key === aim.variant) ? aim.variant : null;
  const db = tx.withTables<LabelTables & LifeTables & CandidatureTables>();
  await db
    .insertInto('label.candidature')
    .values({
      ...{ id, slug, edition_id: edition.id, organisation_id: label.organisationId, carrier: label.carrier },
      ...{ title_fr: title.fr, title_en: title.en, about_fr: label.about.fr, about_en: label.about.en },
      ...{ ...aim, variant },
      standing: label.standing === 'real' ? 'real' : 'rehearsal',
      ...{ state: 'draft', version: 0, added_at: at, known_from: 'deposit' },
    })
    .execute();
  await db
    .insertInto('label.candidature_transition')
    .values({
      ...{ id: newId(at), candidature_id: id, number: 1, from_state: null, event: 'draft_opened' },
      ...{ to_state: 'draft', actor: 'carrier', at, known_date: null, date_fr: null, date_en: null },
      basis_fr: `Le territoire demande le renouvellement de « ${label.title.fr} ».`,
      basis_en: `The territory applies to renew “${label.title.en}”.`,
      ...{
        mark: null,
        sources: '[]',
        details: '{}',
        person_id: signed.person_id,
        mandate_id: signed.mandate_id,
      },
    })
    .execute();
  await db
    .insertInto('label.renewal')
    .values({ candidature_id: id, renews: label.id, edition_id: edition.id, round, ...signed })
    .execute();
  const from = earlier.find((one) => one.filed === 'yes')?.id ?? label.id;
  const ground = await db
    .selectFrom('label.standing_territory')
    .selectAll()
    .where('candidature_id', '=', from)
    .execute();
  if (ground.length > 0)
    await db
      .insertInto('label.candidature_territory')
      .values(ground.map((one) => ({ ...one, candidature_id: id })))
      .execute();
  const copied = await copyDraft(ctx, tx, {
    ...{ from, to: id, content: edition.content, by: signed.person_id },
  });
  await db.updateTable('label.candidature').set({ version: copied }).where('id', '=', id).execute();
  return slug;
}
