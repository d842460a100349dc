import { grantListing } from '#funding/public.ts';
import { type CallListing, listPublishedCalls } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelListing } from '#label/public.ts';
import { placeListing } from '#outreach/public.ts';
import { type NationalCall, nationalCallsMax } from './calls.rules.ts';

/** The kinds of call that this site runs: for its home page, its search, its sitemap and /reseau.json. */
export const callListings: readonly CallListing[] = [grantListing, labelListing, placeListing];

export async function programmeCalls(ctx: Ctx): Promise<NationalCall[]> {
  return (await listPublishedCalls(ctx, callListings))
    .filter(({ territoryId, phase }) => territoryId === null && (phase === 'open' || phase === 'to_come'))
    .slice(0, nationalCallsMax)
    .map(
      ({
        id,
        kind,
        path,
        title,
        organiser,
        opensOn,
        closesOn,
        closesAt,
        publishedAt,
        isRehearsal,
        updatedAt,
      }) => ({
        id,
        kind: kind.key,
        kindName: kind.name,
        path,
        title,
        organiser,
        opensOn,
        closesOn,
        closesAt: closesAt || null,
        publishedAt: publishedAt?.toISOString() ?? null,
        isRehearsal,
        ...(updatedAt && { updatedAt: updatedAt.toISOString() }),
      }),
    );
}
