// Conflicts and assignments: rows that join a juror and an application, in either store.
import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Pair } from '../assignment/cover.rules.ts';
import type { NewAssignment, NewConflict, ReviewStore } from './store.rules.ts';

const pairColumns = {
  jury: { expert: 'juror_id', dossier: 'application_id' },
  label: { expert: 'expert_id', dossier: 'candidature_id' },
} as const;

async function insertPairs(
  tx: Tx,
  [store, table]: readonly [ReviewStore, 'assignment' | 'conflict'],
  pairs: readonly Pair[],
  at: Date,
  onConflict: RawBuilder<unknown> = sql``,
): Promise<void> {
  const names = pairColumns[store];
  const rows = pairs.map(({ expert, dossier, ...own }) => {
    return { id: newId(at), [names.expert]: expert, [names.dossier]: dossier, at: at.toISOString(), ...own };
  });
  if (!rows[0]) return;
  const columns = sql.join(Object.keys(rows[0]).map((name) => sql.id(name)));
  await sql`insert into ${sql.id(store, table)} (${columns}) select ${columns}
    from jsonb_populate_recordset(null::${sql.id(store, table)}, ${rowsAsJson(rows)}::jsonb) ${onConflict}`.execute(
    tx,
  );
}

/** The caller holds the jury, and then ends the assignments that these conflicts forbid. */
export function recordConflicts<Store extends ReviewStore>(
  tx: Tx,
  store: Store,
  conflicts: readonly NewConflict[Store][],
  at: Date,
): Promise<void> {
  return insertPairs(tx, [store, 'conflict'], conflicts, at);
}

/** In `jury` a pair has one row, which comes back with its review. In `label` each assignment is a new row. */
export function addAssignments<Store extends ReviewStore>(
  tx: Tx,
  store: Store,
  assignments: readonly NewAssignment[Store][],
  at: Date,
): Promise<void> {
  const restore = sql`on conflict on constraint assignment_once
    do update set ended_at = null, by_hand = assignment.by_hand or excluded.by_hand`;
  return insertPairs(tx, [store, 'assignment'], assignments, at, store === 'jury' ? restore : undefined);
}

/** Their reviews are kept and no longer count. Only `label` stores the cause. */
export async function closeAssignments(
  tx: Tx,
  store: ReviewStore,
  ids: readonly string[],
  at: Date,
  cause: 'conflict' | 'removed' = 'removed',
): Promise<void> {
  if (ids.length === 0) return;
  await sql`update ${sql.id(store, 'assignment')}
    set ended_at = ${at} ${store === 'label' ? sql`, ended_why = ${cause}` : sql``} where ${among('id', ids)}`.execute(
    tx,
  );
}
