import { sql } from 'kysely';
import type { CitedDeliberation, RecordedVotes } from '#council/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDayIn } from '#kit/dates/instant.ts';
import { formerNames, personName } from '#people/public.ts';
import { type Deposit, findDeposit } from '../candidatures/deposits.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';

/** A filed version by its id. Checks no right. */
export async function filedVersion(
  ctx: Pick<Ctx, 'db'>,
  id: string,
): Promise<{ candidature: Candidature; deposit: Deposit } | null> {
  const { rows } = await sql<{ slug: string; number: number }>`select slug, number from label.deposit
    join label.candidature on candidature.id = candidature_id where deposit.id = ${id}`.execute(ctx.db);
  const [row] = rows;
  const candidature = row && (await findCandidature(ctx, row.slug));
  if (!row || !candidature) return null;
  return {
    candidature,
    deposit: present(await findDeposit(ctx, candidature.id, row.number), 'it was just read'),
  };
}

/** The depositor's name on the day of filing. Null once it is erased. */
export async function nameAsFiled(ctx: Pick<Ctx, 'db'>, { personId, at }: Deposit): Promise<string | null> {
  const name = (await personName(ctx, [personId])).get(personId) ?? null;
  return name && ((await formerNames(ctx.db, [personId], at)).get(personId) ?? name);
}

/** When the depositor was erased. */
export async function depositorErasedAt(
  ctx: Pick<Ctx, 'db'>,
  { personId }: Deposit,
): Promise<Date | undefined> {
  const { rows } = await sql<{ at: Date }>`select erased_at as at from people.person
    where id = ${personId} and name is null and erased_at is not null`.execute(ctx.db);
  return rows[0]?.at;
}

export function votesHeldBy(
  { cited }: RecordedVotes,
  at: Date,
  timeZone?: Deposit['timeZone'],
): CitedDeliberation[] {
  const day = civilDayIn(at, timeZone);
  return cited.filter(({ date }) => date === null || date <= day);
}
