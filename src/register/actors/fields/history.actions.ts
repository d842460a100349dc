// The history from which a change is undone, and the deletion of the private values that it and removed columns hold.
import { type RawBuilder, sql } from 'kysely';
import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { undoDays } from '#people/public.ts';
import { holdValues } from '../actors/values.queries.ts';
import { type Reader, territoryOf } from '../core/territory.queries.ts';
import { type ChangedCell, countsOf } from './change.rules.ts';
import type { FieldAuthor } from './values.actions.ts';

interface ChangeAuthor {
  readonly acting: Pick<FieldAuthor['acting'], 'id'>;
  readonly at: Date;
}

/** Adds a line to the history and returns its id; null when no cell changed. */
export async function storeChange(
  tx: Tx,
  { territory }: Pick<Reader, 'territory'>,
  cells: readonly ChangedCell[],
  { acting, at }: ChangeAuthor,
  id: string = newId(at),
): Promise<string | null> {
  if (cells.length === 0) return null;
  await sql`with ${changeInserts({ territory }, cells, { acting, at }, id)} select`.execute(tx);
  return id;
}

/**
 * The same for cells that are too many for memory, all of them edits.
 * They are stored in rows of about `partSize` cells, and a batch is never cut.
 */
export async function storeChangeInParts(
  tx: Tx,
  scope: Pick<Reader, 'territory'>,
  batches: AsyncIterable<readonly ChangedCell[]>,
  author: ChangeAuthor,
  { id, partSize }: { readonly id: string; readonly partSize: number },
): Promise<void> {
  let waiting: ChangedCell[] = [];
  let [parts, edited] = [0, 0];
  const storePart = async (): Promise<void> => {
    const [partId, partOf] = parts === 0 ? [id, null] : [newId(author.at), id];
    await sql`with ${changeInserts(scope, waiting, author, partId, partOf)} select`.execute(tx);
    parts += 1;
    edited += waiting.length;
    waiting = [];
  };
  for await (const cells of batches) {
    waiting = [...waiting, ...cells];
    if (waiting.length >= partSize) await storePart();
  }
  if (waiting.length > 0) await storePart();
  if (parts > 1)
    await sql`update register.change set counts = ${JSON.stringify({ edited })}::jsonb where id = ${id}`.execute(
      tx,
    );
}

/** What stores a line of the history, as items of a `with`. */
export function changeInserts(
  { territory }: Pick<Reader, 'territory'>,
  cells: readonly ChangedCell[],
  { acting, at }: ChangeAuthor,
  id: string,
  partOf: string | null = null,
): RawBuilder<unknown> {
  return sql`${prepared} stored as (
      insert into register.change (id, territory_id, at, mandate_id, cells, counts, part_of)
      values (${id}, ${territoryOf({ territory })}, ${at}, ${acting.id}, ${JSON.stringify(cells)}::jsonb,
        ${JSON.stringify(countsOf(cells))}::jsonb, ${partOf}) returning id, cells
    ), by_actor as (insert into register.actor_change (change_id, actor_id, cells)
      select id, (cell ->> 'actorId')::uuid, jsonb_agg(cell) from stored, jsonb_array_elements(cells) as cell group by 1, 2)`;
}

/** The same for an action that has only its context. A job or a command has no mandate, and adds no line. */
export async function storeOwnChange(
  tx: Tx,
  ctx: Ctx,
  cells: readonly ChangedCell[],
  id?: string,
): Promise<string | null> {
  const { mandateId } = ctx.author;
  return mandateId === null
    ? null
    : storeChange(tx, ctx, cells, { acting: { id: mandateId }, at: ctx.now() }, id);
}

/** For changes that were undone from the page of their own records. */
export async function markUndone(tx: Tx, ctx: Ctx, ids: readonly string[]): Promise<void> {
  const { mandateId } = ctx.author;
  if (mandateId === null) return;
  await sql`update register.change set undone_at = ${ctx.now()}, undone_by = ${mandateId}
    where id = any(${ids}::uuid[]) and undone_at is null`.execute(tx);
}

/** In every territory, deletes the changes, and the values and choices of the removed columns, that are older than `undoDays`. */
export async function expireHistory(ctx: Ctx): Promise<void> {
  const before = new Date(ctx.now().getTime() - undoDays * 86_400_000);
  await record<number, never>(
    ctx,
    (count) =>
      count === 0
        ? []
        : { event: 'history.expired', subject: 'register/change', data: { count, days: undoDays } },
    async (tx) => {
      await holdValues(tx);
      // A choice keeps its code, so that it is never given to another.
      const { rows } = await sql<{ count: number }>`with changes as (
          delete from register.change where at < ${before} returning 1
        ), cells as (
          delete from register.own_value as v using register.actor as a, register.own_column as c
          where a.id = v.actor_id and c.territory_id = a.territory_id and c.key = v.field and c.removed_at < ${before} returning 1
        ), choices as (
          update register.own_column set choices = (
            select jsonb_agg((choice - 'nameEn') || '{"name": "", "removed": true}') from jsonb_array_elements(choices) as choice)
          where removed_at < ${before} and jsonb_path_exists(choices, '$[*].name ? (@ != "")') returning 1
        )
        select count(*)::int as count from (table changes union all table cells union all table choices) as deleted`.execute(
        tx,
      );
      return ok(rows[0]?.count ?? 0);
    },
  );
}
