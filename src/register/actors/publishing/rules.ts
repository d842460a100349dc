// Whether a company's figure is hidden, and by whom: see docs/reference/register-visibility.md#who-may-publish.
import { type FactContent, type FactType, isAccounts, measures } from '../figures/data/fact.rules.ts';
import type { Measure, Topic } from '../model/indicator.rules.ts';

export type Side = 'team' | 'company';

export function mayPublish(side: Side, hiddenBy: Side | null): boolean {
  return hiddenBy === null || hiddenBy === side;
}

/** What is made confidential or public together. */
export const figureGroups = ['accounts', 'headcount', 'funding', 'others'] as const;
export type FigureGroup = (typeof figureGroups)[number];

/** What the rule needs to know of a company fact or of the figure of an indicator. */
export interface About {
  readonly group: FigureGroup;
  /** A measure and a year, such as `turnover 2025`. Subjects are stored: do not change their form. */
  readonly subject: string;
  /** A deal with an amount, unless it is marked as separate. */
  readonly mayRepeatDeal?: boolean;
}

export interface StoredFigure extends About {
  readonly id: string;
  /** The profile that stands for it after merges. */
  readonly actorId: string;
  /** The profile for which it was entered. */
  readonly profileId: string;
  /** Null for an indicator that is neither the headcount nor the turnover. */
  readonly type: FactType | null;
  /** Of its indicator. Null for a company fact. */
  readonly code: string | null;
  readonly year: string;
  /** Its number of staff or of cents, with that unit. Null for any other value, and for a deal. */
  readonly amount: string | null;
  /** Null while it is public. */
  readonly hiddenBy: Side | null;
  /** Neither withdrawn nor replaced. */
  readonly stands: boolean;
  /** The company asked to keep its group or its subject confidential. */
  readonly declared: boolean;
  readonly enteredAt: Date;
}

export type YearlyName = 'headcount' | 'turnover' | 'raised';

export function yearSubject(name: string, year: number | string): string {
  return `${name} ${year}`;
}

export function groupOf(type: FactType): FigureGroup {
  if (type === 'headcount') return type;
  if (isAccounts(type)) return 'accounts';
  return measures[type] === 'deal' ? 'funding' : 'others';
}

export type FactParts = Pick<FactContent, 'type' | 'kind' | 'date' | 'cents' | 'country' | 'separate'>;

/** A deal's subject includes its amount, so that it can be announced without one. */
export function aboutFact({ type, kind, date, cents, country, separate }: FactParts): About {
  const isDeal = measures[type] === 'deal';
  const detail = isDeal ? cents : country;
  const year = date.slice(0, 4);
  const subject = yearSubject(type, year) + (detail === null ? '' : ` ${detail}`);
  return {
    group: groupOf(type),
    subject: kind === 'year_total' ? yearSubject('raised', year) : subject,
    mayRepeatDeal: isDeal && cents !== null && !separate,
  };
}

export interface IndicatorParts {
  readonly id: string;
  readonly topic: Topic;
  readonly measure: Measure;
}

/** Any count of a company's staff, such as its local jobs, gives away its headcount. */
export function aboutFigure({ id, topic, measure }: IndicatorParts, year: number | string): About {
  if (topic === 'headcount' || topic === 'staff')
    return { group: 'headcount', subject: yearSubject('headcount', year) };
  const subject = yearSubject(topic === 'turnover' ? topic : id, year);
  if (topic === 'funding') return { group: topic, subject };
  return { group: measure === 'money' ? 'accounts' : 'others', subject };
}

/** The groups, subjects and ids that each side keeps confidential, and the groups that the company chose to publish. */
export type Choices = Readonly<Record<Side | 'published', ReadonlySet<string>>>;

/** A subject without a deal's amount. A year's total belongs with that year's rounds. */
export function measureAndYear(subject: string): string {
  return subject
    .replace(/^raised/, 'round')
    .split(' ', 2)
    .join(' ');
}

