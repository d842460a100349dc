import type { Ctx } from '#kit/context/ctx.ts';
import { siteMaySendUnasked } from '#kit/context/site-mode.ts';
import { addDays, momentOf } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { addHostedTerritories } from '../members/actions.ts';
import { activeMembers } from '../members/queries.ts';
import { noteAttempts, readMembers } from '../members/refresh.actions.ts';
import { exampleTerritoryId } from '../reading/example-territory.queries.ts';
import type { Reach } from '../reading/site-client.queries.ts';
import { refreshOffice } from './actions.ts';
import { freezeBaselines } from './baselines.actions.ts';
import { listOffices } from './queries.ts';
import { awaitsCredential } from './rules.ts';
import { followOfficeYears, freezeOwnYears } from './years.actions.ts';

/** The last time that it was this hour, in the instance's time zone. */
function last(hour: string, now: Date): Date {
  const today = momentOf(civilDay(now), hour);
  return today && today <= now ? today : (momentOf(addDays(civilDay(now), -1), hour) ?? now);
}

/**
 * Reads the members that were not tried since 03:00, and the offices since 05:00, by when they have read their own. A hosted territory
 * costs no request, so it is also read whenever something was written here since the last call.
 */
export async function readWhatIsDue(ctx: Ctx, reach: Reach, hasWrites = true): Promise<void> {
  await freezeOwnYears(ctx, reach);
  await addHostedTerritories(ctx, reach);
  const mayCall = await siteMaySendUnasked(ctx);
  const members = (await activeMembers(ctx)).filter(
    (one) => mayCall || one.kind !== 'instance' || one.id === exampleTerritoryId,
  );
  const night = last('03:00', ctx.now());
  const due = new Set(members.flatMap(({ id, triedAt }) => (triedAt === null || triedAt < night ? id : [])));
  const outcomes = await readMembers(
    ctx,
    reach,
    members.filter(
      (one) => due.has(one.id) || (hasWrites && (one.kind === 'hosted' || one.id === exampleTerritoryId)),
    ),
  );
  await noteAttempts(
    ctx,
    outcomes.filter((one) => due.has(one.id)),
  );
  for (const office of mayCall ? await listOffices(ctx) : [])
    if (office.triedAt < last('05:00', ctx.now()) || awaitsCredential(office))
      await refreshOffice(ctx, reach, office);
  await freezeBaselines(ctx, reach);
  await followOfficeYears(ctx, reach);
}
