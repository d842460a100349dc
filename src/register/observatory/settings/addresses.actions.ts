import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type FetchFailure, fetchText } from '#kit/http/fetch-text.ts';
import type { OnlineMaps } from '#kit/http/online-maps.ts';
import { those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { type Geocoded, geocodingAddress, readGeocoded } from '#register/actors/places/online.rules.ts';
import { type AddressLine, addressLinesMax, addressQuery, readAddressLines } from './addresses.rules.ts';

export interface AddressFault {
  readonly code:
    | FetchFailure['code']
    | 'TOO_MANY_ADDRESSES'
    | 'ADDRESS_INVALID'
    | 'ACTOR_UNKNOWN'
    | 'ACTOR_AMBIGUOUS'
    | 'ADDRESS_NOT_FOUND'
    | 'ADDRESS_ELSEWHERE';
  readonly text: string;
}

interface NamedActor {
  readonly typed: string;
  readonly id: string;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly asked: string | null;
}

/**
 * Geocodes one address for each line, one request at a time, and stores each point as it comes. A line already done is not asked
 * again, so the same text can be sent again after a failure. The caller checks the switch.
 */
export async function locateActors(
  ctx: Ctx,
  services: OnlineMaps,
  text: string,
): Promise<Result<null, AddressFault>> {
  const lines = readAddressLines(text);
  if (lines.length > addressLinesMax)
    return refuse({ code: 'TOO_MANY_ADDRESSES', text: String(addressLinesMax) });
  const { rows } = await sql<NamedActor>`
    with typed as (select distinct unnest(${lines.map((one) => one.name)}::text[]) as typed),
      mine as (select id, slug, register.plain(name) as plain, commune, commune_code from register.actor
        where state = 'listed' and ${owned(ctx)})
    select t.typed, a.id, a.commune, a.commune_code, g.asked
    from typed as t join (select *, unnest(array[plain, '/' || slug]) as key from mine) as a
      on a.key = case when t.typed like '/%' then t.typed else register.plain(t.typed) end
    left join register.geocoding as g on g.actor_id = a.id`.execute(ctx.db);
  const faults: AddressFault[] = [];
  for (const line of lines) {
    const fault = await locateActor(
      ctx,
      services,
      line,
      rows.filter((row) => row.typed === line.name),
    );
    if (fault) faults.push(fault);
    if (fault?.code.startsWith('REMOTE_')) break;
  }
  return faults.length > 0 ? refuse(...faults) : ok(null);
}

async function locateActor(
  ctx: Ctx,
  services: OnlineMaps,
  { name, address }: AddressLine,
  [actor, namesake]: readonly NamedActor[],
): Promise<AddressFault | null> {
  const text = name.slice(0, 100);
  if (address === null) return { code: 'ADDRESS_INVALID', text };
  if (actor === undefined || namesake) return { code: namesake ? 'ACTOR_AMBIGUOUS' : 'ACTOR_UNKNOWN', text };
  if (address === '') return actor.asked === null ? null : storePoint(ctx, actor.id, null);
  const asked = addressQuery(address, actor.commune);
  if (asked === null) return { code: 'ADDRESS_INVALID', text };
  if (asked === actor.asked) return null;
  const url = geocodingAddress(services, asked);
  const answer = await fetchText(url, services.timeoutMs);
  if (!answer.ok) return answer.refusals[0] ?? null;
  const point = readGeocoded(answer.value);
  if (point === 'unreadable') return { code: 'REMOTE_NONSENSE', text: url.host };
  if (point === 'none') return { code: 'ADDRESS_NOT_FOUND', text };
  if (actor.commune_code !== null && actor.commune_code !== point.communeCode)
    return { code: 'ADDRESS_ELSEWHERE', text: `${text} (${actor.commune}) → ${point.label}` };
  return storePoint(ctx, actor.id, { ...point, asked });
}

async function storePoint(
  ctx: Ctx,
  actorId: string,
  point: (Geocoded & { asked: string }) | null,
): Promise<null> {
  const event = point ? 'actor.geocoded' : 'actor.geocoding_removed';
  await runAction<null, never>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: { event, subject: `register/geocoding/${actorId}` },
    work: async (tx) => {
      if (point === null)
        await sql`delete from register.geocoding where actor_id = ${actorId}::uuid`.execute(tx);
      else
        await sql`insert into register.geocoding (actor_id, asked, matched, longitude, latitude, found_at)
        values (${actorId}::uuid, ${point.asked}, ${point.label}, ${point.centre[0]}, ${point.centre[1]}, ${ctx.now()})
        on conflict (actor_id) do update set asked = excluded.asked, matched = excluded.matched,
          longitude = excluded.longitude, latitude = excluded.latitude, found_at = excluded.found_at`.execute(
          tx,
        );
      return ok(null);
    },
  });
  return null;
}
