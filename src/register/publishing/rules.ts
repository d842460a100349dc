// Who may publish: see docs/reference/register-visibility.md#who-may-publish.
import { type FigureChoices, hidesGroup, staffCodes } from '../figure-data/choices.rules.ts';
import { type FactType, isAccounts, measures } from '../figure-data/fact.rules.ts';
import { raisedToDateCode } from '../figure-data/figures.rules.ts';
import type { Measure } from '../model/indicator.rules.ts';

export type Side = 'team' | 'company';

export function mayPublish(side: Side, hiddenBy: Side | null): boolean {
  return hiddenBy === null || hiddenBy === side;
}

/** What is made confidential or public together. */
export const figureGroups = ['accounts', 'headcount', 'funding', 'others'] as const;
export type FigureGroup = (typeof figureGroups)[number];

/** A company fact or the figure of an indicator. */
export interface StoredFigure {
  readonly id: string;
  /** The profile that stands for it after merges. */
  readonly actorId: string;
  /** The profile for which it was entered. */
  readonly profileId: string;
  /** Null for an indicator that is neither the headcount nor the turnover. */
  readonly type: FactType | null;
  /** Null for a company fact. */
  readonly measure: Measure | null;
  /** Of its indicator. */
  readonly code?: string | null;
  readonly year: string;
  readonly subject: string;
  /** Null while it is public. */
  readonly hiddenBy: Side | null;
  /** Neither withdrawn nor replaced. */
  readonly stands: boolean;
  /** The company asked to keep its group or its subject confidential. */
  readonly declared: boolean;
  readonly enteredAt: Date;
}

export function groupOf({
  type,
  measure,
  code,
}: Pick<StoredFigure, 'type' | 'measure' | 'code'>): FigureGroup {
  if (code === raisedToDateCode) return 'funding';
  if (measure === 'number' && staffCodes.test(code ?? '')) return 'headcount';
  if (type === null) return measure === 'money' ? 'accounts' : 'others';
  if (type === 'headcount') return 'headcount';
  if (isAccounts(type)) return 'accounts';
  return measures[type] === 'deal' ? 'funding' : 'others';
}

export interface SubjectParts {
  readonly type: FactType | null;
  readonly indicatorId?: string | null;
  readonly kind: string | null;
  readonly date: string;
  readonly cents: bigint | null;
  readonly country: string | null;
}

export type YearlyName = 'headcount' | 'turnover' | 'raised';

export function yearSubject(name: string, year: number | string): string {
  return `${name} ${year}`;
}

/**
 * What a figure is about, such as the turnover of 2025. A deal's includes its amount, so that it can be announced without one.
 * Subjects are stored: do not change their form.
 */
export function subjectOf({ type, indicatorId, kind, date, cents, country }: SubjectParts): string {
  const year = date.slice(0, 4);
  if (type === null) return yearSubject(indicatorId ?? '', year);
  if (kind === 'year_total') return yearSubject('raised', year);
  const detail = measures[type] === 'deal' ? cents : country;
  return yearSubject(type, year) + (detail === null ? '' : ` ${detail}`);
}

/** What a company keeps confidential, later figures included. */
export interface CompanyChoices {
  readonly groups: FigureChoices | undefined;
  readonly subjects: ReadonlySet<string>;
  /** The facts and figures that it hid. */
  readonly ids: ReadonlySet<string>;
}

type About = Pick<StoredFigure, 'type' | 'measure' | 'code' | 'subject'>;

export function isDeclared(figure: About, choices: CompanyChoices | undefined): boolean {
  if (choices === undefined) return false;
  const group = groupOf(figure);
  if (hidesGroup(choices.groups, group) || choices.subjects.has(figure.subject)) return true;
  // A year's local jobs would give away its headcount.
  return group === 'headcount' && choices.subjects.has(yearSubject('headcount', figure.subject.slice(-4)));
}

/** Who hides a new figure. `asked` is the side that entered it as confidential, and `replaces` the confidential figure that it corrects. */
export function hiderOfNew(
  figure: About & { readonly asked: Side | null; readonly replaces: string | null },
  choices: CompanyChoices | undefined,
): Side | null {
  if (figure.replaces !== null && choices?.ids.has(figure.replaces)) return 'company';
  return figure.asked ?? (isDeclared(figure, choices) ? 'company' : null);
}

/** The team comes first: the company must not read what it hid. */
export function hiderAmong(figures: readonly StoredFigure[]): Side | null {
  const sides = new Set(figures.map((one) => one.hiddenBy));
  if (sides.has('team')) return 'team';
  return sides.has('company') ? 'company' : null;
}

/**
 * Who hides the value that replaces one company's value for a year. Clearing a confidential value does not publish the next one, and
 * a year's total would give away its confidential rounds.
 */
export function hiderOfYear(figures: readonly StoredFigure[], name: YearlyName, year: number): Side | null {
  const own = figures.filter((one) => one.subject === yearSubject(name, year));
  const standing = own.filter((one) => one.stands);
  const lastFact = own.filter((one) => one.measure === null).slice(-1);
  const cleared = standing.length > 0 ? [] : own.filter((one) => one.measure !== null);
  const rounds = figures.filter(
    (one) => name === 'raised' && one.type === 'round' && one.stands && one.year === String(year),
  );
  return hiderAmong([...standing, ...rounds]) ?? hiderAmong([...lastFact, ...cleared]);
}

/** A withdrawn figure of an indicator can come back, so it is hidden with the others. */
export function canBeHidden(figure: StoredFigure): boolean {
  return figure.hiddenBy === null && (figure.stands || figure.measure !== null);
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

/** The public figures of one profile that a merge with `other` hides. */
export function hiddenByMerge(
  figures: readonly StoredFigure[],
  other: {
    readonly id: string;
    readonly figures: readonly StoredFigure[];
    readonly choices: CompanyChoices | undefined;
  },
): Hiding[] {
  const standing = other.figures.filter((one) => one.stands);
  const bySubject = Map.groupBy(standing, (one) => one.subject);
  return figures.filter(canBeHidden).flatMap((figure) => {
    const asked = hiderAmong(bySubject.get(figure.subject) ?? []);
    const side = hiderOfNew({ ...figure, asked, replaces: null }, other.choices);
    return side === null ? [] : [{ figure, side, profileId: other.id }];
  });
}
