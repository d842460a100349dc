import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Mark } from '../core/actor.rules.ts';
import { readFigureChoices } from '../figure-data/choices.queries.ts';
import { hidesGroup } from '../figure-data/choices.rules.ts';
import { confidentialYearlyFigures, keptConfidential, readFigures } from '../figure-data/figures.queries.ts';
import type { YearlyType } from '../figure-data/figures.rules.ts';
import { storeFigureVisibility } from '../figures/visibility.actions.ts';
import { type NewFact, storeFacts, storeWithdrawals } from './facts.actions.ts';
import { groupOf } from './visibility.rules.ts';
import { yearContent } from './yearly.rules.ts';

export interface HeadcountChange {
  /** Of a listed or archived actor. */
  readonly actorId: string;
  /** A whole number of people, from 0 to 1e9; null clears the year. */
  readonly headcount: number | null;
  /** To undo an edit: the facts and figures that it withdrew, which gave this headcount and come back with their sources. */
  readonly restored?: readonly string[] | undefined;
}

interface YearlyChange extends Omit<HeadcountChange, 'headcount'> {
  /** People, or cents of euros. */
  readonly value: bigint | null;
  /** Unless given, a figure is confidential when the one that it replaces was. */
  readonly confidential?: boolean | undefined;
}

interface Yearly {
  readonly type: YearlyType;
  readonly year: number;
}

export interface FigureOrigin {
  readonly sourceId: string;
  readonly mark: Mark;
  readonly readOn: string;
  readonly mandateId: string;
  readonly at: Date;
}

export function storeHeadcounts(
  tx: Tx,
  year: number,
  changes: readonly HeadcountChange[],
  origin: FigureOrigin,
): Promise<Map<string, string[]>> {
  const values = changes.map((one) => ({
    ...one,
    value: one.headcount === null ? null : BigInt(one.headcount),
  }));
  return storeYearlyFigures(tx, { type: 'headcount', year }, values, origin);
}

/**
 * Sets or clears a year's headcounts or turnovers. Every other value of that year, fact or indicator figure, is withdrawn, so that the new
 * one is shown. A confidential figure stays confidential, even after being cleared. The caller checks the permission and writes
 * the journal row, which must not hold the values. Returns the ids withdrawn, by actor.
 */
export async function storeYearlyFigures(
  tx: Tx,
  { type, year }: Yearly,
  changes: readonly YearlyChange[],
  { sourceId, mark, readOn, mandateId, at }: FigureOrigin,
): Promise<Map<string, string[]>> {
  const withdrawn = new Map<string, string[]>();
  const ids = changes.map((one) => one.actorId);
  const held = await readFigures({ db: tx }, 'team', ids);
  const confidential = await lastEnteredConfidential(tx, ids, { type, year });
  const before = [...held].flatMap(([actorId, { years }]) => {
    const own = years.find((one) => one.type === type && one.year === year);
    const figures = own ? [...own.shown, ...own.competing] : [];
    if (figures.some((one) => one.confidential)) confidential.add(actorId);
    withdrawn.set(
      actorId,
      figures.map((one) => one.id),
    );
    return figures;
  });
  for (const change of changes) {
    if (change.confidential === true) confidential.add(change.actorId);
    if (change.confidential === false) confidential.delete(change.actorId);
  }
  for (const [actorId, choices] of await readFigureChoices(tx, ids))
    if (hidesGroup(choices, groupOf({ type, measure: null }))) confidential.add(actorId);
  const factIds = before.filter((one) => one.code === null).map((one) => one.id);
  const figureIds = before.filter((one) => one.code !== null).map((one) => one.id);
  await storeWithdrawals(tx, factIds, mandateId, at);
  await withdrawFigures(tx, figureIds, mandateId, at);
  const restored = await enterAgain(tx, changes, confidential, { mandateId, at });
  const facts = changes.flatMap(({ actorId, value }): NewFact[] => {
    if (value === null || restored.has(actorId)) return [];
    const content = yearContent({ type, year }, value, confidential.has(actorId));
    return [{ id: newId(at), actorId, content, sourceId, mark, readOn, replaces: null }];
  });
  await storeFacts(tx, facts, { importId: null, mandateId, at });
  return withdrawn;
}

