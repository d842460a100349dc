import { sql } from 'kysely';
import { addFigure, addSource, enterOwnIndicator, withdrawFigureIfInForce } from '#evidence/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId, newSecret } from '#kit/base/ids.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { retractMessages } from '#people/writes.ts';
import { type Cohort, cohortPath } from '../core/cohort.rules.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { admissionsOf, handDecisionsOf, type Run, withVerdict } from '../selection/run.rules.ts';
import { championsIndicator, figureTexts } from './figure.rules.ts';
import { cohortHash, type Frozen, snapshotBytesEach, snapshotText } from './snapshot.rules.ts';

export interface NewCohort {
  readonly cohort: Cohort;
  readonly frozen: Frozen;
  readonly byHand: ReturnType<typeof handDecisionsOf>;
  readonly event: JournalEvent;
}

/** What publishing this run would store. */
export function freezeRun(
  ruleSet: RuleSet,
  run: Run,
  title: Said,
  at: Date,
  slug = slugOf(title.fr),
): NewCohort {
  const { content: rules, version: ruleVersion, owner } = ruleSet;
  requireRoom(run.measured.size, snapshotBytesEach);
  const frozen = {
    salt: newSecret(),
    ruleVersion,
    rules,
    snapshot: snapshotText(run),
    admissions: admissionsOf(run),
  };
  const byHand = handDecisionsOf(run);
  const cohort: Cohort = {
    id: newId(at),
    slug,
    title,
    owner,
    asOf: rules.asOf,
    year: rules.year,
    publishedAt: at,
    ruleSetId: ruleSet.id,
    ruleVersion,
    selected: frozen.admissions.length,
    undecided: withVerdict(run, 'undecided').length,
    examined: run.decisions.length,
    handPicked: byHand.filter((one) => one.verdict === 'in').length,
    setAside: byHand.filter((one) => one.verdict === 'out').length,
    hash: cohortHash(frozen),
    figureId: newId(at),
    withdrawn: null,
  };
  const { id, selected, hash } = cohort;
  const data = { owner: owner.id, slug, ruleSet: ruleSet.id, ruleVersion, selected, hash };
  return {
    cohort,
    frozen,
    byHand,
    event: { event: 'cohort.published', subject: `champions/cohort/${id}`, data },
  };
}

export async function storeCohort(ctx: Ctx, tx: Tx, { cohort, frozen, byHand }: NewCohort): Promise<void> {
  const {
    id,
    slug,
    title,
    ruleSetId,
    ruleVersion,
    publishedAt: at,
    selected,
    undecided,
    examined,
    hash,
    figureId,
  } = cohort;
  await recordCount(ctx, tx, cohort);
  await sql`insert into champions.cohort (id, slug, rule_set_id, version, title, published_at, selected, undecided, examined, hash, figure_id)
    values (${id}, ${slug}, ${ruleSetId}, ${ruleVersion}, ${JSON.stringify(title)}::jsonb, ${at},
      ${selected}, ${undecided}, ${examined}, ${hash}, ${figureId})`.execute(tx);
  await sql`insert into champions.snapshot (cohort_id, salt, content) values (${id}, ${frozen.salt}, ${frozen.snapshot})`.execute(
    tx,
  );
  await sql`insert into champions.cohort_company (cohort_id, actor_id, track)
    select ${id}::uuid, (one ->> 0)::uuid, one ->> 1
    from jsonb_array_elements(${JSON.stringify(frozen.admissions)}::jsonb) as one`.execute(tx);
  await sql`insert into champions.cohort_hand_decision (cohort_id, actor_id, verdict, reason)
    select ${id}::uuid, one.id, one.verdict, one.reason
    from jsonb_to_recordset(${JSON.stringify(byHand)}::jsonb) as one (id uuid, verdict text, reason text)`.execute(
    tx,
  );
}

export async function recordCount(
  ctx: Ctx,
  tx: Tx,
  cohort: Cohort,
  key = `cohort-${cohort.id}`,
): Promise<void> {
  const { owner, publishedAt: at } = cohort;
  const indicatorId = await enterOwnIndicator(tx, owner, { id: newId(at), ...championsIndicator });
  const sourceId = newId(at);
  await addSource(tx, {
    id: sourceId,
    key,
    ownerId: owner.id,
    publisher: owner.name,
    title: cohort.title,
    url: cohortPath(cohort),
    published: civilDay(at),
  });
  await addFigure(tx, {
    id: cohort.figureId,
    indicatorId,
    ...figureTexts(cohort),
    says: { value: cohort.selected },
    asOf: cohort.asOf,
    sourceId,
    mark: 'S',
    at,
    addedBy: `${ctx.author.kind}/${ctx.author.id}`,
  });
}

export async function storeWithdrawal(
  ctx: Ctx,
  tx: Tx,
  cohort: Pick<Cohort, 'id' | 'figureId'>,
  reason: string,
): Promise<void> {
  const at = ctx.now();
  await sql`insert into champions.cohort_withdrawal (cohort_id, reason, withdrawn_at) values (${cohort.id}, ${reason}, ${at})`.execute(
    tx,
  );
  const { rows } = await sql<{
    id: string;
  }>`select unnest(array[actor_id, register.holder(actor_id)]) as id from (
    select actor_id from champions.cohort_company where cohort_id = ${cohort.id}
    union select jsonb_object_keys(members)::uuid from champions.cohort_roster where cohort_id = ${cohort.id}) as member`.execute(
    tx,
  );
  await retractPlaces(
    tx,
    cohort,
    rows.map((row) => row.id),
    at,
  );
  await withdrawFigureIfInForce(tx, {
    figureId: cohort.figureId,
    reason,
    at,
    by: `${ctx.author.kind}/${ctx.author.id}`,
  });
}

/** Replaces the words that go with the cohort's badges. Null removes them. */
export async function storeCohortMessage(
  tx: Tx,
  { id }: Pick<Cohort, 'id'>,
  message: Said | null,
): Promise<void> {
  const statement = message
    ? sql`insert into champions.cohort_message (cohort_id, message) values (${id}, ${JSON.stringify(message)}::jsonb)
        on conflict (cohort_id) do update set message = excluded.message`
    : sql`delete from champions.cohort_message where cohort_id = ${id}`;
  await statement.execute(tx);
}

const placeWithdrawn: Said = {
  fr: 'Cette sélection est retirée. Le badge et l’attestation ne sont plus valables.',
  en: 'This selection has been withdrawn. The badge and the credential are no longer valid.',
};

/** What the mail with a company's badge announces. */
export function placeKey(cohort: Pick<Cohort, 'id'>, actorId: string): string {
  return `champions/cohort/${cohort.id}/${actorId}`;
}

export async function retractPlaces(
  tx: Tx,
  cohort: Pick<Cohort, 'id'>,
  actorIds: readonly string[],
  at: Date,
): Promise<void> {
  await retractMessages(
    tx,
    actorIds.map((id) => placeKey(cohort, id)),
    placeWithdrawn,
    at,
  );
}
