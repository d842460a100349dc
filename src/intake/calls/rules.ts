// A call of any kind, as lists and headings show it. See docs/reference/extending.md#a-kind-of-call.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { Area } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';

export const allCallsPath = '/appels';
export const callsFeedPath = '/appels.atom';
export const newCallPath = '/nouvel-appel';

/** `undated`: a past call whose closing day nobody knows. */
export type CallPhase = 'draft' | 'to_come' | 'open' | 'closed' | 'undated' | 'decided' | 'cancelled';

export const phaseNames: Readonly<Record<CallPhase, Said>> = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  to_come: { fr: 'À venir', en: 'Upcoming' },
  open: { fr: 'Ouvert', en: 'Open' },
  closed: { fr: 'Clos', en: 'Closed' },
  undated: { fr: 'Date limite non connue', en: 'Deadline not known' },
  decided: { fr: 'Lauréats publiés', en: 'Winners published' },
  cancelled: { fr: 'Annulé', en: 'Cancelled' },
};

export interface ListedCall {
  /** A UUID that no new version changes. */
  readonly id: string;
  /** With the prefix of its territory, or a whole address for a call on the office's site. */
  readonly path: string;
  readonly title: Said;
  readonly organiser: string | null;
  /** What the site that runs it calls its kind, for a call of another site. */
  readonly kindName?: Said;
  /** The territory on whose site it is. Null for a programme's call, which is on every site. */
  readonly territoryId: string | null;
  readonly phase: CallPhase;
  /** A past call that the example leaves open. */
  readonly isKeptOpen?: boolean;
  readonly opensOn: PartialDate | null;
  readonly closesOn: PartialDate | null;
  readonly closesAt?: string | null | undefined;
  /** Its public description, in Markdown. */
  readonly text: Said | null;
  /** Other words of its page that the search looks in. */
  readonly keywords?: Said;
  /** Null for a draft. */
  readonly publishedAt: Date | null;
  /** When what the public reads of it was last edited. */
  readonly updatedAt?: Date | undefined;
  readonly isRehearsal: boolean;
}

/** What anybody may know of one kind of call. */
export interface CallListing {
  /** The value of `?type=`. */
  readonly key: string;
  /** Absent for calls that another site runs. */
  readonly area?: Area;
  readonly name: Said;
  /** Those of the whole instance, without drafts. */
  published(ctx: Ctx): Promise<readonly ListedCall[]>;
}

export interface CallOfKind extends ListedCall {
  readonly kind: CallListing;
}

/** Its kind and its organiser. */
export function callOrigin({ kind, kindName, organiser }: CallOfKind, lang: Lang): string {
  return [kind.name[lang], kindName?.[lang], organiser].filter(Boolean).join(' · ');
}

export function isOnThisSite({ territory }: Pick<Ctx, 'territory'>, { territoryId }: ListedCall): boolean {
  return territoryId === null || territoryId === territory?.id;
}

const deadline = ({ closesOn, closesAt }: ListedCall): string =>
  `${closesOn ?? '9999'} ${closesAt ?? '24:00'}`;

function compareCalls(a: ListedCall, b: ListedCall): number {
  const rank = ({ phase }: ListedCall): number => ['draft', 'to_come', 'open'].indexOf(phase);
  if (rank(a) !== rank(b)) return rank(b) - rank(a);
  if (a.phase === 'open') return compareTexts(deadline(a), deadline(b));
  if (a.phase === 'to_come') return compareTexts(a.opensOn ?? '', b.opensOn ?? '');
  return compareTexts(b.closesOn ?? b.opensOn ?? '', a.closesOn ?? a.opensOn ?? '');
}

/** Open calls, the first to close first; then those to come, drafts, and past calls from the latest. */
export function sortCalls<Call extends ListedCall>(calls: readonly Call[]): Call[] {
  return calls.toSorted((a, b) => compareCalls(a, b) || compareTexts(a.title.fr, b.title.fr));
}

export type NextStep = 'read' | 'setUpJury' | 'followScoring' | 'decide';

/** What a manager does next with the applications that are not decided. `scoring` is null without a jury. */
export function nextStepOf(
  { phase, closesOn }: Pick<ListedCall, 'phase' | 'closesOn'>,
  scoring: 'running' | 'done' | null,
): NextStep {
  if (scoring === 'running') return 'followScoring';
  if (scoring === null) return phase === 'open' ? 'read' : 'setUpJury';
  return phase === 'open' && closesOn !== null ? 'read' : 'decide';
}

/** The tab on which each step is taken. */
export const stepTabs = {
  read: 'applications',
  setUpJury: 'jury',
  followScoring: 'jury',
  decide: 'decision',
} as const;

/** The address of each tab of a call. One that the reader may not open is left out. */
export interface CallTabPaths {
  readonly overview: string;
  readonly questionnaire?: string | undefined;
  readonly applications?: string | undefined;
  readonly jury?: string | undefined;
  readonly decision?: string | undefined;
}
