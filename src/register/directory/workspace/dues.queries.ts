import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { deadAmong } from '#people/public.ts';
import { type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { duesAddressees } from '#register/community/companies/people.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { type Membership, owesDues, withoutDuplicates } from '#register/community/memberships/rules.ts';

/** The dues that are owed for this year or later, by members whose every address is dead. */
export async function readUnreachableDues(ctx: Reader & Pick<Ctx, 'now'>): Promise<Membership[]> {
  const { rows } =
    await sql`select from people.mail_refusal where organisation_id = ${territoryOf(ctx)} and status = 'dead' limit 1`.execute(
      ctx.db,
    );
  if (rows.length === 0) return [];
  const year = Number(civilDay(ctx.now()).slice(0, 4));
  const owed = withoutDuplicates(await readMemberships(ctx)).filter(
    (row) => row.year >= year && owesDues(row),
  );
  const contacts = await readContacts(
    ctx,
    owed.flatMap((row) => row.actorId ?? []),
  );
  const dead = await deadAmong(ctx, [...contacts, ...owed]);
  const byActor = Map.groupBy(contacts, (one) => one.actorId);
  return owed.filter((row) => {
    const own = byActor.get(row.actorId ?? '') ?? [];
    return duesAddressees(own, row).length > 0 && duesAddressees(own, row, dead).length === 0;
  });
}
