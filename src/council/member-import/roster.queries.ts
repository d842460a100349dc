import { sql } from 'kysely';
import { eventRows } from '#journal/public.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { takenAddresses, teamOf, withCorrectableAddress } from '#people/public.ts';
import { readPrecedence } from '../members/precedence.queries.ts';
import type { MembersFound } from '../members/queries.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { Roster } from './people.rules.ts';

export const councilRoles = ['council_member', 'council_president'] as const;

/** Later than any mandate's first day, so that a president who is yet to take office counts. */
const farFuture = new Date('9000-01-01');

/** The president and the vice-presidents among those who have a seat. */
async function readRanks(db: ReadDb, assembly: AssemblyNow, today: string): Promise<Map<string, number>> {
  const seated = assembly.holdings.filter(({ endsOn }) => endsOn === null || endsOn > today);
  const ranks = new Map<string, number>();
  for (const [personId, { vicePresidentRank }] of await readPrecedence(db, assembly.id))
    if (vicePresidentRank && seated.some((one) => one.personId === personId))
      ranks.set(personId, vicePresidentRank);
  for (const { personId, role } of await teamOf({ db, now: () => farFuture }, assembly.organisationId))
    if (role === 'council_president') ranks.set(personId, 0);
  return ranks;
}

/** See `Roster.typed`. A renewal also ranks, and names its president; ranks typed before it no longer count. */
async function readTyped(db: ReadDb, assemblyId: string): Promise<Set<string>> {
  const { rows } = await sql<{ data: { person?: string; fields?: string; president?: string | null } }>`
    select data from ${eventRows('member.corrected', 'members.ranked')} as entry
    where subject = ${`council/assembly/${assemblyId}`} and data -> 'imported' is null order by seq`.execute(
    db,
  );
  const typed = new Set<string>();
  for (const { data } of rows) {
    if (data.fields !== undefined)
      for (const field of data.fields.split(' ')) typed.add(`${data.person} ${field}`);
    else if (data.president === undefined) typed.add('ranks');
    else typed.delete('ranks');
  }
  return typed;
}

/** What a list with these addresses is compared with. */
export async function readRoster(
  db: ReadDb,
  members: MembersFound,
  emails: readonly string[],
): Promise<Roster> {
  const { assembly, day, people, communes } = members;
  const managed = { organisationId: assembly.organisationId, roles: councilRoles };
  const correctable = await withCorrectableAddress(db, [...people.keys()], managed);
  const ids = new Set([...assembly.holdings, ...assembly.substitutes].map((one) => one.personId));
  return {
    assembly: { ...assembly, seats: assembly.renewals.at(-1)?.seats ?? assembly.seats },
    today: day,
    hasSubstitutes: members.substitutesRule.value !== 'none',
    people: [...ids].sort().map((personId) => ({
      personId,
      name: people.get(personId)?.name ?? null,
      email: people.get(personId)?.email ?? null,
      commune: communes.get(personId) ?? null,
      mayReaddress: correctable.has(personId),
    })),
    takenAddresses: await takenAddresses(db, emails),
    ranks: await readRanks(db, assembly, day),
    typed: await readTyped(db, assembly.id),
  };
}
