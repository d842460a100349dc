import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { findTerritory, isCompanyKind, perimeterOf, standingOf, territoryWords } from '#register/public.ts';
import type { Measure } from '../model/summary.rules.ts';
import type { Question } from './comparison.rules.ts';

export interface CountedDefinition extends Pick<Question, 'unit'> {
  readonly text: Said;
  /** It counts by the territory's rule. The others count the whole directory, as stored targets do. */
  readonly isLocal?: true;
  /** Absent where every organisation counts. */
  readonly isCompany?: boolean;
  /** As a dossier counts. */
  readonly keepsClosed?: true;
  /** The column of a spreadsheet that stands in for it. */
  readonly declaredAs?: Measure;
}

function withoutFullStop({ fr, en }: Said): Said {
  return { fr: fr.replace(/\.$/, ''), en: en.replace(/\.$/, '') };
}

const definitions: Readonly<Record<string, CountedDefinition>> = {
  territory_jobs: {
    unit: 'jobs',
    isLocal: true,
    isCompany: true,
    declaredAs: 'jobs',
    text: withoutFullStop(territoryWords.jobsDefinition),
  },
  territory_companies: {
    unit: 'organisations',
    isLocal: true,
    isCompany: true,
    declaredAs: 'companies',
    text: withoutFullStop(territoryWords.companiesDefinition),
  },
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

const uncountedText: Said = {
  fr: 'Cible d’un engagement, que l’annuaire ne mesure pas',
  en: 'A commitment’s target, which the directory does not measure',
};

export function definitionText(definition: CountedDefinition | undefined, hasPerimeter: boolean): Said {
  const text = definition?.text ?? uncountedText;
  if (hasPerimeter || !definition?.isLocal) return text;
  return {
    fr: `${text.fr}. Sans périmètre publié, le décompte se fait dans l’annuaire`,
    en: `${text.en}. With no published perimeter, the count covers the directory`,
  };
}

export function withPlaces(text: Said, places: readonly string[]): Said {
  const names = places.map((code) => findTerritory(code)?.name ?? code).join(', ');
  return names === '' ? text : { fr: `${text.fr} (${names})`, en: `${text.en} (${names})` };
}

/** How an organisation counts under a definition. `places`, if there are any, replace the territory's perimeter. */
export function standingUnder(
  { isCompany, isLocal }: CountedDefinition,
  places: readonly string[],
  own: readonly string[],
): Question['standingOf'] {
  const perimeter = perimeterOf(isLocal && places.length === 0 ? own : places);
  if (isLocal) return (one) => standingOf(one, perimeter);
  // The oldest sites send a town's name in place of its code.
  const names = new Set([...perimeter.communes].map((code) => plainWords(findTerritory(code)?.name ?? code)));
  const isWithin = (place: string): boolean =>
    perimeter.communes.has(findTerritory(place)?.code ?? '') || names.has(plainWords(place));
  return ({ kind }, place) => {
    if (isCompany !== undefined && isCompany !== isCompanyKind(kind)) return 'excluded';
    return places.length === 0 || (place !== null && isWithin(place)) ? 'whole' : 'outside';
  };
}
