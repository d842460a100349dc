// On the office's site, a team says where it keeps its directory.
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { ownSites } from '#people/public.ts';
import { removeOwnSite } from '#people/writes.ts';
import { dropRequest, requestOwnSite, type SiteRequest } from '../members/applicants.writes.ts';
import type { Refusal } from '../model/messages.ts';
import { territoryLead } from '../model/permissions.ts';
import { readAddress } from '../reading/address.rules.ts';

type Done = Promise<Result<unknown, Refusal | Repeated>>;

/** Gives the office the address of the team's own site. Its pages here do not change until the office confirms it. */
export async function askToJoin(ctx: Ctx, request: SiteRequest, once: string): Done {
  const address = readAddress(request.url);
  if (!address.ok) return address;
  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: territoryLead,
    once,
    work: async (tx) => ok(await requestOwnSite(tx, { ...request, url: address.value }, ctx.now())),
    events: (events) => events,
    constraints: { member_request: 'ALREADY_MEMBER' },
  });
}

/** Withdraws that request, and opens the territory's pages here. */
export function hostHere(ctx: Ctx, territoryId: string, once: string): Done {
  return runAction<JournalEvent[], Refusal | Repeated>(ctx, {
    allowed: territoryLead,
    once,
    work: async (tx) => {
      const url = (await ownSites({ db: readOnly(tx) })).get(territoryId);
      if (url === undefined) return refuse({ field: null, code: 'ALREADY_DONE' });
      if (url) return refuse('SITE_CONFIRMED');
      return ok([...(await dropRequest(tx, territoryId)), await removeOwnSite(tx, territoryId)]);
    },
    events: (events) => events,
  });
}
