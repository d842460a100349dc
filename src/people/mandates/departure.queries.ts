// What the end of some mandates would leave without a holder, or stop.
import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { inForceOn } from '../core/in-force.queries.ts';
import type { MandateHeld } from './mandates.queries.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;
type Position = Pick<MandateHeld, 'organisationId' | 'role'>;

/** Those whose role nobody else holds today in their organisation, once they have all left. */
export async function lastHolders(ctx: Reader, leaving: readonly MandateHeld[]): Promise<MandateHeld[]> {
  const ids = leaving.map((one) => one.id);
  const organisationIds = leaving.map((one) => one.organisationId);
  const { rows } = await sql<Position>`
    select distinct organisation_id as "organisationId", role from people.mandate as mandate
    where ${among('organisation_id', organisationIds)} and not (${among('id', ids)})
      and ${inForceOn(civilDay(ctx.now()))}`.execute(ctx.db);
  const stillHeld = new Set(rows.map(({ organisationId, role }) => `${organisationId} ${role}`));
  return leaving.filter(({ organisationId, role }) => !stillHeld.has(`${organisationId} ${role}`));
}

interface Connections {
  readonly tokens: number;
  readonly webhooks: number;
}

export async function connectionsOf(ctx: Reader, leaving: readonly MandateHeld[]): Promise<Connections> {
  const ids = leaving.map((one) => one.id);
  const personIds = leaving.map((one) => one.personId);
  const { rows } = await sql<Connections>`select
    (select count(*)::int from people.api_token where ${among('person_id', personIds)} and expires_at > ${ctx.now()}) as tokens,
    (select count(*)::int from people.webhook_endpoint where ${among('mandate_id', ids)}) as webhooks`.execute(
    ctx.db,
  );
  return present(rows[0], 'a select without a table has one row');
}
