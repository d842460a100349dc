// What a list adds to an assembly. It seats new members and fills in what is missing; nobody leaves.
import { plainWords } from '#kit/base/text.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { heldFrom } from '../members/faults.rules.ts';
import type { AssemblyNow, HoldingNow } from '../model/assembly.rules.ts';
import type { Decide, KnownPerson } from './doubts.rules.ts';
import { type Entry, type Omission, type Reader, type Remark, readEntries } from './entries.rules.ts';
import {
  communeOf,
  groupNamer,
  type Identified,
  identify,
  mergeRepeats,
  type PlannedPerson,
  plannedPerson,
  type Roster,
  ranksOf,
  seatsOf,
  type Titular,
  titularOf,
} from './people.rules.ts';

export interface PlannedMember extends PlannedPerson {
  readonly kind: 'member';
  readonly number: number;
  /** Null for somebody who already has their seat. */
  readonly seating: { readonly group: string; readonly startsOn: string } | null;
  /** Null: left as it is. */
  readonly commune: string | null;
  /** 0 for the president, from 1 for vice-presidents. Null: left as it is. */
  readonly rank: number | null;
  /** What the file says otherwise, and does not change. */
  readonly kept: readonly ('seat' | 'group' | 'role')[];
}

export interface PlannedSubstitute extends PlannedPerson {
  readonly kind: 'substitute';
  readonly number: number;
  readonly titular: string;
  /** Null for somebody who already is this seat's substitute. */
  readonly startsOn: string | null;
}

export type Planned = PlannedMember | PlannedSubstitute;

export interface ListPlan {
  /** Everybody whom the file names and who has, or will have, a seat or a substitution. */
  readonly people: readonly Planned[];
  readonly remarks: readonly Remark[];
}

export function changesSomething(one: Planned): boolean {
  if (one.kind === 'substitute') return one.readdress || one.startsOn !== null;
  return one.readdress || one.seating !== null || one.commune !== null || one.rank !== null;
}

/** The groups to create, in the order of the file. */
export function newGroupsOf({ groups }: AssemblyNow, people: readonly Planned[]): string[] {
  const listed = people.flatMap((one) => (one.kind === 'member' && one.seating ? [one.seating.group] : []));
  return [...new Set(listed)].filter((name) => !groups.some((group) => group.name === name));
}

function holdingOf({ assembly, today }: Roster, known: KnownPerson | null): HoldingNow | undefined {
  return assembly.holdings.findLast(
    ({ personId, startsOn, endsOn }) =>
      personId === known?.personId && (endsOn === null || (endsOn > today && endsOn > startsOn)),
  );
}

function later(day: string, other: string): string {
  return day.localeCompare(other) > 0 ? day : other;
}

function lastEnd(terms: readonly { readonly endsOn: string | null }[]): string {
  return terms.reduce((last, { endsOn }) => later(last, endsOn ?? ''), '');
}

/** The new members with their first day. An older file does not bring back somebody who has left. */
function arrivals(members: readonly Identified[], roster: Roster, { decide, remarks }: Reader): Identified[] {
  return members.flatMap((row) => {
    const own = roster.assembly.holdings.filter((one) => one.personId === row.known?.personId);
    const leftOn = lastEnd(own.filter((one) => one.endsOn !== one.startsOn));
    const isBack =
      leftOn === '' ||
      (row.startsOn === null
        ? decide({ kind: 'return', row, leftOn }) === 'include'
        : row.startsOn >= leftOn);
    const startsOn = isBack ? (row.startsOn ?? decide({ kind: 'start', row }) ?? roster.today) : '';
    if (isBack) return [{ ...row, startsOn: later(startsOn, leftOn) }];
    remarks.push({ line: row.line, name: row.name, omission: 'HAS_LEFT' });
    return [];
  });
}

function planMembers(members: readonly Identified[], roster: Roster, reader: Reader): PlannedMember[] {
  const { assembly, today, typed } = roster;
  const { decide } = reader;
  const sitting = members.filter((one) => holdingOf(roster, one.known));
  const arriving = arrivals(
    members.filter((one) => !sitting.includes(one)),
    roster,
    reader,
  );
  const isHeld = (number: number, one: Entry): boolean =>
    heldFrom(assembly.holdings, number, one.startsOn ?? today);
  const seats = seatsOf(arriving, assembly.seats, isHeld, reader);
  const rankOf = (one: Identified): number | undefined => roster.ranks.get(one.known?.personId ?? '');
  const unranked = sitting.filter(
    (one) => rankOf(one) === undefined && (one.office === 0 || !typed.has('ranks')),
  );
  const ranks = ranksOf([...unranked, ...arriving], new Set(roster.ranks.values()), decide);
  const groupOf = groupNamer(assembly, decide);
  return [...sitting, ...seats.keys()].map((one) => {
    const held = holdingOf(roster, one.known);
    const group = assembly.groups.find(({ id }) => id === held?.groupId)?.name ?? '';
    const rank = ranks.get(one) ?? rankOf(one);
    const differences = {
      seat: held && one.number !== null && one.number !== held.number,
      group: held && one.group !== '' && plainWords(one.group) !== plainWords(group),
      role: one.office === 'next' ? !rank : one.office !== null && one.office !== rank,
    };
    return {
      kind: 'member',
      ...plannedPerson(one),
      number: held?.number ?? seats.get(one) ?? 0,
      seating: held ? null : { group: groupOf(one.group), startsOn: one.startsOn ?? today },
      commune: communeOf(one, roster, decide),
      rank: ranks.get(one) ?? null,
      kept: (['seat', 'group', 'role'] as const).filter((field) => differences[field]),
    };
  });
}

