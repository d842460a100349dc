import type { Said } from '#kit/base/i18n.ts';
import type { HistorySource } from '#register/parts.tsx';
import { cityName } from '#register/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { missionsJoinedBy } from './queries.ts';

const joined: Said = { fr: 'Mission à l’étranger', en: 'Mission abroad' };
const rehearsal: Said = { fr: 'comptes d’essai', en: 'test accounts' };

/** For an organisation's history: the missions whose delegation it is in, which are public. */
export const missionHistory: HistorySource = async ({ ctx, lang }, subject) =>
  (await missionsJoinedBy(ctx, subject)).map((mission) => ({
    kind: 'event',
    when: mission.startsOn,
    label: joined[lang],
    title: mission.name[lang],
    path: missionPath(mission),
    details: [cityName(mission, lang), mission.standing === 'rehearsal' ? rehearsal[lang] : null],
  }));
