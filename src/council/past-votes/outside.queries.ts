import type { Ctx } from '#kit/context/ctx.ts';
import { deliberationsOf } from '../deliberations/queries.ts';
import type { CitedDeliberation, Deliberation } from '../model/deliberation.rules.ts';
import { citedOutsideVote, type OutsideVote } from './outside.rules.ts';
import type { OutsideTables } from './outside.tables.ts';

/** The last version of each, withdrawn ones included. With `recordedBy`, the last one at that moment. */
export function outsideVotes(
  ctx: Pick<Ctx, 'db'>,
  column: 'id' | 'subject',
  value: string,
  recordedBy?: Date,
): Promise<OutsideVote[]> {
  return ctx.db
    .withTables<OutsideTables>()
    .selectFrom('council.outside_vote')
    .select(['id', 'version', 'subject', 'state', 'content', 'piece_id as pieceId'])
    .where(column, '=', value)
    .where((eb) => (recordedBy ? eb('at', '<=', recordedBy) : eb.lit(true)))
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
  return citedVotes(await deliberationsOf(ctx, subject), await outsideVotes(ctx, 'subject', subject));
}

/** Newest first, without the withdrawn outside votes. */
export function citedVotes(
  held: readonly Deliberation[],
  outside: readonly OutsideVote[],
): CitedDeliberation[] {
  const all = [...held, ...outside.filter((one) => one.state === 'in_force').map(citedOutsideVote)];
  const day = (one: CitedDeliberation): string => one.date ?? one.bounds?.before ?? '';
  return all.toSorted((a, b) => day(b).localeCompare(day(a)));
}
