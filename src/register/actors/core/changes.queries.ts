// Which actors changed. A journal row may stand for thousands of edits, so they are found from the rows that it seals.

import { type RawBuilder, sql } from 'kysely';
import { cached, keysWrittenAfter, latestEntry } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Reader } from './territory.queries.ts';

/** Changes are numbered in steps, from the moment this process began to follow them. */
export interface RegisterChanges {
  /** New whenever changes were lost track of: nothing read under another one may be kept. */
  readonly series: string;
  readonly step: number;
  /** The last step at which each actor changed, by id, and each table, by name. */
  readonly actors: Map<string, number>;
  readonly tables: Map<string, number>;
  /** The oldest transaction that was running at the last step. */
  readonly transaction: string;
  /** Whether any territory has a team-only actor. */
  readonly hasTeamOnly: boolean;
}

type State = Pick<RegisterChanges, 'transaction' | 'hasTeamOnly'>;

/** Each table that a cache reads by actor, with the table where its sealed key is the `id`. Add a table before caching it so. */
const actorTables: Readonly<Record<string, string>> = {
  field_value: 'field_value',
  value_withdrawal: 'field_value',
  value_choice: 'value_choice',
  relation: 'relation',
  relation_withdrawal: 'relation',
  actor_confirmation: 'actor_confirmation',
  actor_confirmation_undone: 'actor_confirmation',
  correction_answer: 'correction_answer',
  correction_undone: 'correction',
  actor_figure: 'actor_figure',
  figure_withdrawal: 'actor_figure',
  figure_visibility: 'figure_visibility',
  actor_site: 'actor_site',
  sent_mail: 'sent_mail',
  company_fact: 'company_fact',
  company_fact_withdrawal: 'company_fact',
  company_fact_request: 'company_fact_request',
  company_fact_answer: 'company_fact_request',
  match_question: 'match_question',
  match_deferral: 'match_deferral',
  unit_decision: 'unit_decision',
  unit_decision_end: 'unit_decision',
  unit_reading: 'unit_reading',
  reference_decision: 'reference_decision',
  reference_decision_undone: 'reference_decision',
  reference_decision_withdrawal: 'reference_decision',
  merge: 'merge',
  merge_undo: 'merge',
  geocoding: 'geocoding',
  need: 'need',
};

/** The tables whose rows change which links stand. */
export const linkTables: readonly string[] = ['relation', 'relation_withdrawal', 'merge', 'merge_undo'];

/** Beyond so many changed actors, loading again is no slower. */
const actorsMax = 50_000;

/** The changes of every territory's register. */
export const registerChanges = cached({
  isPinned: true,
  load: ({ db }: Reader) => newSeries(db),
  update: (before, since, { db }) => nextStep(db, before, since),
});

const selectState = sql`select pg_snapshot_xmin(pg_current_snapshot())::text as transaction,
  exists (select from register.actor where visibility = 'team') as "hasTeamOnly"`;

async function newSeries(db: ReadDb): Promise<RegisterChanges> {
  const { rows } = await sql<State>`${selectState}`.execute(db);
  const state = present(rows[0], 'a select without a table has one row');
  return { series: crypto.randomUUID(), step: 0, actors: new Map(), tables: new Map(), ...state };
}

async function nextStep(db: ReadDb, before: RegisterChanges, since: bigint): Promise<RegisterChanges> {
  const written = await keysWrittenAfter({ db }, since, 'register');
  if (written === null) return newSeries(db);
  const named = [...written].flatMap(([name, keys]) => actorsOf(name, keys));
  // Triggers also mark the actors whose reasons for being listed changed with another actor. A restored database may hold
  // transaction numbers that are still to come here.
  const marked = sql`select id from register.actor where changed_in >= ${before.transaction}::text::xid8
    and changed_in <= greatest(pg_snapshot_xmax(pg_current_snapshot()), pg_current_xact_id_if_assigned())`;
  const { rows } = await sql<State & { ids: string[] }>`${selectState}, array(
    select unnest(array[id, coalesce(survivor_id, id)])::text from register.actor
    where id = any(array(${sql.join([marked, ...named], sql` union `)})) limit ${2 * (actorsMax + 1)}) as ids`.execute(
    db,
  );
  const { ids, ...state } = present(rows[0], 'a select without a table has one row');
  if (ids.length === 0 && written.size === 0) return { ...before, ...state };
  const step = before.step + 1;
  for (const id of ids) before.actors.set(id, step);
  for (const name of written.keys()) before.tables.set(name, step);
  return Math.max(before.actors.size, ids.length / 2) > actorsMax
    ? newSeries(db)
    : { ...before, step, ...state };
}

/** A moment from which `changesSince` can list the changes. */
export interface ChangeMark extends Pick<RegisterChanges, 'transaction'> {
  readonly seq: bigint;
  readonly hash: string;
}

/** A cached value that is read next is no older. Null before the register's first write. */
export async function changeMark(ctx: Reader): Promise<ChangeMark | null> {
  const entry = await latestEntry(ctx, ['register']);
  return entry && { ...entry, transaction: (await registerChanges(ctx)).transaction };
}

/** In a transaction, the actors include those that it wrote. Null if they are too many, or after a restore. */
export async function changesSince(
  db: ReadDb,
  { seq, hash, transaction }: ChangeMark,
): Promise<Pick<RegisterChanges, 'actors' | 'tables'> | null> {
  const { rows } = await sql`select from journal.entry where seq = ${seq} and hash = ${hash}`.execute(db);
  if (rows.length === 0) return null;
  const before = { ...(await newSeries(db)), transaction };
  const after = await nextStep(db, before, seq);
  return after.series === before.series ? after : null;
}

/** Queries for the ids of the actors that these rows of a table concern. */
function actorsOf(name: string, keys: readonly string[]): RawBuilder<unknown>[] {
  const table = actorTables[name];
  const those = among('t.id', keys);
  if (table === undefined) return [];
  if (table === 'geocoding') return [sql`select t.id from register.actor as t where ${those}`];
  if (table === 'relation')
    return [sql`select unnest(array[from_id, to_id]) from register.relation as t where ${those}`];
  if (table === 'match_deferral')
    return [
      sql`select q.actor_id from register.match_deferral as t
        join register.match_question as q on q.id = t.question_id where ${those}`,
    ];
  if (table === 'correction_answer')
    return [
      sql`select k.actor_id from register.correction_answer as t
        join register.correction as k on k.id = t.correction_id where ${those} and t.field = 'links'`,
    ];
  if (table !== 'merge') return [sql`select actor_id from ${sql.id('register', table)} as t where ${those}`];
  // A merge moves links, and may make two of them one: the other ends change too.
  const merged = sql`array(select a.id from register.merge as t join register.actor as a
    on a.id in (t.absorbed_id, t.survivor_id) or a.survivor_id in (t.absorbed_id, t.survivor_id) where ${those})`;
  return [
    sql`select unnest(${merged})`,
    sql`select to_id from register.relation where from_id = any(${merged})`,
    sql`select from_id from register.relation where to_id = any(${merged})`,
  ];
}
