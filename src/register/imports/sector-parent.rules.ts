import { plainWords } from '#kit/base/text.ts';
import type { Domain } from '../core/vocabulary.rules.ts';
import { isDomain } from '../model/taxonomy.rules.ts';

/** The shipped sector that the beginning of a word points to. The first that matches wins. */
const clues: Readonly<Record<string, string>> = {
  health: 'sant health medic med pharma bio diagnos therap',
  energy: 'energ hydrog solair solar batter nucle',
  agriculture: 'agri agro agtech food aliment viti aquacul',
  cybersecurity: 'cyber',
  ai: 'intelligence machine deep.learning ia$ ai$ data donnee',
  microelectronics: 'electroni microelec semi nano quanti',
  environment: 'environ clean green climat eau$ water recycl dechet',
  mobility: 'mobilit transport aero spati space automo logist naval',
  imaging: 'imag photon optique optic',
  connected_objects: 'iot capteur sensor',
  finance: 'fin assur insur banq bank',
  education: 'edu edtech format',
  commerce: 'commerc retail market',
  media: 'media jeu gaming game cultur music',
  security: 'secur defen',
  sport: 'sport loisir touris',
  software: 'logiciel software informati numeri digital saas cloud web internet telecom',
  research: 'recherche research',
};

/** The shipped sector under which a new one is suggested. The team sees it and may choose another. */
export function likelyParent(name: string): Domain {
  const words = plainWords(name);
  const matches = (clue: string): boolean => new RegExp(`\\b${clue.replace('$', '\\b')}`).test(words);
  const found = Object.entries(clues).filter(([, all]) => all.split(' ').some(matches));
  return found.map(([code]) => code).find(isDomain) ?? 'industry';
}