/** Copies withdrawn facts and figures, and returns the actors that got one. No figure comes back for a year that is now confidential. */
async function enterAgain(
  tx: Tx,
  changes: readonly YearlyChange[],
  confidential: ReadonlySet<string>,
  { mandateId, at }: Pick<FigureOrigin, 'mandateId' | 'at'>,
): Promise<Set<string>> {
  const copies = changes.flatMap(({ actorId, restored = [] }) =>
    restored.map((was) => ({ was, copy: newId(at), owner: actorId, hidden: confidential.has(actorId) })),
  );
  if (copies.length === 0) return new Set();
  const shared = sql`actor_id, number, note, source_id, mark, read_on`;
  const { rows } = await sql<{ owner: string; copy: string; confidential: boolean }>`with copies as (
      select * from jsonb_to_recordset(${JSON.stringify(copies)}::jsonb) as one (was uuid, copy uuid, owner uuid, hidden boolean)
    ), facts as (
      insert into register.company_fact (id, ${shared}, type, date, cents, currency, euro_cents, separate, confidential, mandate_id, entered_at)
      select copy, ${shared}, type, date, cents, currency, euro_cents, separate, confidential or hidden, ${mandateId}::uuid, ${at}::timestamptz
      from copies join register.company_fact on id = was order by rank returning id
    ), figures as (
      insert into register.actor_figure (id, ${shared}, indicator_id, measure, kind, period, amount_cents, words, unknown_reason, mandate_id, entered_at)
      select copy, ${shared}, indicator_id, measure, kind, period, amount_cents, words, unknown_reason, ${mandateId}::uuid, ${at}::timestamptz
      from copies join register.actor_figure on id = was where not hidden order by rank returning id
    )
    select owner, copy, exists (select from register.actor_figure as f where f.id = was and ${keptConfidential}) as confidential
    from copies where copy in (table facts union all table figures)`.execute(tx);
  const kept = rows.filter((row) => row.confidential).map((row) => row.copy);
  await storeFigureVisibility(tx, kept, true, { mandateId, at }, new Set(kept));
  return new Set(rows.map((row) => row.owner));
}

/** The actors whose last fact entered for this year, or one of whose figures, is confidential, withdrawn or not. */
export async function lastEnteredConfidential(
  tx: Tx,
  ids: readonly string[],
  { type, year }: { readonly type: YearlyType | 'round'; readonly year: number },
): Promise<Set<string>> {
  const { rows } = await sql<{ id: string; confidential: boolean }>`
    (select distinct on (1) coalesce(a.survivor_id, a.id) as id, f.confidential
    from register.actor as a join register.company_fact as f on f.actor_id = a.id
    where (a.id = any(${ids}::uuid[]) or a.survivor_id = any(${ids}::uuid[])) and f.type = ${type} and f.date = ${String(year)}
    order by 1, f.rank desc)
    union all select coalesce(a.survivor_id, a.id), true
    from register.actor as a join (${confidentialYearlyFigures}) as f on f.actor_id = a.id
    where (a.id = any(${ids}::uuid[]) or a.survivor_id = any(${ids}::uuid[])) and f.type = ${type} and f.date = ${String(year)}`.execute(
    tx,
  );
  return new Set(rows.filter((row) => row.confidential).map((row) => row.id));
}

/** Also withdraws the figures that these had corrected, which would otherwise come back. */
async function withdrawFigures(tx: Tx, ids: readonly string[], mandateId: string, at: Date): Promise<void> {
  if (ids.length === 0) return;
  await sql`with recursive chain (id) as (
      select unnest(${ids}::uuid[])
      union select f.replaces from chain join register.actor_figure as f on f.id = chain.id where f.replaces is not null)
    insert into register.figure_withdrawal (figure_id, at, mandate_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid from chain
    where not exists (select from register.figure_withdrawal as w where w.figure_id = chain.id)`.execute(tx);
}
