// The activities that a territory looks for, in NAF rév. 2 and in NAF 2025, which replaces it on 1 January 2027.
import type { Said } from '#kit/base/i18n.ts';
import { nafCounterparts, readNaf } from '#sirene/public.ts';

/** The NAF rév. 2 codes offered, all ticked at first. */
export const techActivities: Readonly<Record<string, Said>> = {
  '26.11Z': { fr: 'Composants électroniques', en: 'Electronic components' },
  '26.51B': { fr: 'Instruments scientifiques et techniques', en: 'Scientific and technical instruments' },
  '26.60Z': { fr: 'Équipements électromédicaux', en: 'Electromedical equipment' },
  '58.21Z': { fr: 'Jeux vidéo', en: 'Video games' },
  '58.29A': { fr: 'Logiciels système et de réseau', en: 'System and network software' },
  '58.29B': { fr: 'Outils de développement', en: 'Development tools' },
  '58.29C': { fr: 'Logiciels applicatifs', en: 'Application software' },
  '62.01Z': { fr: 'Programmation informatique', en: 'Computer programming' },
  '63.11Z': { fr: 'Traitement de données et hébergement', en: 'Data processing and hosting' },
  '63.12Z': { fr: 'Portails internet', en: 'Web portals' },
  '72.11Z': { fr: 'Recherche en biotechnologie', en: 'Biotechnology research' },
  '72.19Z': {
    fr: 'Recherche en sciences physiques et naturelles',
    en: 'Physical and natural science research',
  },
};

/** The NAF 2025 codes that replace those offered, and those of neighbouring activities. */
const naf2025Names: Readonly<Record<string, Said>> = {
  '26.11Y': { fr: 'Composants électroniques', en: 'Electronic components' },
  '26.51Y': {
    fr: 'Instruments de mesure, d’essai et de navigation',
    en: 'Measuring, testing and navigation instruments',
  },
  '26.60Y': {
    fr: 'Équipements électromédicaux et certains autres matériels médicaux',
    en: 'Electromedical and some other medical equipment',
  },
  '32.50Y': { fr: 'Instruments médicaux et dentaires', en: 'Medical and dental instruments' },
  '58.21Y': { fr: 'Jeux vidéo', en: 'Video games' },
  '58.29Y': { fr: 'Édition de logiciels', en: 'Software publishing' },
  '60.20H': { fr: 'Médias à la demande', en: 'On-demand media' },
  '60.39Y': { fr: 'Distribution de contenu', en: 'Content distribution' },
  '62.10Y': { fr: 'Programmation informatique', en: 'Computer programming' },
  '62.20G': { fr: 'Conseil en informatique', en: 'IT consultancy' },
  '62.20H': { fr: 'Gestion et maintenance informatiques', en: 'IT management and maintenance' },
  '62.90Y': { fr: 'Autres services informatiques', en: 'Other IT services' },
  '63.10Y': { fr: 'Traitement de données et hébergement', en: 'Data processing and hosting' },
  '63.91Y': { fr: 'Portails de recherche sur le web', en: 'Web search portals' },
  '71.12Y': { fr: 'Ingénierie et conseil technique', en: 'Engineering and technical consultancy' },
  '72.10G': { fr: 'Recherche en biotechnologie', en: 'Biotechnology research' },
  '72.10H': {
    fr: 'Recherche en sciences physiques et naturelles',
    en: 'Physical and natural science research',
  },
};

/** The other NAF rév. 2 codes that share a NAF 2025 code with those offered. Shortened from INSEE's names. */
const neighbourNames: Readonly<Record<string, Said>> = {
  '26.30Z': { fr: 'Équipements de communication', en: 'Communication equipment' },
  '26.51A': { fr: 'Équipements d’aide à la navigation', en: 'Navigation equipment' },
  '32.50A': { fr: 'Matériel médico-chirurgical et dentaire', en: 'Medical and dental equipment' },
  '60.20A': { fr: 'Chaînes de télévision généralistes', en: 'General television channels' },
  '60.20B': { fr: 'Chaînes de télévision thématiques', en: 'Specialist television channels' },
};

export function activityName(code: string): Said | null {
  return techActivities[code] ?? naf2025Names[code] ?? neighbourNames[code] ?? null;
}

export interface ActivityCriteria {
  /** The codes that the team chose, of either nomenclature. */
  readonly activities: readonly string[];
  /** Whether to search each of the `widerCodes`. One without an answer is searched. */
  readonly wider?: Readonly<Record<string, boolean>>;
}

export const nomenclatures = ['NAFRev2', 'NAF2025'] as const;
export type Nomenclature = (typeof nomenclatures)[number];

export function nomenclatureOf(code: string): Nomenclature {
  return readNaf(code, null)?.nomenclature === 'NAF2025' ? 'NAF2025' : 'NAFRev2';
}

/** « 6201z » is « 62.01Z »; null for what is not written as a code. */
export function readActivity(text: string): string | null {
  return readNaf(text.toUpperCase(), 'NAFRev2')?.code ?? null;
}

/** The service rejects a whole search for one of these. */
export function unknownCodes(codes: readonly string[]): string[] {
  return codes.filter((code) => nafCounterparts(code) === null);
}

/** The chosen codes of a nomenclature, and those that correspond to the chosen codes of the other. */
export function codesIn(nomenclature: Nomenclature, { activities, wider }: ActivityCriteria): string[] {
  const codes = activities.flatMap((code) => {
    const counterparts = nafCounterparts(code);
    if (counterparts === null) return [];
    return nomenclatureOf(code) === nomenclature
      ? [code]
      : counterparts.filter((one) => wider?.[one] !== false);
  });
  return [...new Set(codes)];
}

/** A NAF 2025 code that takes over chosen activities, together with others. */
export interface WiderCode {
  readonly code: string;
  /** NAF rév. 2 codes. */
  readonly chosen: readonly string[];
  readonly others: readonly string[];
}

export function widerCodes(activities: readonly string[]): WiderCode[] {
  return codesIn('NAF2025', { activities })
    .filter((code) => !activities.includes(code))
    .sort()
    .map((code) => {
      const origins = nafCounterparts(code) ?? [];
      return {
        code,
        chosen: origins.filter((one) => activities.includes(one)),
        others: origins.filter((one) => !activities.includes(one)),
      };
    })
    .filter(({ others }) => others.length > 0);
}

export function unansweredCodes({ activities, wider }: ActivityCriteria): string[] {
  return widerCodes(activities).flatMap(({ code }) => (wider?.[code] === undefined ? code : []));
}

/** A company with a code in each nomenclature is judged on those. The correspondence stands in for a code that it lacks. */
export function hasWantedActivity(
  codes: readonly string[],
  { activities, wider }: ActivityCriteria,
): boolean {
  if (codes.some((code) => activities.includes(code))) return true;
  const [only, second] = new Set(codes);
  if (only === undefined || second !== undefined || wider?.[only] === false) return false;
  return (nafCounterparts(only) ?? []).some((code) => activities.includes(code));
}
