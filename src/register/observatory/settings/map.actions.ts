import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type FetchFailure, fetchText } from '#kit/http/fetch-text.ts';
import type { OnlineMaps } from '#kit/http/online-maps.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { communeName } from '#register/actors/places/epci.rules.ts';
import { registerGround } from '#register/actors/places/ground.queries.ts';
import { contoursAddress, wantedContours } from '#register/actors/places/online.rules.ts';
import { departmentOf } from '#register/actors/places/outlines.rules.ts';
import { importContours } from './contours.actions.ts';

/** Sets the switch of `ctx.territory`. */
export function switchOnlineMaps(ctx: Ctx, online: boolean): Promise<Result<null, never>> {
  const { id } = found(ctx.territory);
  const event = { event: 'register.map_configured', subject: `register/map/${id}`, data: { online } };
  return runAction<null, never>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: event,
    work: async (tx) => {
      await sql`insert into register.map_setting (territory_id, online) values (${id}::uuid, ${online})
      on conflict (territory_id) do update set online = excluded.online`.execute(tx);
      return ok(null);
    },
  });
}

/** A department is several megabytes, and somebody is waiting for the page. */
const departmentsAtOnce = 5;

/** Fetches the contours that the map lacks, the busiest departments first. Each is stored as it comes, so a failure loses none. */
export async function fetchContours(ctx: Ctx, services: OnlineMaps): Promise<Result<null, FetchFailure>> {
  const { communes } = await registerGround(ctx);
  const lacking = communes.filter(({ code, shape }) => shape === null && communeName(code) !== null);
  const departments = Map.groupBy(
    lacking.toSorted((a, b) => b.listed - a.listed),
    (one) => departmentOf(one.code),
  );
  const failures: FetchFailure[] = [];
  for (const [department, wanted] of [...departments].slice(0, departmentsAtOnce)) {
    const url = contoursAddress(services, department);
    const answer = await fetchText(url, services.timeoutMs);
    if (!answer.ok && answer.refusals.some(({ code }) => code !== 'REMOTE_NONSENSE')) return answer;
    const text = answer.ok ? wantedContours(answer.value, new Set(wanted.map((one) => one.code))) : null;
    const source = { source: `API Découpage administratif (${url.host})`, licence: 'Licence Ouverte' };
    const done =
      text === null ? null : await importContours(ctx, { ...source, text, published: civilDay(ctx.now()) });
    // One department that the service does not know must not hold back the others.
    if (!done?.ok && done?.refusals[0]?.code !== 'SAME_FILE')
      failures.push({ code: 'REMOTE_NONSENSE', text: url.host });
  }
  return failures.length > 0 ? refuse(...failures.slice(0, 1)) : ok(null);
}
