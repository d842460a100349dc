import { sql } from 'kysely';
import { corrected } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';
import { type Note, type NotedApplication, sharedNotes } from './rules.ts';

/** The last one first, as corrected. Checks no right. */
export async function listNotes(
  ctx: Pick<Ctx, 'db'>,
  { id, store = sharedNotes }: NotedApplication,
  options?: { readonly withdrawn: true },
): Promise<Note[]> {
  const { rows } = await sql<Omit<Note, 'by'> & { personId: string }>`
    select id, said, at, person_id as "personId" from ${sql.table(store.table)}
    where ${sql.id(store.ownerColumn)} = ${id} and said is not null order by at desc, id desc`.execute(
    ctx.db,
  );
  const names = await personName(
    ctx,
    rows.map((row) => row.personId),
  );
  const standing = await corrected(ctx, store.subject, rows, (row) => row.id, options);
  return standing.map(({ personId, ...note }) => ({ ...note, by: names.get(personId) ?? null }));
}
