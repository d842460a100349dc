import { applicationPath, awardChanges, fundsAccelerator, readAwards, sirenOf } from '#funding/public.ts';
import { callOrigin, isOnThisSite, lastChangeOf, listPublishedCalls, phaseNames } from '#intake/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Entry,
  inBoth,
  type PageAddress,
  type PublicPages,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { acceleratorPath } from '../awards/published.rules.ts';
import { callListings } from './calls.queries.ts';

async function calls({ ctx }: SearchReader): Promise<Entry[]> {
  const isMainSite = ctx.territory?.main ?? true;
  const all = await listPublishedCalls(ctx, callListings);
  return all
    .filter((call) => isMainSite || isOnThisSite(ctx, call))
    .map((call) => ({
      path: call.path,
      isFullPath: true,
      title: call.title,
      detail: inBoth((lang) => `${callOrigin(call, lang)} · ${phaseNames[call.phase][lang]}`),
      text: [call.text, call.keywords].map((one) => (one ? `${one.fr}\n${one.en}` : '')).join('\n'),
      date: call.opensOn,
      territoryId: call.territoryId,
      changedAt: call.publishedAt ? lastChangeOf(call, ctx.now()) : call.updatedAt,
      listedOn: ['/appels'],
      isCurrent: call.phase === 'open',
      flag: call.isRehearsal ? 'rehearsal' : null,
    }));
}

async function acceleratorAwards(ctx: Ctx): ReturnType<typeof readAwards> {
  if (!hasArea(ctx, 'funding')) return [];
  return (await readAwards(ctx, (call) => call.envelope.standing === 'real')).filter(fundsAccelerator);
}

/** An accelerator's page takes the dates of the awards that it lists. */
async function acceleratorChanges(ctx: Ctx): Promise<PageAddress[]> {
  const dates = new Map((await awardChanges(ctx)).map((one) => [one.path, one.changedAt]));
  return (await acceleratorAwards(ctx)).flatMap((award) => {
    const siren = sirenOf(award);
    return siren ? { path: acceleratorPath(siren), changedAt: dates.get(applicationPath(award.id)) } : [];
  });
}

/** Those with a real award, each under the name of its last one. */
async function accelerators({ ctx }: SearchReader): Promise<Entry[]> {
  const awards = await acceleratorAwards(ctx);
  const names = new Map(awards.map((one) => [sirenOf(one), one.beneficiary]));
  return [...names].flatMap(([siren, name]) =>
    siren
      ? {
          path: acceleratorPath(siren),
          title: inBoth(() => name),
          detail: { fr: 'Accélérateur', en: 'Accelerator' },
          text: siren,
        }
      : [],
  );
}

export const networkPages: PublicPages = {
  kinds: [
    {
      routes: ['/appels/:slug', '/financements/appels/:slug', '/places/:slug'],
      foundAs: 'appels',
      isReadEachTime: true,
      hasRehearsals: true,
      entries: calls,
    },
    { routes: ['/reseau'], foundAs: 'pages', entries: accelerators, changes: acceleratorChanges },
  ],
  fixed: [
    { path: '/appels', section: '/programme', title: { fr: 'Appels', en: 'Calls' } },
    {
      path: '/reseau/champions',
      section: '/reseau',
      title: { fr: 'Champions du réseau', en: 'The network’s champions' },
    },
  ],
  details: ['/places', '/territoire/reseau'],
  notIndexed: ['/places/:slug/inscription'],
};
