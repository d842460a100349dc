// Facts and figures are never edited: a change of visibility, or an undo, stores a copy.
import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { kindOf } from '../figures/data/figures.queries.ts';
import { storeFigureVisibility } from './visibility.actions.ts';

export interface Author<MandateId = string> {
  /** The upgrade has none. */
  readonly mandateId: MandateId;
  readonly at: Date;
}

export interface Copy {
  readonly was: string;
  readonly id: string;
  readonly confidential: boolean;
  /** It takes the place of the original, so undoing the import that brought the original withdraws it. */
  readonly replaces: boolean;
  readonly dropsNote?: boolean;
  /** In place of the original's. */
  readonly sourceId?: string | undefined;
}

function rowsOf(copies: readonly Copy[]): RawBuilder<unknown> {
  return sql`jsonb_to_recordset(${JSON.stringify(copies)}::jsonb)
    as one (was uuid, id uuid, confidential boolean, replaces boolean, "dropsNote" boolean, "sourceId" uuid)`;
}

const originColumns = sql`note, source_id, import_id, mandate_id, entered_at`;

function originValues({ mandateId, at }: Author<string | null>): RawBuilder<unknown> {
  return sql`case when one."dropsNote" is not true then f.note end, coalesce(one."sourceId", f.source_id),
    case when one.replaces then f.import_id end, ${mandateId}::uuid, ${at}::timestamptz`;
}

/** Violates `company_fact_withdrawn_once` if a replaced fact is withdrawn already. */
export async function copyFacts(
  tx: Tx,
  copies: readonly Copy[],
  author: Author<string | null>,
): Promise<void> {
  if (copies.length === 0) return;
  const rows = rowsOf(copies);
  const kept = sql`actor_id, type, date, until, cents, currency, euro_cents, number, country, city, separate, beyond_total, mark, read_on`;
  await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
    select was, ${author.at}::timestamptz, ${author.mandateId}::uuid from ${rows} where replaces`.execute(tx);
  await sql`insert into register.company_fact (id, ${kept}, kind, confidential, replaces, ${originColumns})
    select one.id, ${kept}, ${kindOf('f')}, one.confidential, case when one.replaces then was end, ${originValues(author)}
    from ${rows} join register.company_fact as f on f.id = was order by rank`.execute(tx);
  await sql`insert into register.company_fact_party (fact_id, position, name, actor_id)
    select one.id, position, name, actor_id from ${rows} join register.company_fact_party on fact_id = was`.execute(
    tx,
  );
}

export async function copyIndicatorFigures(tx: Tx, copies: readonly Copy[], author: Author): Promise<void> {
  if (copies.length === 0) return;
  const kept = sql`actor_id, indicator_id, measure, kind, period, number, amount_cents, words, unknown_reason, mark, read_on`;
  const replaced = copies.filter((one) => one.replaces).map((one) => one.was);
  await withdrawFigures(tx, replaced, author);
  await sql`insert into register.actor_figure (id, ${kept}, line, ${originColumns})
    select one.id, ${kept}, case when one.replaces then f.line end, ${originValues(author)}
    from ${rowsOf(copies)} join register.actor_figure as f on f.id = was order by rank`.execute(tx);
  const hidden = copies.filter((one) => one.confidential).map((one) => one.id);
  await storeFigureVisibility(tx, hidden, true, author, new Set(hidden));
}

/** Also withdraws the figures that these had corrected, which would otherwise come back. */
export async function withdrawFigures(
  tx: Tx,
  ids: readonly string[],
  { mandateId, at }: Author,
): Promise<void> {
  if (ids.length === 0) return;
  await sql`with recursive chain (id) as (
      select unnest(${ids}::uuid[])
      union select f.replaces from chain join register.actor_figure as f on f.id = chain.id where f.replaces is not null)
    insert into register.figure_withdrawal (figure_id, at, mandate_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid from chain
    where not exists (select from register.figure_withdrawal as w where w.figure_id = chain.id)`.execute(tx);
}
