import { fundsAccelerator, readAwards, sirenOf } from '#funding/public.ts';
import { callOrigin, isOnThisSite, listPublishedCalls, phaseNames } from '#intake/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import { type Entry, inBoth, type PublicPages, type SearchReader } from '#kit/context/public-pages.ts';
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
      changedAt: call.updatedAt ?? call.publishedAt,
      isCurrent: call.phase === 'open',
      flag: call.isRehearsal ? 'rehearsal' : null,
    }));
}

/** Those with a real award, each under the name of its last one. */
async function accelerators({ ctx }: SearchReader): Promise<Entry[]> {
  if (!hasArea(ctx, 'funding')) return [];
  const awards = await readAwards(ctx, (call) => call.envelope.standing === 'real');
  const names = new Map(awards.filter(fundsAccelerator).map((one) => [sirenOf(one), one.beneficiary]));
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
    { routes: ['/reseau'], foundAs: 'pages', entries: accelerators },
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
