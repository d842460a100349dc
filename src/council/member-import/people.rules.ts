// Who the entries of a list are: one person on several rows, somebody who has an account, whose substitute, of what rank.
import { memoize } from '#kit/base/memoize.ts';
import { plainWords } from '#kit/base/text.ts';
import { errorsAllowed, letterDistance } from '#sirene/public.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { Decide, KnownPerson } from './doubts.rules.ts';
import type { Entry, Office, Reader } from './entries.rules.ts';
import { type Described, isSameName, isVariantName, mayBeSamePerson } from './names.rules.ts';

export interface Identified extends Entry {
  readonly known: KnownPerson | null;
  /** The file's address replaces the account's. */
  readonly readdress: boolean;
}

/** An assembly, and what is recorded of its people. */
export interface Roster {
  readonly assembly: AssemblyNow;
  readonly today: string;
  readonly hasSubstitutes: boolean;
  readonly people: readonly KnownPerson[];
  /** The addresses of the file that an account has, here or elsewhere. */
  readonly takenAddresses: ReadonlySet<string>;
  /** Those whose owner had their data erased, and has had no account since. */
  readonly erasedAddresses?: ReadonlySet<string>;
  /** By person: 0 for the president, from 1 for vice-presidents. */
  readonly ranks: ReadonlyMap<string, number>;
  /** What the secretariat set by hand, and no file fills in again: `ranks`, `<person> commune`, `<person> email`. */
  readonly typed: ReadonlySet<string>;
}

function differ(one: string, other: string): boolean {
  return one !== '' && other !== '' && plainWords(one) !== plainWords(other);
}

function isRepeat(first: Entry, row: Entry, { decide }: Reader): boolean {
  if (first.email !== '' && first.email === row.email) return isVariantName(first, row);
  if (!isSameName(first, row)) return false;
  if (first.mark !== '' && row.mark !== '') return first.mark === row.mark;
  if (differ(first.email, row.email) || differ(first.commune, row.commune)) return false;
  const isSubstitute = row.standsFor !== null;
  if (!isSubstitute && first.number !== null && row.number !== null && first.number !== row.number)
    return false;
  return first.standsFor !== null || decide({ kind: 'repeat', row, first }) === 'same';
}

function highestOffice(one: Office, other: Office): Office {
  const ranks = [one, other].filter((office) => typeof office === 'number');
  return ranks.length > 0 ? Math.min(...ranks) : (one ?? other);
}

/** One entry for each person. Somebody who holds two offices has two rows in the Répertoire. */
export function mergeRepeats(entries: readonly Entry[], reader: Reader): Entry[] {
  const merged: Entry[] = [];
  // Members, then the substitutes of whom the file says most.
  const turn = ({ standsFor }: Entry): number => (standsFor === null ? 0 : 1 + Number(standsFor === ''));
  for (const row of entries.toSorted((a, b) => turn(a) - turn(b))) {
    const { line, name } = row;
    const at = merged.findIndex((first) => isRepeat(first, row, reader));
    const first = merged[at];
    const sharesAddress = row.email !== '' && merged.some((one) => one.email === row.email);
    if (first === undefined && sharesAddress) reader.remarks.push({ line, name, fault: 'ADDRESS_TWICE' });
    else if (first === undefined) merged.push(row);
    else if (row.standsFor !== null) {
      const omission = first.standsFor === null ? 'SUBSTITUTE_SITS' : 'SUBSTITUTE_TWICE';
      reader.remarks.push({ line, name, omission });
    } else {
      reader.remarks.push({ line, name, mergedWith: first.line });
      merged[at] = {
        ...first,
        email: first.email || row.email,
        commune: first.commune || row.commune,
        group: first.group || row.group,
        number: first.number ?? row.number,
        startsOn: first.startsOn ?? row.startsOn,
        office: highestOffice(first.office, row.office),
      };
    }
  }
  return merged;
}

interface Search {
  readonly roster: Roster;
  /** Those who may be found by their name; the others only by their address. */
  readonly candidates: readonly KnownPerson[];
  /** Whether this person is recorded in the entry's seat, which tells namesakes apart. */
  holdsSeat(person: KnownPerson, entry: Entry): boolean;
  readonly decide: Decide;
}

const described = memoize(({ name, email, commune }: KnownPerson): Described => {
  return { name: name ?? '', email: email ?? '', commune: commune ?? '' };
});

