import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import type { PlaceAbroad } from '#label/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import type { Refused } from '../core/actions.ts';
import type { HubAct } from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';
import type { HubCount } from './queries.ts';

export type NewHubCount = Omit<HubCount, 'id'>;
export type NewHubStatus = Omit<HubAct, keyof PlaceAbroad> & { readonly place: PlaceAbroad };
type Saved = Promise<Result<null, Refused>>;

const allowed = those(outreachPermissions, 'outreach.steer');

/** Records how many hubs a source counts. */
export function recordHubCount(ctx: Ctx, { values, key }: Submitted<NewHubCount>): Saved {
  const row = { ...values, what: JSON.stringify(values.what), source: JSON.stringify(values.source) };
  return runAction<null, Refused>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      await tx.withTables<OutreachTables>().insertInto('outreach.hub_count').values(row).execute();
      return ok(null);
    },
    events: { event: 'hub.counted', subject: 'outreach/hub/all', data: row },
    constraints: { hub_count_pkey: { field: 'what', code: 'COUNT_KNOWN' } },
  });
}

export function correctHubCount(ctx: Ctx, request: CorrectionRequest<NewHubCount>): CorrectionResult {
  return correctRecord(ctx, request, { allowed, subject: 'outreach/hub/all' });
}

/** Gives a city the provisional status « projet », ends it, or records a label that a source reports. */
export function recordHubStatus(ctx: Ctx, { values, key }: Submitted<NewHubStatus>): Saved {
  const row = { ...hubActOf(values), source: JSON.stringify(values.source) };
  return runAction<null, Refused>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      await tx.withTables<OutreachTables>().insertInto('outreach.hub_act').values(row).execute();
      return ok(null);
    },
    events: { event: 'hub.recorded', subject: subjectOf(row), data: row },
  });
}

export function correctHubStatus(
  ctx: Ctx,
  act: HubAct,
  request: CorrectionRequest<NewHubStatus>,
): CorrectionResult {
  const values = request.values && hubActOf(request.values);
  return correctRecord(ctx, { ...request, values }, { allowed, subject: subjectOf(act) });
}

function hubActOf({ place, ...status }: NewHubStatus): HubAct {
  return { ...place, ...status };
}

function subjectOf({ country, city }: PlaceAbroad): string {
  return `outreach/hub/${slugKey(`${country} ${city}`)}`;
}
