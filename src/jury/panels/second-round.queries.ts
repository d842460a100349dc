import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type JuryCall, secondRoundSlug } from '../model/call.rules.ts';

/** The ids of the applications that go to the call's second round. Without any, the call has one round. Checks no right. */
export async function shortlistOf(ctx: Pick<Ctx, 'db'>, call: JuryCall): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ id: string }>`
    select application_id as id from jury.shortlist where subject = ${call.subject}`.execute(ctx.db);
  return new Set(rows.map((one) => one.id));
}

export const secondRoundSubject = (subject: string): string => `${subject}/round/2`;

/** A second round is a call of its own, which holds the shortlist. So it has every page and rule of a jury. */
export function secondRoundOf(call: JuryCall): JuryCall {
  return {
    ...call,
    firstRound: call,
    slug: secondRoundSlug(call),
    subject: secondRoundSubject(call.subject),
    title: { fr: `${call.title.fr}, second tour`, en: `${call.title.en}, second round` },
    applications: async (ctx) => {
      const shortlist = await shortlistOf(ctx, call);
      return (await call.applications(ctx)).filter((one) => shortlist.has(one.id));
    },
  };
}

/** Each call, and the second round that it may have. */
export function withSecondRounds(calls: readonly JuryCall[]): JuryCall[] {
  return calls.flatMap((call) => [call, secondRoundOf(call)]);
}
