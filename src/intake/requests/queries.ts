import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';
import {
  type AskedRequest,
  type RequestStore,
  type RequestTables,
  type Turn,
  tablesOf,
  waitsForTeam,
} from './rules.ts';

function inEachTable(
  store: RequestStore,
  select: (tables: RequestTables) => RawBuilder<unknown>,
): RawBuilder<unknown> {
  return sql`(${sql.join(tablesOf(store).map(select), sql` union all `)})`;
}

/** A kind's requests, for the `from` of its own queries. */
export function requestRows(store: RequestStore): RawBuilder<unknown> {
  return inEachTable(
    store,
    ({ schema, ownerColumn }) => sql`
      select id, ${sql.id(ownerColumn)} as application_id, number, reason, item, about, clock, state, due, resolution, at
      from ${sql.id(schema, 'request')}`,
  );
}

/** The requests of one application: those that wait for the applicant first, by deadline, then the answered, then the closed. Checks no right. */
export async function listRequests(
  ctx: Pick<Ctx, 'db'>,
  store: RequestStore,
  ownerId: string,
): Promise<readonly AskedRequest[]> {
  const own = sql`from ${requestRows(store)} as request where application_id = ${ownerId}`;
  const allTurns = inEachTable(
    store,
    ({ schema }) =>
      sql`select request_id, number, kind, said, version, due, at, person_id from ${sql.id(schema, 'request_turn')}`,
  );
  const requests = await sql<Omit<AskedRequest, 'turns'>>`
    select id, number, reason, item, about, clock, state, due, resolution, at ${own}`.execute(ctx.db);
  const turns = await sql<Omit<Turn, 'by'> & { requestId: string; personId: string }>`
    select request_id as "requestId", number, kind, said, version, due, at, person_id as "personId"
    from ${allTurns} as turn where request_id in (select id ${own}) order by number`.execute(ctx.db);
  const names = await personName(
    ctx,
    turns.rows.map((one) => one.personId),
  );
  return requests.rows
    .map((request) => ({
      ...request,
      turns: turns.rows
        .filter((one) => one.requestId === request.id)
        .map(({ requestId: _, personId, ...turn }) => ({ ...turn, by: names.get(personId) ?? null })),
    }))
    .sort((a, b) => rank(a).localeCompare(rank(b)) || a.number - b.number);
}

function rank({ state, due }: AskedRequest): string {
  return waitsForTeam(state) ? `0 ${due ?? '9999'}` : state === 'answered' ? '1' : '2';
}
