import type { Ctx } from '#kit/context/ctx.ts';
import { deliberationsOf } from '../deliberations/queries.ts';
import type { CitedDeliberation } from '../model/deliberation.rules.ts';
import { citedOutsideVote, type OutsideVote } from './outside.rules.ts';
import type { OutsideTables } from './outside.tables.ts';

/** The last version of each, withdrawn ones included. */
export function outsideVotes(
  ctx: Pick<Ctx, 'db'>,
  column: 'id' | 'subject',
  value: string,
): Promise<OutsideVote[]> {
  return ctx.db
    .withTables<OutsideTables>()
    .selectFrom('council.outside_vote')
    .select(['id', 'version', 'subject', 'state', 'content', 'piece_id as pieceId'])
    .where(column, '=', value)
    .distinctOn('id')
    .orderBy('id')
    .orderBy('version', 'desc')
    .execute();
}

/** Every public deliberation about a dossier, newest first, whether or not its council uses Totem. */
export async function citedDeliberations(
  ctx: Pick<Ctx, 'db'>,
  subject: string,
): Promise<CitedDeliberation[]> {
  const outside = (await outsideVotes(ctx, 'subject', subject)).filter((one) => one.state === 'in_force');
  const all = [...(await deliberationsOf(ctx, subject)), ...outside.map(citedOutsideVote)];
  const day = (one: CitedDeliberation): string => one.date ?? one.bounds?.before ?? '';
  return all.toSorted((a, b) => day(b).localeCompare(day(a)));
}
