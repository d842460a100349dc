import { awardsTo, fundsAccelerator, publicAward } from '#funding/public.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { AcceleratorResults } from '#outreach/parts.tsx';
import type { ReadNetworkSupport, ReportedStartups } from '#outreach/public.ts';
import { acceleratorParameter, acceleratorPath, type Support } from '../awards/published.rules.ts';
import { findStartups, reportedStartups } from '../awards/startups.queries.ts';
import { supportsByAccelerator } from '../awards/supported.queries.ts';
import { networkPath } from '../model/member.rules.ts';
import { networkWords } from '../model/messages.ts';
import { fromOfficeWords } from './messages.ts';
import { followedOffice, officeAwards } from './queries.ts';

/** This territory's own startups are measured again, from its directory as it is now. */
async function startupsFromOffice(
  ctx: Ctx,
  told: readonly (Support & { readonly url: string })[],
): Promise<ReportedStartups['found']> {
  const named = told.flatMap(({ outcome, ...one }) =>
    outcome ? { ...one, outcome, fromYear: outcome.fromYear } : [],
  );
  const byOwn = Map.groupBy(named, (one) => one.territoryId === ctx.territory?.id);
  return [...(await findStartups(ctx, byOwn.get(true) ?? [])), ...(byOwn.get(false) ?? [])];
}

/** This territory's own companies are left out: its directory is more recent than any reading of it, and may have hidden one. */
export const networkSupport: ReadNetworkSupport = async (ctx, siren) => {
  const office = await followedOffice(ctx, ctx.territory?.id);
  const told = (office?.content.parts?.supported ?? [])
    .filter((one) => one.accelerator === siren)
    .map((one) => ({
      ...one,
      url: `${office?.url}${networkPath}?q=${encodeURIComponent(one.siren ?? one.name)}`,
    }));
  const read = (await supportsByAccelerator(ctx)).get(siren) ?? [];
  const count = office?.content.parts?.awards?.namedStartups?.[siren];
  return {
    reported: count
      ? { count, found: await startupsFromOffice(ctx, told), isRehearsal: false }
      : await reportedStartups(ctx, hasArea(ctx, 'funding') ? await awardsTo(ctx, siren) : []),
    companies: [...read, ...told].filter((one) => one.territoryId !== ctx.territory?.id),
    ledger: office?.content.parts?.awards
      ? {
          office: office.content.name,
          day: civilDay(office.readAt),
          awards: officeAwards(office, (one) => one.siren === siren),
        }
      : null,
  };
};

/** GET /reseau?accelerateur=<SIREN>: an accelerator that the office funded, whichever site lists it. */
export function withAcceleratorPage(showNetwork: Screen): Screen {
  return async (visit) => {
    const { ctx, lang, url } = visit;
    const siren = url.searchParams.get(acceleratorParameter);
    if (siren === null) return showNetwork(visit);
    const awards = /^\d{9}$/.test(siren) && hasArea(ctx, 'funding') ? await awardsTo(ctx, siren) : [];
    const elsewhere = (await supportsByAccelerator(ctx)).get(siren) ?? [];
    const reported = await reportedStartups(ctx, awards);
    const { beneficiary } = found(
      awards.findLast((one) => fundsAccelerator(one) || reported || elsewhere.length > 0),
    );
    const isListed = awards.some((one) => fundsAccelerator(one) && one.call.envelope.standing === 'real');
    const ledger = { office: null, day: civilDay(ctx.now()), awards: awards.map(publicAward) };
    return page(visit, {
      title: beneficiary,
      listedAt: isListed ? acceleratorPath(siren) : undefined,
      crumbs: [{ path: networkPath, label: networkWords.network[lang] }],
      heading: { kicker: fromOfficeWords.accelerator[lang], lead: `SIREN ${formatSiren(siren)}` },
      body: (
        <AcceleratorResults
          visit={visit}
          ledgers={[ledger]}
          companies={[]}
          elsewhere={elsewhere}
          reported={reported}
        />
      ),
    });
  };
}
