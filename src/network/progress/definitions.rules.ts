import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { findTerritory } from '#register/public.ts';
import type { Measure } from '../model/summary.rules.ts';
import type { Question } from './baseline.rules.ts';

export interface CountedDefinition extends Pick<Question, 'unit'> {
  readonly text: Said;
  /** Absent where every organisation counts. */
  readonly isCompany?: boolean;
  /** As a dossier counts. */
  readonly keepsClosed?: true;
  /** The column of a spreadsheet that stands in for it. */
  readonly declaredAs?: Measure;
}

const definitions: Readonly<Record<string, CountedDefinition>> = {
  company_jobs: {
    unit: 'jobs',
    isCompany: true,
    declaredAs: 'jobs',
    text: {
      fr: 'Dernier effectif public de chaque entreprise en activité de l’annuaire, sans les laboratoires ni les autres organisations',
      en: 'The latest public headcount of each active company in the directory, without laboratories or other organisations',
    },
  },
  other_jobs: {
    unit: 'jobs',
    isCompany: false,
    text: {
      fr: 'Dernier effectif public des organisations en activité de l’annuaire qui ne sont pas des entreprises',
      en: 'The latest public headcount of the directory’s active organisations that are not companies',
    },
  },
  companies: {
    unit: 'organisations',
    isCompany: true,
    declaredAs: 'companies',
    text: {
      fr: 'Start-up, PME et grandes entreprises en activité de l’annuaire public',
      en: 'Active startups, SMEs and large companies in the public directory',
    },
  },
  organisations: {
    unit: 'organisations',
    declaredAs: 'organisations',
    text: {
      fr: 'Organisations en activité de l’annuaire public',
      en: 'Active organisations in the public directory',
    },
  },
  listed_companies: {
    unit: 'organisations',
    isCompany: true,
    keepsClosed: true,
    declaredAs: 'companies',
    text: {
      fr: 'Entreprises de l’annuaire public, fermées ou non',
      en: 'Companies in the public directory, closed or not',
    },
  },
  listed: {
    unit: 'organisations',
    keepsClosed: true,
    declaredAs: 'organisations',
    text: {
      fr: 'Organisations de l’annuaire public, fermées ou non',
      en: 'Organisations in the public directory, closed or not',
    },
  },
};

export function countedDefinition(code: string): CountedDefinition | undefined {
  return Object.hasOwn(definitions, code) ? definitions[code] : undefined;
}

export const declaredText: Said = {
  fr: 'Total déclaré par le territoire, qui peut comprendre d’autres organisations que des entreprises',
  en: 'A total declared by the territory, which may include organisations other than companies',
};

export const uncountedText: Said = {
  fr: 'Cible d’un engagement, que l’annuaire ne mesure pas',
  en: 'A commitment’s target, which the directory does not measure',
};

export function withPlaces(text: Said, places: readonly string[]): Said {
  const names = places.map((code) => findTerritory(code)?.name ?? code).join(', ');
  return names === '' ? text : { fr: `${text.fr} (${names})`, en: `${text.en} (${names})` };
}

/** Who counts under a definition, within these places if there are any. */
export function inclusionTest(
  { isCompany }: CountedDefinition,
  places: readonly string[],
): Question['includes'] {
  const communes = places.flatMap((code) => findTerritory(code)?.communes ?? []);
  const within = new Set([
    ...communes,
    ...communes.map((code) => plainWords(findTerritory(code)?.name ?? code)),
  ]);
  const isWithin = (place: string | null): boolean =>
    place !== null && within.has(findTerritory(place)?.code ?? plainWords(place));
  return (one) =>
    one.isCompany === (isCompany ?? one.isCompany) && (places.length === 0 || isWithin(one.place));
}
