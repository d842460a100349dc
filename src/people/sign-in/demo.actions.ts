import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { realMandates } from '../core/demo.queries.ts';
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
  return record(signed, event, async (tx) => ok(await openSession(tx, session, ctx.now())));
}

async function findPlayer(ctx: Ctx, mandateId: string): Promise<{ person_id: string } | undefined> {
  const today = civilDay(ctx.now());
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .select('mandate.person_id')
    .where('mandate.id', '=', mandateId)
    .where('person.standing', '=', 'fictitious')
    .where('mandate.starts_on', '<=', today)
    .where((where) => where.or([where('mandate.ends_on', 'is', null), where('mandate.ends_on', '>', today)]))
    .executeTakeFirst();
}

/**
 * Closes every demo session, link and API token for good. Answers the addresses of real accounts that still hold a mandate given by a
 * demo account: only the operator knows whether they should.
 */
export async function endDemo(ctx: Ctx): Promise<string[]> {
  const at = ctx.now();
  await record<number, never>(
    ctx,
    (closed) => (closed === 0 ? [] : { event: 'demo.ended', subject: 'people/demo', data: { closed } }),
    async (tx) => {
      const db = tx.withTables<PeopleTables>();
      const sessions = await db
        .deleteFrom('people.session')
        .where('demo', '=', true)
        .returning('person_id')
        .execute();
      const links = await db
        .updateTable('people.sign_in_link')
        .set({ expires_at: at })
        .where('demo', '=', true)
        .where('expires_at', '>', at)
        .returning('person_id')
        .execute();
      const tokens = await sql`delete from people.api_token where demo returning id`.execute(tx);
      return ok(sessions.length + links.length + tokens.rows.length);
    },
  );
  const left = (await realMandates(ctx)).filter(
    (one) => one.grantedByDemo && (one.endsOn === null || one.endsOn > civilDay(at)),
  );
  return [...new Set(left.map((one) => one.email))];
}
