import type { Said } from '#kit/base/i18n.ts';
import type { CallCriterion, Declared, Measure } from './call-content.rules.ts';

/** Who holds a seat, as far as the rules of a call look at it (F2.5–F2.9). */
export const holders = {
  startup: { fr: 'Entrepreneur de start-up', en: 'Startup entrepreneur' },
  company: { fr: 'Autre entreprise', en: 'Other company' },
  public: { fr: 'Collectivité ou partenaire public', en: 'Public body or partner' },
  academic: { fr: 'Recherche ou enseignement', en: 'Research or education' },
  qualified: { fr: 'Personne qualifiée', en: 'Independent expert' },
} as const satisfies Record<string, Said>;
export type Holder = keyof typeof holders;
export const holderKeys = Object.keys(holders) as Holder[];

/** Seats of one college held in one capacity. `name` is that of a person already public, for a single seat; null otherwise. */
export interface SeatGroup {
  readonly college: string;
  readonly capacity: string;
  readonly holder: Holder;
  readonly seats: number;
  readonly name: string | null;
  /** Laureates of the Pass French Tech among them; null: not known. */
  readonly laureates: number | null;
  readonly presides: boolean;
  /** Members by right, whom nobody elects; null: not known. */
  readonly byRight: boolean | null;
}

/** The steering body of a candidature, and the means that a rule may ask for beside it; a mean that is absent is not known. */
export interface GovernanceContent {
  readonly seats: readonly SeatGroup[];
  readonly means: Declared;
}

export const noGovernance: GovernanceContent = { seats: [], means: {} };

/** Whether the team entered a seat or a figure. */
export function isDeclared({ seats, means }: GovernanceContent): boolean {
  return seats.length > 0 || Object.keys(means).length > 0;
}

/** What the composition itself answers: nobody types these. */
export const composed: readonly Measure[] = [
  'entrepreneurShare',
  'boardMembers',
  'boardEntrepreneurs',
  'passLaureates',
  'presidentIsEntrepreneur',
  'publicPartnersByRight',
];

/**
 * The composition as a declaration that the rules of a call judge. What nobody said of a group is not known, and never counts as none:
 * laureates are those that some group tells, partners by right are none only when each public group says so.
 */
export function declaredBy({ seats, means }: GovernanceContent): Declared {
  const members = count(seats, () => true);
  if (members === 0) return means;
  const entrepreneurs = count(seats, (one) => one.holder === 'startup');
  const president = seats.find((one) => one.presides);
  const told = seats.flatMap((one) => (one.laureates === null ? [] : [one.laureates]));
  const rights = seats.filter((one) => one.holder === 'public').map((one) => one.byRight);
  const right = rights.includes(true) ? 1 : rights.includes(null) ? null : 0;
  return {
    ...means,
    boardMembers: members,
    boardEntrepreneurs: entrepreneurs,
    // Rounded down to a tenth: 74.96 % is not 75 %.
    entrepreneurShare: Math.floor((entrepreneurs * 1_000) / members) / 10,
    ...(told.length > 0 && { passLaureates: told.reduce((sum, one) => sum + one, 0) }),
    ...(right !== null && { publicPartnersByRight: right }),
    ...(president && { presidentIsEntrepreneur: president.holder === 'startup' ? 1 : 0 }),
  };
}

/** The seats of each college, in the order they were written: 5 + 10 + 14 + 13. */
export function colleges(
  seats: readonly SeatGroup[],
): { readonly college: string; readonly seats: number }[] {
  return [...Map.groupBy(seats, (one) => one.college)].map(([college, own]) => ({
    college,
    seats: count(own, () => true),
  }));
}

function count(seats: readonly SeatGroup[], isCounted: (one: SeatGroup) => boolean): number {
  return seats.filter(isCounted).reduce((sum, one) => sum + one.seats, 0);
}

/** What experts read of a steering body. */
export function withoutNames({ seats, means }: GovernanceContent): GovernanceContent {
  return { seats: seats.map((one) => ({ ...one, name: null })), means };
}

/** The first criterion that speaks of the steering body in its name, or else in what it assesses or asks. */
export function governanceCriterion(criteria: readonly CallCriterion[]): CallCriterion | undefined {
  const speaks = ({ fr, en }: Said): boolean => /gou?vernance|pilotage|steering/i.test(`${fr} ${en}`);
  return (
    criteria.find((one) => speaks(one.name)) ??
    criteria.find((one) => speaks(one.looksAt) || one.questions.some(({ ask }) => speaks(ask)))
  );
}
