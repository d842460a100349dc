import { runAction } from '#journal/action.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { everybody } from '#kit/http/route-line.ts';
import { inForceOn } from '../core/in-force.queries.ts';
import type { PeopleTables } from '../core/tables.ts';
import { openSession } from '../writes.ts';

/**
 * Opens a session as a fictitious person, under this mandate, without any proof of identity: the caller makes sure that
 * this instance is a demonstration. Answers the session's token. A real person, or a mandate not in force, is NOT_FOUND.
 */
export async function enterAs(ctx: Ctx, mandateId: string): Promise<Result<string, 'NOT_FOUND'>> {
  const player = isId(mandateId) ? await findPlayer(ctx, mandateId) : undefined;
  if (!player) return refuse('NOT_FOUND');
  const signed: Ctx = { ...ctx, author: { kind: 'person', id: player.person_id, mandateId } };
  const event = {
    event: 'session.opened',
    subject: `people/person/${player.person_id}`,
    data: { by: 'demonstration' },
  };
  const session = { personId: player.person_id, mandateId, demo: true };
  return runAction(signed, {
    allowed: everybody(),
    once: null,
    events: event,
    work: async (tx) => ok(await openSession(tx, session, ctx.now())),
  });
}

async function findPlayer(ctx: Ctx, mandateId: string): Promise<{ person_id: string } | undefined> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .select('mandate.person_id')
    .where('mandate.id', '=', mandateId)
    .where('person.standing', '=', 'fictitious')
    .where(inForceOn(civilDay(ctx.now())))
    .executeTakeFirst();
}
