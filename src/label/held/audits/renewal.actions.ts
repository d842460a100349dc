import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { OpenEdition } from '../../call/calls/queries.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { type Candidature, findAim, findCandidature } from '../../candidature/candidatures/queries.ts';
import { renewalCalls, renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import { mayAskRenewal } from '../../candidature/candidatures/renewal.rules.ts';
import { copyDraft } from '../../candidature/dossier/copy.actions.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { followedPlanId } from '../project/outcome/queries.ts';
import { carryPlan } from '../project/renewal.actions.ts';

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
      const { slug, from } = await addRenewal(ctx, tx, viewer, { id, label, edition });
      const by = signature(viewer, ctx.now()).person_id;
      const version = await copyDraft(ctx, tx, { from, to: id, content: edition.content, by });
      const followed = await followedPlanId({ db: readOnly(tx) }, label.id, civilDay(ctx.now()));
      await carryPlan(ctx, tx, { from: followed, to: id, by, content: edition.content });
      await tx
        .withTables<LabelTables>()
        .updateTable('label.candidature')
        .set({ version })
        .where('id', '=', id)
        .execute();
      return ok({ slug });
    },
    constraints: { renewal_once: 'ALREADY_ASKED', candidature_slug: 'ALREADY_ASKED' },
  });
}

/** Adds a renewal request with an empty draft. `from` is the id of the label's last filed application. */
export async function addRenewal(
  ctx: Ctx,
  tx: Tx,
  viewer: Viewer,
  { id, label, edition }: { id: string; label: Candidature; edition: OpenEdition },
): Promise<{ readonly slug: string; readonly from: string }> {
  const at = ctx.now();
  const signed = signature(viewer, at);
  const year = civilDay(at).slice(0, 4);
  const earlier = await renewalsOf({ db: readOnly(tx) }, label.id);
  const round = earlier.filter((one) => one.spent && one.call === edition.slug).length;
  const slug = `${label.slug}-${edition.slug}-${year}${round === 0 ? '' : `-${round + 1}`}`;
  const title = { fr: `${label.title.fr}, renouvellement ${year}`, en: `${label.title.en}, renewal ${year}` };
  const aim = await findAim({ db: readOnly(tx) }, label.id);
  const held = label.grantedLabel?.key ?? aim.variant;
  const variant = edition.content.variants.some((one) => one.key === held) ? held : null;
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
  return { slug, from };
}
