import type { ImportFile } from '#kit/imports/spec.ts';
import { nextDay } from '../members/faults.rules.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { holdsOn } from '../model/holding.rules.ts';
import type { Renewal } from '../model/renewal.rules.ts';
import type { Decide, KnownPerson } from './doubts.rules.ts';
import { type Reader, readEntries } from './entries.rules.ts';
import { attachSubstitutes, type ListPlan, type PlannedMember } from './import.rules.ts';
import {
  communeOf,
  groupNamer,
  identify,
  mergeRepeats,
  plannedPerson,
  type Roster,
  ranksOf,
  seatsOf,
  titularOf,
} from './people.rules.ts';

export interface RenewalAsked {
  readonly day: string;
  readonly seats: number;
  /** The last renewal, if this one replaces it. Implied by a day that is not later than that one's. */
  readonly corrected: Renewal | null;
}

export interface RenewalPlan extends ListPlan {
  readonly asked: RenewalAsked;
  /** One more than the last renewal's, so that a preview is outdated by another renewal. */
  readonly number: number;
  /** The ids of those who had a seat and keep one. */
  readonly staying: readonly string[];
  /** The members and substitutes who lose their access. */
  readonly leaving: readonly KnownPerson[];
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
  file: ImportFile,
  roster: Roster,
  asked: RenewalAsked,
  decide: Decide,
): RenewalPlan {
  const { assembly, people } = roster;
  const { day, corrected } = asked;
  const reader: Reader = { context: assembly, decide, day, remarks: [] };
  const replaced = [...assembly.holdings, ...assembly.substitutes].filter(
    (one) => holdsOn(one, corrected?.startsOn ?? day) || (!corrected && one.endsOn === day),
  );
  const recent = new Set([...replaced, ...termsEnded(assembly, corrected)].map((one) => one.personId));
  const candidates = people.filter((one) => recent.has(one.personId));
  const entries = mergeRepeats(readEntries(file, reader, roster.erasedAddresses), reader);
  const found = identify(entries, { roster, candidates, holdsSeat: () => false, decide });
  const elected = found.filter((one) => one.standsFor === null);
  const ranks = ranksOf(elected, new Set(), decide);
  const groupOf = groupNamer(assembly, decide);
  const seats = [...seatsOf(elected, asked.seats, () => false, reader)];
  const members = seats.map(
    ([one, number]): PlannedMember => ({
      kind: 'member',
      ...plannedPerson(one),
      number,
      seating: { group: groupOf(one.group), startsOn: day },
      commune: communeOf(one, roster, decide),
      rank: ranks.get(one) ?? null,
      kept: [],
    }),
  );
  const titulars = seats.map(([one, seat]) => ({
    ...one,
    commune: one.commune || (one.known?.commune ?? ''),
    seat,
  }));
  const substitutes = attachSubstitutes(
    found.filter((one) => one.standsFor !== null),
    (row) => {
      const titular = titularOf(row, titulars);
      if (!roster.hasSubstitutes) return 'NO_SUBSTITUTES';
      if (titular === null) return 'SUBSTITUTE_OF_NOBODY';
      return {
        kind: 'substitute',
        ...plannedPerson(row),
        number: titular.seat,
        titular: titular.name,
        startsOn: day,
      };
    },
    reader,
  );
  const listed = new Set([...members, ...substitutes].map((one) => one.personId));
  const seated = new Set(replaced.filter((one) => 'groupId' in one).map((one) => one.personId));
  return {
    asked,
    number: (assembly.renewals.at(-1)?.number ?? 0) + 1,
    people: [...members, ...substitutes],
    remarks: reader.remarks,
    staying: members.flatMap(({ personId }) => (personId !== null && seated.has(personId) ? [personId] : [])),
    leaving: people.filter(
      ({ personId }) => !listed.has(personId) && replaced.some((one) => one.personId === personId),
    ),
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
