import { sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { lastEdition } from '../../call/calls/queries.ts';
import { selectGrantedLabel } from '../../candidature/candidatures/label-facts.queries.ts';
import { callSummaries } from '../../candidature/candidatures/progress.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { givesLabel } from './grants.rules.ts';
import { type LabelLimit, labelExcess } from './label-limit.rules.ts';

export interface CallLimit extends LabelLimit {
  /** The slugs of the candidatures that would use a place if they were labelled. */
  readonly candidates: readonly string[];
  /** Those of them whose draft decision grants the label. */
  readonly drafted: readonly string[];
}

interface Row extends Pick<CallContent, 'variants'> {
  readonly slug: string;
  readonly variant: string | null;
  readonly holds: boolean;
  readonly drafted: boolean;
}

/** The latest version sets it, so that a correction of the call can raise it. */
async function maximumOf(ctx: Pick<Ctx, 'db'>, { call }: Candidature): Promise<number | null> {
  return (await lastEdition(ctx, call.slug))?.numerusClausus ?? null;
}

/** The limit of this candidature's call; null if it has none. Rehearsals are counted apart from real labels. */
export async function callLimit(ctx: Pick<Ctx, 'db'>, candidature: Candidature): Promise<CallLimit | null> {
  const maximum = await maximumOf(ctx, candidature);
  if (maximum === null) return null;
  const { rows } = await sql<Row>`
    with e as materialized (${callSummaries} where slug = ${candidature.call.slug})
    select c.slug, coalesce(e.variants, '[]') as variants,
      coalesce(${selectGrantedLabel('c')} ->> 'key', draft.label ->> 'key', c.variant) as variant,
      coalesce((select bool_or(event = 'labelled') and not bool_or(event in ('revoked', 'not_confirmed', 'not_renewed'))
        from label.corrected_transition where candidature_id = c.id), false) as holds,
      coalesce(draft.outcome = 'labelled', false) as drafted
    from label.candidature as c join e on e.id = c.edition_id
    left join lateral (
      select t.outcome, t.label from label.decision as d join label.decision_text as t on t.decision_id = d.id
      where d.candidature_id = c.id and d.state in ('writing', 'in_approval') order by t.version desc limit 1) as draft on true
    where (c.standing = 'rehearsal') = ${candidature.standing === 'rehearsal'}
      and not ${isWithdrawn('label/candidature', 'c.id')}
      and not exists (select from label.renewal where candidature_id = c.id)`.execute(ctx.db);
  const counted = rows.filter((one) => givesLabel(one.variants, one.variant));
  const candidates = counted.filter((one) => !one.holds);
  return {
    maximum,
    granted: counted.length - candidates.length,
    candidates: candidates.map((one) => one.slug),
    drafted: candidates.filter((one) => one.drafted).map((one) => one.slug),
  };
}

/** Whether labelling this candidature would exceed its call's maximum. */
export async function exceedsLimit(ctx: Pick<Ctx, 'db'>, candidature: Candidature): Promise<boolean> {
  const limit = await callLimit(ctx, candidature);
  return limit?.candidates.includes(candidature.slug) === true && labelExcess(limit, 1) > 0;
}

/**
 * Makes decisions under a maximum wait for each other until the end of the transaction. Take it before the candidature's lock. It is one
 * lock for all calls, since a selection may span several.
 */
export async function lockLabelLimit(tx: Tx, candidature: Candidature): Promise<void> {
  if ((await maximumOf({ db: readOnly(tx) }, candidature)) !== null)
    await sql`select pg_advisory_xact_lock(hashtext('label.limit'))`.execute(tx);
}
