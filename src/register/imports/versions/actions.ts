// Withdraws what a list's next version corrects. A withdrawal is never deleted, so an undo enters copies, under their first import.

import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { inBatches } from '#kit/jobs/progress.ts';
import {
  type NewValue,
  showValues,
  storeValues,
  type ValuesOrigin,
} from '#register/actors/actors/values.actions.ts';
import { type NewFact, storeFacts } from '#register/actors/company-facts/facts.actions.ts';
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import { keptConfidential } from '#register/actors/figures/data/figures.queries.ts';
import { type NewFigure, storeFigures } from '#register/actors/figures/figures.actions.ts';
import { type ContentColumns, contentOf } from '#register/actors/model/figure.rules.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

interface Version {
  readonly importId: string;
  readonly mandateId: string;
  readonly at: Date;
}

const tables = {
  value: ['register.field_value', 'register.value_withdrawal'],
  figure: ['register.actor_figure', 'register.figure_withdrawal'],
  relation: ['register.relation', 'register.relation_withdrawal'],
  fact: ['register.company_fact', 'register.company_fact_withdrawal'],
} as const;

export async function supersede(
  tx: Tx,
  kind: keyof typeof tables,
  ids: readonly string[],
  by: Version,
): Promise<void> {
  if (ids.length === 0) return;
  await sql`insert into ${sql.table(tables[kind][1])} (${sql.ref(`${kind}_id`)}, at, mandate_id, import_id)
    select id, ${by.at}::timestamptz, ${by.mandateId}::uuid, ${by.importId}::uuid from unnest(${idArray(ids)}) as id`.execute(
    tx,
  );
}

/** Answers the actors whose shown values must be worked out again. */
export async function supersedeInRows(tx: Tx, rows: readonly PlannedRow[], by: Version): Promise<string[]> {
  const changed = rows.filter(({ remarks }) => remarks.some(({ superseded }) => superseded));
  const all = changed.flatMap(({ remarks }) => remarks.flatMap(({ superseded }) => superseded ?? []));
  for (const kind of ['value', 'figure', 'relation'] as const)
    await supersede(
      tx,
      kind,
      all.flatMap(({ table, ids }) => (table === kind ? ids : [])),
      by,
    );
  return changed.flatMap(({ actor }) => actor ?? []);
}

type Origin = Pick<ValuesOrigin, 'sourceId' | 'mark' | 'readOn' | 'importId'>;

/** Gives `store` what a version withdrew, as `columns` of the row `f`, a few rows of one origin at a time. */
async function restore<Row>(
  tx: Tx,
  kind: keyof typeof tables,
  { importId, mandateId, at }: Version,
  columns: RawBuilder<unknown>,
  store: (rows: readonly Row[], origin: ValuesOrigin) => Promise<unknown>,
): Promise<void> {
  const [table, withdrawals] = tables[kind].map(sql.table);
  const withdrawn = await sql<{ id: string }>`
    select f.id from ${withdrawals} as w, lateral (select * from ${table} where id = ${sql.ref(`w.${kind}_id`)} offset 0) as f
    where w.import_id = ${importId}::uuid and f.import_id <> ${importId}::uuid
      and (select state from register.import where id = f.import_id) = 'applied' order by f.rank`.execute(tx);
  const copy = async (ids: readonly string[]): Promise<void> => {
    const { rows } = await sql<Row & { origin: Origin }>`select f.actor_id as "actorId", ${columns},
        json_build_object('sourceId', f.source_id, 'mark', f.mark, 'readOn', f.read_on, 'importId', f.import_id) as origin
      from ${table} as f where ${among('f.id', ids)} order by f.rank`.execute(tx);
    for (const some of Map.groupBy(rows, ({ origin }) => JSON.stringify(origin)).values())
      if (some[0]) await store(some, { ...some[0].origin, mandateId, at });
  };
  await inBatches(
    withdrawn.rows.map(({ id }) => id),
    batchLimits.rows,
    () => {},
    copy,
  );
}

export async function restoreValues(tx: Tx, by: Version): Promise<void> {
  await restore<NewValue>(tx, 'value', by, sql`f.field, f.content, f.line`, async (rows, origin) => {
    await storeValues(tx, rows, origin);
    const shown = await sql<{
      id: string;
    }>`select distinct coalesce(survivor_id, id) as id from register.actor
      where ${among(
        'id',
        rows.map(({ actorId }) => actorId),
      )}`.execute(tx);
    await showValues(
      tx,
      shown.rows.map(({ id }) => id),
    );
  });
  const figure = sql`json_build_object('id', f.indicator_id, 'measure', f.measure, 'kind', f.kind) as indicator, f.period,
    f.number::text as number, f.amount_cents, f.words, f.unknown_reason, f.note, f.line, null as replaces,
    case when ${keptConfidential} then coalesce((select min(side) from register.figure_choice where value_id = f.id), 'team') end as "hiddenBy"`;
  await restore<Omit<NewFigure, 'content'> & ContentColumns>(tx, 'figure', by, figure, (rows, origin) =>
    storeFigures(
      tx,
      rows.map((row) => ({ ...row, content: contentOf(row) })),
      origin,
    ),
  );
}

/**
 * The last fact that took the place of `f`, directly or not, or else `f` itself. `isEdited`: the team corrected or withdrew it.
 * Making a fact confidential or public stores a copy under the same import, which is no correction.
 */
function lastSuccessor(importId: string): RawBuilder<{ id: string; isEdited: boolean }> {
  return sql`(with recursive chain (id, import_id, depth) as (
      select f.id, f.import_id, 0
      union all select later.id, later.import_id, depth + 1 from chain,
        lateral (select id, import_id from register.company_fact where replaces = chain.id offset 0) as later)
    select json_build_object('id', id, 'isEdited', coalesce(
      (select w.import_id is null and (chain.import_id = ${importId}::uuid
          or (select state from register.company_fact_import where id = chain.import_id) is distinct from 'undone')
        from register.company_fact_withdrawal as w where w.fact_id = chain.id),
      import_id is distinct from ${importId}::uuid))
    from chain order by depth desc limit 1)`;
}

interface WithdrawnFact extends FactContent {
  readonly actorId: string;
  readonly last: { readonly id: string; readonly isEdited: boolean };
}

/** Call it before the version's own facts are withdrawn: a fact whose correction the team has changed since does not come back. */
export function restoreFacts(tx: Tx, by: Version): Promise<void> {
  const fact = sql`f.type, f.date, f.until, f.kind, f.cents, f.currency, f.euro_cents as "euroCents", f.number, f.country, f.city,
    f.separate, f.confidential, f.note,
    (select coalesce(json_agg(json_build_object('name', p.name, 'slug', a.slug) order by p.position), '[]')
      from register.company_fact_party as p left join register.actor as a on a.id = p.actor_id where p.fact_id = f.id) as parties,
    ${lastSuccessor(by.importId)} as last`;
  return restore<WithdrawnFact>(tx, 'fact', by, fact, (rows, origin) => {
    const facts = rows
      .filter(({ last }) => !last.isEdited)
      .map(
        ({ actorId, last, ...content }): NewFact => ({
          ...origin,
          id: newId(by.at),
          actorId,
          content,
          replaces: last.id,
        }),
      );
    return storeFacts(tx, facts, origin);
  });
}