/** An address that passes from one mayor to the next must not bring its account along. */
function byAddress(entry: Entry, { roster, decide }: Search): Identified {
  const owner = roster.people.find((one) => entry.email !== '' && one.email === entry.email) ?? null;
  const isOwner =
    owner?.name == null ||
    isVariantName(owner, entry) ||
    decide({ kind: 'address', row: entry, owner }) !== 'other';
  return { ...entry, email: isOwner ? entry.email : '', known: isOwner ? owner : null, readdress: false };
}

/** The only person of this name, if no other row has it and nothing else differs. */
function byName(
  entry: Identified,
  open: readonly Identified[],
  free: readonly KnownPerson[],
  search: Search,
): Identified {
  const { roster } = search;
  const named = free.filter((one) => isSameName(one, entry));
  const twins = open.filter((one) => one !== entry && isSameName(one, entry));
  const isInCommune = ({ commune }: Pick<KnownPerson, 'commune'>): boolean =>
    entry.commune !== '' && plainWords(commune ?? '') === plainWords(entry.commune);
  const seated = named.filter((one) => search.holdsSeat(one, entry));
  const local = twins.some(isInCommune) ? [] : named.filter(isInCommune);
  const [known] = [seated, local, twins.length === 0 ? named : []].find((some) => some.length === 1) ?? [];
  if (known === undefined) return entry;
  if (entry.email === '') return { ...entry, known };
  const mayFill =
    known.email === null &&
    known.mayReaddress &&
    !roster.takenAddresses.has(entry.email) &&
    !roster.typed.has(`${known.personId} email`);
  return mayFill ? { ...entry, known, readdress: true } : entry;
}

function byAsking(entry: Identified, free: readonly KnownPerson[], { roster, decide }: Search): Identified {
  const candidates = free.filter((one) => one.name !== null && mayBeSamePerson(entry, described(one)));
  if (candidates.length === 0) return entry;
  const isAddressFree = entry.email !== '' && !roster.takenAddresses.has(entry.email);
  const answer = decide({ kind: 'person', row: entry, candidates, isAddressFree });
  const known = candidates.find((one) => answer?.endsWith(one.personId)) ?? null;
  return { ...entry, known, readdress: known !== null && answer !== known.personId };
}

/** Finds each entry's account: by address, then by name, and asks about a near match. No account is given twice. */
export function identify(entries: readonly Entry[], search: Search): Identified[] {
  const found = entries.map((entry) => byAddress(entry, search));
  const free = (): KnownPerson[] => {
    const given = new Set(found.map(({ known }) => known));
    return search.candidates.filter((one) => !given.has(one));
  };
  for (const [at, entry] of found.entries())
    if (entry.known === null)
      found[at] = byName(
        entry,
        found.filter((one) => one.known === null),
        free(),
        search,
      );
  for (const [at, entry] of found.entries())
    if (entry.known === null) found[at] = byAsking(entry, free(), search);
  return found;
}

/** A member whom a substitute may stand in for. `line` is null for one whom the file does not list. */
export interface Titular {
  readonly line: number | null;
  readonly name: string;
  readonly commune: string;
  readonly number: number | null;
}

/** By the row beside them, the name, the seat, or the commune: only a commune with one seat has a substitute (L5211-6 CGCT). */
export function titularOf<Member extends Titular>(
  substitute: Entry,
  members: readonly Member[],
): Member | null {
  const { standsFor, number, commune } = substitute;
  const only = (test: (one: Member) => boolean): Member | null => {
    const [first = null, second] = members.filter(test);
    return second === undefined ? first : null;
  };
  if (typeof standsFor === 'number') return only((one) => one.line === standsFor);
  const named = { name: standsFor };
  if (standsFor)
    return (
      only((one) => isSameName(one, named)) ??
      only((one) => isVariantName(one, named)) ??
      only((one) => plainWords(one.commune) === plainWords(standsFor) || String(one.number) === standsFor)
    );
  return (
    only((one) => number !== null && one.number === number) ??
    only((one) => commune !== '' && plainWords(one.commune) === plainWords(commune))
  );
}

