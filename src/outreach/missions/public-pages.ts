import { lastWritten } from '#journal/public.ts';
import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { delegationOf } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { findMission, listMissions } from './queries.ts';

async function missions({ ctx, today }: SearchReader): Promise<Entry[]> {
  const all = await listMissions(ctx);
  const changes = await lastWritten(
    ctx,
    'outreach/mission',
    all.map((one) => one.slug),
  );
  return all.map((mission) => ({
    path: `/international/missions/${mission.slug}`,
    territoryId: mission.owner?.id,
    title: mission.name,
    detail: inBoth((lang) => whereAndWhen(mission, lang)),
    text: 'mission délégation salon trade show',
    picture: mission.picture?.sha256,
    isCurrent: mission.endsOn >= today,
    listedOn: [mission.owner ? '/territoire/missions' : '/international'],
    changedAt: changes.get(mission.slug),
    flag: rehearsalFlag(mission.standing),
  }));
}

export const missionPages: PublicPages = {
  booklets: [
    {
      route: '/international/missions/:slug/livret.pdf',
      page: '/international/missions/:slug',
      companies: async (ctx, params) => {
        const mission = await findMission(ctx, params['slug']);
        return mission ? delegationOf(mission).map((one) => one.slug) : [];
      },
    },
  ],
  kinds: [
    {
      routes: ['/international/missions/:slug'],
      foundAs: 'evenements',
      hasRehearsals: true,
      entries: missions,
    },
  ],
  fixed: [
    { path: '/international', section: '/programme', title: { fr: 'International', en: 'International' } },
    {
      path: '/international/hubs',
      section: '/programme',
      title: { fr: 'Hubs à l’étranger', en: 'Hubs abroad' },
    },
    {
      path: '/international/presse',
      section: '/programme',
      title: { fr: 'Dossier de presse du programme', en: 'The programme’s press kit' },
    },
    {
      path: '/territoire/missions',
      section: '/territoire',
      title: { fr: 'Missions à l’étranger', en: 'Missions abroad' },
    },
  ],
  details: ['/international/missions/:slug/presse'],
};
