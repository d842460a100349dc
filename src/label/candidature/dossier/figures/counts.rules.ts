// The counts that a dossier can take from its territory's directory, and how a floor is recognised.
import type { Lang } from '#kit/base/i18n.ts';
import type { NamedTerritory } from '#register/public.ts';
import { type Count, countDefinitions } from '../../../model/definitions.rules.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';

/** Audits follow only a `Count`. */
export type CountKind = Count | 'startups' | 'research';

/** The code that a figure of each kind keeps. */
export const kindDefinitions: Readonly<Record<CountKind, string>> = {
  companies: countDefinitions.companies,
  startups: 'territory_startups',
  jobs: countDefinitions.jobs,
  research: 'territory_research_companies',
  actors: countDefinitions.actors,
};

export const countKinds = Object.keys(kindDefinitions) as CountKind[];

/** The indicators of evidence for which the register counts something of the same unit. */
export const countedAs: ReadonlyMap<string, Count> = new Map([
  ['acteurs', 'actors'],
  ['entreprises', 'companies'],
  ['emplois', 'jobs'],
  ['entreprises-numeriques', 'companies'],
  ['emplois-numeriques', 'jobs'],
]);

const typedNames: readonly (readonly [RegExp, CountKind])[] = [
  [/^(start-?ups?|entreprises|societes|spin-?offs?)-issue?s-de-la-recherche(-publique)?$/, 'research'],
  [/^start-?ups?$/, 'startups'],
  [/^(entreprises|companies)$/, 'companies'],
  [/^(emplois|jobs)$/, 'jobs'],
];

/** The count that is proposed first for an indicator, by its slug. The team can take any other. */
export function proposedCount(evidence: string): CountKind | null {
  const name = evidence.replace(/^(nombre-de?|number-of)-/, '');
  return countedAs.get(evidence) ?? typedNames.find(([pattern]) => pattern.test(name))?.[1] ?? null;
}

/** What the first page counts for an indicator, which the dossier prints while the team gives no figure. */
export function countInBrief(
  overview: readonly AnswerBlock[],
  evidence: string,
  lang: Lang,
): string | undefined {
  const items = overview.flatMap((block) => block[lang].items);
  return items.find((item) => item.counts === proposedCount(evidence))?.text;
}

/** Null for a figure that was typed. */
export function kindOf({ definition }: { readonly definition?: string | undefined }): CountKind | null {
  return countKinds.find((kind) => kindDefinitions[kind] === definition) ?? null;
}

/** A count that lacks some companies, or adds brackets, is a minimum that the true figure may equal. A source's « plus de » is not. */
export function isCountedMinimum(figure: {
  readonly definition?: string | undefined;
  readonly precision: string;
}): boolean {
  return Boolean(figure.definition) && figure.precision === 'more_than';
}

export type RegisterCount = {
  readonly value: number;
  readonly precision: 'exact' | 'more_than';
  /** The candidature's places, or else the territory's perimeter. Empty without either. */
  readonly territories: readonly NamedTerritory[];
  /** The list of those who are counted. */
  readonly path: string;
} & (
  | { readonly counted: Exclude<CountKind, 'jobs'> }
  | {
      readonly counted: 'jobs';
      readonly year: number;
      readonly known: number;
      readonly all: number;
      readonly largeWithoutJobs: number;
    }
);