/** The rank of each entry. Vice-presidents without a number take the free ranks in order; an office given twice is asked about. */
export function ranksOf<Member extends Entry>(
  members: readonly Member[],
  held: ReadonlySet<number>,
  decide: Decide,
): Map<Member, number> {
  const ranks = new Map<Member, number>();
  const byOffice = Map.groupBy(members, (one) => one.office);
  const unnumbered = [...(byOffice.get('next') ?? [])];
  for (const [rank, rows] of byOffice) {
    if (typeof rank !== 'number' || held.has(rank)) continue;
    const line = rows.length > 1 ? decide({ kind: 'office', rank, rows }) : String(rows[0]?.line);
    for (const row of rows) if (String(row.line) === line) ranks.set(row, rank);
  }
  let next = 0;
  for (const row of unnumbered.sort((a, b) => a.order - b.order)) {
    do next += 1;
    while (byOffice.has(next) || held.has(next));
    ranks.set(row, next);
  }
  return ranks;
}

export const unknownGroup = 'Groupe non renseigné';

/** Gives the recorded name of a listed group, or the way in which the file first writes a new one. */
export function groupNamer({ groups }: AssemblyNow, decide: Decide): (listed: string) => string {
  const keyOf = (name: string): string => plainWords(name.normalize('NFKC')).replaceAll(' ', '');
  const names = new Map(groups.map(({ name }) => [keyOf(name), name]));
  const isNear = (one: string, other: string): boolean => {
    const [a = '', b = ''] = [one, other].map((name) => keyOf(name).replace(/^groupe?/, ''));
    const allowed = /\d/.test(a + b) ? 0 : errorsAllowed(Math.min(a.length, b.length));
    return letterDistance(a, b, allowed) <= allowed;
  };
  return (written) => {
    const listed = written || unknownGroup;
    const key = keyOf(listed);
    const recorded = names.has(key) ? undefined : groups.find((one) => isNear(one.name, listed))?.name;
    const isSame = recorded !== undefined && decide({ kind: 'group', listed, recorded }) === 'same';
    if (!names.has(key)) names.set(key, isSame ? recorded : listed);
    return names.get(key) ?? listed;
  };
}

/** Somebody as an import stores them. */
export interface PlannedPerson {
  readonly line: number;
  /** The account's, if they have one. */
  readonly name: string;
  /** The address that they will have; empty if not known. */
  readonly email: string;
  readonly personId: string | null;
  readonly readdress: boolean;
}

export function plannedPerson({ line, name, email, known, readdress }: Identified): PlannedPerson {
  return {
    line,
    name: known?.name ?? name,
    email: known === null || readdress ? email : (known.email ?? ''),
    personId: known?.personId ?? null,
    readdress,
  };
}

/** The commune to store, or null to leave it. A recorded one, or one removed by hand, gives way only if that is answered. */
export function communeOf(entry: Identified, { typed }: Roster, decide: Decide): string | null {
  const { known, commune: listed } = entry;
  const recorded = known?.commune ?? '';
  if (listed === '' || plainWords(listed) === plainWords(recorded)) return null;
  if (recorded === '' && !typed.has(`${known?.personId} commune`)) return listed;
  return decide({ kind: 'commune', row: entry, recorded, listed }) === 'file' ? listed : null;
}

/** Gives each entry its seat: the one stated, else the first that is free. Adds the faults. */
export function seatsOf<Member extends Entry>(
  members: readonly Member[],
  seats: number,
  isHeld: (number: number, member: Member) => boolean,
  { remarks }: Reader,
): Map<Member, number> {
  const stated = Map.groupBy(members, (one) => one.number);
  const taken = new Set(stated.keys());
  const all = Array.from({ length: seats }, (_, index) => index + 1);
  const given = new Map<Member, number>();
  for (const member of members) {
    const { line, name } = member;
    const number = member.number ?? all.find((one) => !taken.has(one) && !isHeld(one, member));
    if (number === undefined) remarks.push({ line, name, fault: 'NO_SEAT_FREE' });
    else if (!all.includes(number)) remarks.push({ line, name, fault: 'SEAT_UNKNOWN' });
    else if ((stated.get(number)?.length ?? 0) > 1) remarks.push({ line, name, fault: 'SEAT_TWICE' });
    else if (isHeld(number, member)) remarks.push({ line, name, fault: 'SEAT_HELD' });
    else given.set(member, number);
    taken.add(number ?? null);
  }
  return given;
}