interface SeatedTitular extends Titular {
  readonly number: number;
  readonly startsOn: string;
}

/** The members of the file, then those whom it does not list. */
function titularsOf(members: readonly PlannedMember[], roster: Roster): SeatedTitular[] {
  const since = (known: KnownPerson | null): string => {
    const startsOn = holdingOf(roster, known)?.startsOn ?? '';
    return later(startsOn, roster.today);
  };
  const listed = members.map(({ line, name, number, personId, commune, seating }) => {
    const known = roster.people.find((one) => one.personId === personId) ?? null;
    return {
      line,
      name,
      number,
      commune: commune ?? known?.commune ?? '',
      startsOn: seating?.startsOn ?? since(known),
    };
  });
  const others = roster.people.flatMap((known) => {
    const number = holdingOf(roster, known)?.number;
    if (number === undefined || members.some((one) => one.personId === known.personId)) return [];
    return [
      { line: null, name: known.name ?? '', commune: known.commune ?? '', number, startsOn: since(known) },
    ];
  });
  return [...listed, ...others];
}

function planSubstitute(
  row: Identified,
  titular: SeatedTitular | null,
  roster: Roster,
): PlannedSubstitute | Omission {
  if (!roster.hasSubstitutes) return 'NO_SUBSTITUTES';
  if (holdingOf(roster, row.known)) return 'SUBSTITUTE_SITS';
  if (titular === null) return 'SUBSTITUTE_OF_NOBODY';
  const { number } = titular;
  const planned = { kind: 'substitute', ...plannedPerson(row), number, titular: titular.name } as const;
  const { substitutes, holdings } = roster.assembly;
  const own = substitutes.filter((one) => one.personId === row.known?.personId);
  const ofSeat = substitutes.filter((one) => one.number === number);
  const isCurrent = ({ endsOn }: { readonly endsOn: string | null }): boolean =>
    endsOn === null || endsOn > roster.today;
  if (own.some((one) => one.number === number && isCurrent(one))) return { ...planned, startsOn: null };
  if ([...own, ...ofSeat].some((one) => one.endsOn === null)) return 'SUBSTITUTE_RECORDED';
  const renewedOn = roster.assembly.renewals.at(-1)?.startsOn ?? '';
  if (own.some((one) => one.number === number && (one.endsOn ?? '') > renewedOn)) return 'HAS_LEFT';
  const free = lastEnd([
    ...own,
    ...ofSeat,
    ...holdings.filter((one) => one.personId === row.known?.personId),
  ]);
  return { ...planned, startsOn: later(free, titular.startsOn) };
}

/** Keeps the substitutes that `plan` attaches, one a seat, and names the others. */
export function attachSubstitutes(
  rows: readonly Identified[],
  plan: (row: Identified) => PlannedSubstitute | Omission,
  { remarks }: Reader,
): PlannedSubstitute[] {
  const attached: PlannedSubstitute[] = [];
  for (const row of rows) {
    const planned = plan(row);
    const { line, name } = row;
    if (typeof planned === 'string') remarks.push({ line, name, omission: planned });
    else if (attached.some((one) => one.number === planned.number))
      remarks.push({ line, name, omission: 'SUBSTITUTE_TWICE' });
    else attached.push(planned);
  }
  return attached;
}

export function planImport(file: ImportFile, roster: Roster, decide: Decide): ListPlan {
  const { assembly } = roster;
  const reader: Reader = { context: assembly, decide, day: roster.today, remarks: [] };
  const terms = [...assembly.holdings, ...assembly.substitutes];
  const holdsSeat = ({ personId }: KnownPerson, { number }: Entry): boolean =>
    terms.some((one) => one.personId === personId && one.number === number && one.endsOn === null);
  const entries = mergeRepeats(readEntries(file, reader, roster.erasedAddresses), reader);
  const found = identify(entries, { roster, candidates: roster.people, holdsSeat, decide });
  const members = planMembers(
    found.filter((one) => one.standsFor === null),
    roster,
    reader,
  );
  const titulars = titularsOf(members, roster);
  const substitutes = attachSubstitutes(
    found.filter((one) => one.standsFor !== null),
    (row) => planSubstitute(row, titularOf(row, titulars), roster),
    reader,
  );
  return { people: [...members, ...substitutes], remarks: reader.remarks };
}
