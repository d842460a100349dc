// What a company is asked about its links, and which proposals its answers make.
import { isSameOrganisation } from '#register/actors/actors/identity.rules.ts';
import type { Kind, RelationType } from '#register/actors/core/vocabulary.rules.ts';

export const ownLinksTab = '/page/liens';

/** The link that each question proposes, and the kind of an organisation that is not listed yet. */
export const linkQuestions = {
  origins: { type: 'spun_off_from', kind: 'academic' },
  laboratories: { type: 'partner_of', kind: 'academic' },
  incubators: { type: 'incubated_by', kind: 'accelerator' },
  partners: { type: 'partner_of', kind: 'sme' },
} as const satisfies Record<string, { type: RelationType; kind: Kind }>;
export type LinkQuestion = keyof typeof linkQuestions;

export function questionOf({
  type,
  kind,
}: {
  readonly type: RelationType;
  readonly kind: Kind;
}): LinkQuestion | null {
  if (type === 'partner_of') return kind === 'academic' ? 'laboratories' : 'partners';
  if (type === 'incubated_by' || type === 'accelerated_by') return 'incubators';
  return type === 'spun_off_from' ? 'origins' : null;
}

export interface ProposedLink {
  readonly question: LinkQuestion;
  readonly name: string;
  /** The other end of a link to remove; null for one to add. */
  readonly unlinks: string | null;
}

export interface LinkProposal extends ProposedLink {
  readonly id: string;
  readonly actorId: string;
  readonly slug: string;
  readonly company: string;
  readonly isTeamOnly: boolean;
  readonly sentFrom: 'page' | 'survey';
  readonly state: 'waiting' | 'accepted' | 'refused' | 'cancelled';
  readonly at: Date;
}

export interface CompanyLinks {
  /** Its links to public organisations, each as the proposal that would remove it. */
  readonly held: readonly ProposedLink[];
  readonly waiting: readonly LinkProposal[];
  readonly refused: readonly LinkProposal[];
}

/** A question that a post leaves out is absent, and changes nothing. */
export type LinkAnswers = Partial<Record<LinkQuestion, readonly string[]>>;

/** The names as they will be if the team accepts what waits. */
export function shownNames({ held, waiting }: CompanyLinks, question: LinkQuestion): string[] {
  const own = waiting.filter((one) => one.question === question);
  const kept = held.filter(
    (one) => one.question === question && !own.some(({ unlinks }) => unlinks === one.unlinks),
  );
  return [...new Set([...kept, ...own.filter(({ unlinks }) => unlinks === null)].map(({ name }) => name))];
}

/** What must wait for the team so that a question's links become these names. */
export function wantedProposals(
  { held }: CompanyLinks,
  question: LinkQuestion,
  names: readonly string[],
): ProposedLink[] {
  const own = held.filter((one) => one.question === question);
  const isAmong = (name: string, others: readonly string[]): boolean =>
    others.some((one) => isSameOrganisation(one, name));
  const added = names.filter(
    (name, at) => !isAmong(name, [...own.map((one) => one.name), ...names.slice(0, at)]),
  );
  return [
    ...own.filter(({ name }) => !isAmong(name, names)),
    ...added.map((name) => ({ question, name, unlinks: null })),
  ];
}
