import { plainWords } from '#kit/base/text.ts';
import { nextDay } from '../members/faults.rules.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { holdsOn } from '../model/holding.rules.ts';
import type { Renewal } from '../model/renewal.rules.ts';
import {
  type JudgedImport,
  type JudgedRow,
  judgeMembers,
  type KnownMember,
  type TableRow,
} from './import.rules.ts';
import { ranksOf } from './renewal-roles.rules.ts';

export interface RenewalAsked {
  readonly day: string;
  readonly seats: number;
  /** It replaces the last renewal. Implied by a day that is not later than that one's. */
  readonly corrects: boolean;
}

export interface ElectedRow extends JudgedRow {
  /** 0 for the president, from 1 for vice-presidents. */
  readonly rank: number | null;
  /** Their account, when they have sat here. */
  readonly known: KnownMember | null;
  readonly stays: boolean;
}

export interface RenewalPlan extends JudgedImport {
  readonly asked: RenewalAsked;
  readonly corrected: Renewal | null;
  readonly rows: readonly ElectedRow[];
  readonly leaving: readonly KnownMember[];
}

/** The first day that changes no sitting and no recorded arrival or departure, those of `ignored` aside. */
export function earliestDay(
  assembly: AssemblyNow,
  lastSitting: string | null,
  ignored: Renewal | null,
): string {
  const terms = [...assembly.holdings, ...assembly.substitutes];
  const changes = terms.flatMap(({ startsOn, endsOn, endedBy }) => [
    startsOn === ignored?.startsOn ? null : startsOn,
    endsOn === ignored?.startsOn && endedBy === 'term_ended' ? null : endsOn,
  ]);
  const used = [lastSitting, ...terms.map((one) => one.seenOn)].map((day) => day && nextDay(day));
  // A renewal is corrected or followed, never overlapped.
  const renewed = assembly.renewals.filter((one) => one !== ignored).map((one) => nextDay(one.startsOn));
  return [...changes, ...used, ...renewed].reduce<string>(
    (last, day) => (day && day > last ? day : last),
    '1900-01-01',
  );
}

/** The last renewal, while no sitting and no later change of member relies on it. */
export function correctable(assembly: AssemblyNow, lastSitting: string | null): Renewal | null {
  const last = assembly.renewals.at(-1);
  return last && earliestDay(assembly, lastSitting, last) <= last.startsOn ? last : null;
}

/** Compares a file with those whom it replaces: the members of the day before, or those of the corrected renewal. */
export function planRenewal(
  assembly: AssemblyNow,
  people: readonly KnownMember[],
  table: readonly TableRow[],
  asked: RenewalAsked,
  corrected: Renewal | null,
): RenewalPlan {
  const dated = table.map((row) => ({ ...row, cells: { ...row.cells, starts: asked.day } }));
  const judged = judgeMembers({ ...assembly, seats: asked.seats, holdings: [] }, [], dated);
  const replaced = assembly.holdings.filter(
    (one) => holdsOn(one, corrected?.startsOn ?? asked.day) || (!corrected && one.endsOn === asked.day),
  );
  const sitting = people.filter((one) => replaced.some((held) => held.personId === one.personId));
  const recent = new Set([...replaced, ...termsEnded(assembly, corrected)].map((one) => one.personId));
  const emails = new Set(table.map((row) => row.cells.email.toLowerCase()));
  const unlisted = people.filter((one) => one.email === null || !emails.has(one.email));
  const ranks = ranksOf(
    table.map((row) => row.role ?? ''),
    assembly.profile,
  );
  const rows = judged.rows.map((row, index): ElectedRow => {
    const email = row.cells.email.toLowerCase();
    const name = plainWords(row.cells.name);
    const [match, namesake] = email
      ? people.filter((one) => one.email === email)
      : unlisted.filter((one) => recent.has(one.personId) && plainWords(one.name ?? '') === name);
    const known = match && !namesake ? match : null;
    const rank = ranks[index] ?? null;
    const twin = judged.rows.find((_, other) => other !== index && rank !== null && ranks[other] === rank);
    return {
      ...row,
      faults: twin ? [...row.faults, { code: 'ROLE_TWICE', column: null, otherLine: twin.line }] : row.faults,
      rank,
      known,
      stays: known !== null && sitting.includes(known),
    };
  });
  return {
    ...judged,
    asked,
    corrected,
    rows,
    faulty: rows.filter((row) => row.faults.length > 0),
    leaving: sitting.filter((one) => !rows.some((row) => row.known === one)),
  };
}

/** The holdings and substitutions that this renewal ended. */
export function termsEnded(
  assembly: AssemblyNow,
  renewal: Renewal | null,
): { readonly id: string; readonly personId: string }[] {
  return [...assembly.holdings, ...assembly.substitutes].filter(
    (one) => one.endsOn === renewal?.startsOn && one.endedBy === 'term_ended',
  );
}
