// The public votes about a subject as they stood at some moment, and what was recorded afterwards.
import { isDeepStrictEqual } from 'node:util';
import { withdrawalsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { deliberationKind, readDeliberations } from '../deliberations/queries.ts';
import type { CitedDeliberation, Deliberation } from '../model/deliberation.rules.ts';
import { citedVotes, outsideVotes } from './outside.queries.ts';
import type { OutsideVote } from './outside.rules.ts';
import type { OutsideTables } from './outside.tables.ts';
import { withdrawnDeliberations } from './withdrawal.queries.ts';

type Db = Pick<Ctx, 'db'>;

export interface RecordedVotes {
  /** Those of the councils that use Totem. */
  readonly held: readonly Deliberation[];
  readonly outside: readonly OutsideVote[];
  /** Both, as a dossier cites them. */
  readonly cited: readonly CitedDeliberation[];
}

/** As they stood at that moment, or as they stand now. */
export async function recordedVotes(ctx: Db, subject: string, at?: Date): Promise<RecordedVotes> {
  const filter = { column: 'subject', value: subject } as const;
  const all = await readDeliberations(ctx, at ? { ...filter, withdrawn: true, recordedBy: at } : filter);
  const withdrawals = at && all.length > 0 ? await withdrawalsOf(ctx, deliberationKind) : [];
  const held = all.filter(({ id }) => !withdrawals.some((one) => one.id === id && at && one.at <= at));
  const outside = await outsideVotes(ctx, 'subject', subject, at);
  return { held, outside, cited: citedVotes(held, outside) };
}

export interface VoteChange {
  readonly change: 'added' | 'corrected' | 'withdrawn';
  /** As it is now, or as it was if it is withdrawn. */
  readonly vote: CitedDeliberation;
  /** When the change was recorded. */
  readonly at: Date;
}

/** The votes that were added, corrected or withdrawn after that moment, in the order in which that was recorded. */
export async function voteChangesSince(ctx: Db, subject: string, since: Date): Promise<VoteChange[]> {
  const [then, now] = [await recordedVotes(ctx, subject, since), await recordedVotes(ctx, subject)];
  if (then.cited.length + now.cited.length === 0) return [];
  const writes = (await writesOf(ctx, subject, now.held)).filter(({ at }) => at > since);
  const changeOf = (change: VoteChange['change'], vote: CitedDeliberation): VoteChange[] => {
    const own = writes.filter(({ id }) => id === vote.id);
    const write = change === 'added' ? own[0] : own.at(-1);
    return write ? [{ change, vote, at: write.at }] : [];
  };
  const said = ({ date, title, wording }: CitedDeliberation): unknown => [date, title, wording];
  return [
    ...now.cited.flatMap((vote) => {
      const former = then.cited.find(({ id }) => id === vote.id);
      if (!former) return changeOf('added', vote);
      return isDeepStrictEqual(said(former), said(vote)) ? [] : changeOf('corrected', vote);
    }),
    ...then.cited.flatMap((vote) =>
      now.cited.some(({ id }) => id === vote.id) ? [] : changeOf('withdrawn', vote),
    ),
  ].sort((a, b) => a.at.getTime() - b.at.getTime());
}

/** Each version and withdrawal, the oldest first. */
async function writesOf(
  ctx: Db,
  subject: string,
  held: readonly Deliberation[],
): Promise<{ id: string; at: Date }[]> {
  const outside = await ctx.db
    .withTables<OutsideTables>()
    .selectFrom('council.outside_vote')
    .select(['id', 'at'])
    .where('subject', '=', subject)
    .execute();
  return [
    ...outside,
    ...held.flatMap(({ id, versions }) => versions.map(({ at }) => ({ id, at }))),
    ...(await withdrawnDeliberations(ctx, 'subject', subject)).map((one) => one.withdrawal),
  ].sort((a, b) => a.at.getTime() - b.at.getTime());
}