/**
 * Whether this side keeps such a figure confidential. A list may give a hidden deal again with another date and amount, so the team's
 * choice holds for the year's other amounts. A company can only publish a whole group, so its choice holds for the year's total alone.
 */
export function keeps(side: Side, figure: About, choices: Choices | undefined): boolean {
  const kept = choices?.[side] ?? new Set();
  if (kept.has(figure.group) || kept.has(figure.subject)) return true;
  const followsYear = side === 'team' ? figure.mayRepeatDeal : figure.subject.startsWith('raised');
  return !!followsYear && [...kept].some((one) => measureAndYear(one) === measureAndYear(figure.subject));
}

/** The correction of a deal whose amount was public is that same deal, and not one of the year's hidden ones. */
export function asCorrectionOf(figure: About, replaced: About | undefined): About {
  const hadAmount = replaced !== undefined && replaced.subject.split(' ').length > 2;
  return hadAmount ? { ...figure, mayRepeatDeal: false } : figure;
}

function repeats(figure: Partial<StoredFigure>, other: StoredFigure): boolean {
  return (
    Boolean(figure.code && figure.amount) && figure.amount === other.amount && figure.year === other.year
  );
}

/**
 * Who hides a figure, given the choices made for its company and that company's other figures. The team comes first: the company must
 * not read what it hid.
 */
export function hiderOf(
  figure: About & Partial<StoredFigure>,
  choices: Choices | undefined,
  others: readonly StoredFigure[] = [],
): Side | null {
  const hides = (side: Side): boolean =>
    keeps(side, figure, choices) ||
    others.some((one) => one.stands && one.hiddenBy === side && repeats(figure, one));
  return (['team', 'company'] as const).find(hides) ?? null;
}

/** What the author of a new value asked: that a side hides it, that it is public although the team hid its year, or nothing. */
export type Asked = Side | 'public' | null | undefined;

interface Origin {
  readonly asked: Asked;
  readonly replaced?: StoredFigure | undefined;
  /** The company gave this very value, so it may read it even if the team hides it too. */
  readonly isFromCompany?: boolean;
}

/** A correction follows the value that it replaces. Only the team can publish what the team hid. */
export function hiderOfNew(
  figure: About,
  { asked, replaced, isFromCompany }: Origin,
  choices: Choices | undefined,
  others: readonly StoredFigure[],
): Side | null {
  if (replaced?.hiddenBy === 'company') return 'company';
  if (isFromCompany && keeps('company', figure, choices)) return 'company';
  if (asked === 'public') return keeps('company', figure, choices) ? 'company' : null;
  return asked ?? replaced?.hiddenBy ?? hiderOf(asCorrectionOf(figure, replaced), choices, others);
}

/**
 * Whether an indicator's figure gives away a value that is added as confidential: it repeats it, counts the same staff under another
 * name, or would come back in its place. Other values that were public stay so.
 */
export function givesAway(figure: StoredFigure, hidden: StoredFigure): boolean {
  if (figure.code === null || figure.hiddenBy !== null) return false;
  const isOtherCount = figure.type === null && figure.code !== hidden.code;
  return repeats(figure, hidden) || (figure.subject === hidden.subject && (isOtherCount || !figure.stands));
}

/** A withdrawn figure of an indicator can come back, so it is hidden with the others. */
export function canBeHidden(figure: StoredFigure): boolean {
  return figure.hiddenBy === null && (figure.stands || figure.code !== null);
}

export function canBePublished(figure: StoredFigure, side: Side): boolean {
  if (!figure.stands || figure.hiddenBy === null) return false;
  return mayPublish(side, figure.hiddenBy) && mayPublish(side, figure.declared ? 'company' : null);
}

export interface Hiding {
  readonly figure: StoredFigure;
  readonly side: Side;
  /** The profile whose company hides it, if it is not the figure's own. */
  readonly profileId?: string;
}
