import { plainWords } from '#kit/base/text.ts';
import { addDays, isPlainDate } from '#kit/dates/calendar.ts';
import type { ProfileRules } from '../law/profile.rules.ts';
import type { AssemblyNow, HoldingNow, SubstituteSeen } from '../model/assembly.rules.ts';
import {
  type Beginning,
  departures,
  type Ending,
  type Holding,
  openHolding,
  overlap,
} from '../model/holding.rules.ts';
import type { Article } from '../model/refusals.rules.ts';
import { substituteEndings } from '../model/substitute.rules.ts';

export type MemberCode =
  | 'NAME_REQUIRED'
  | 'NAME_TOO_LONG'
  | 'EMAIL_INVALID'
  | 'COMMUNE_TOO_LONG'
  | 'GROUP_REQUIRED'
  | 'GROUP_UNKNOWN'
  | 'SAME_GROUP'
  | 'START_INVALID'
  | 'SEAT_HELD'
  | 'STARTS_BEFORE_LEAVING'
  | 'SEAT_UNKNOWN'
  | 'PERSON_SITS_ALREADY'
  | 'CAUSE_REQUIRED'
  | 'END_INVALID'
  | 'END_BEFORE_START'
  | 'END_TO_COME'
  | 'SAT_SINCE'
  | 'SEAT_NOT_HELD'
  | 'SEAT_CHANGED'
  | 'SUBSTITUTES_NOT_KNOWN'
  | 'SUBSTITUTE_OF_NOBODY'
  | 'SUBSTITUTE_NAMED'
  | 'SUBSTITUTE_HAS_SEAT'
  | 'SUBSTITUTE_CHANGED'
  | 'MEMBER_SUBSTITUTES'
  | 'ALREADY_DONE';

export type MemberField = 'name' | 'email' | 'commune' | 'group' | 'starts' | 'cause' | 'ends' | 'day';

export interface MemberFault {
  readonly field: MemberField | null;
  readonly code: MemberCode;
}

export interface NewMember {
  readonly number: number;
  readonly name: string;
  /** '' when not known. */
  readonly email: string;
  /** Absent: left as it is. */
  readonly commune?: string | undefined;
  readonly groupId: string;
  /** As typed; a civil day YYYY-MM-DD when right. */
  readonly startsOn: string;
}

export interface Departing {
  /** The holding that the form showed: another one since, and the act is refused. */
  readonly holdingId: string;
  readonly cause: string;
  /** As typed; the first day the member no longer sits. */
  readonly endsOn: string;
}

const address = /^[^\s@]+@[^\s@]+\.[^\s@]+$/;

/** Everything that forbids seating this member, at once: no two holdings of one seat share a day (half-open intervals). */
export function seatingFaults(assembly: AssemblyNow, given: NewMember): MemberFault[] {
  const faults: MemberFault[] = assembly.standing === 'rehearsal' ? [] : nameFaults(given);
  faults.push(...groupFaults(assembly, given.groupId));
  if (given.number < 1 || given.number > assembly.seats) faults.push({ field: null, code: 'SEAT_UNKNOWN' });
  if (!isPlainDate(given.startsOn)) faults.push({ field: 'starts', code: 'START_INVALID' });
  else if (heldFrom(assembly.holdings, given.number, given.startsOn))
    faults.push({ field: 'starts', code: 'SEAT_HELD' });
  return faults;
}

export function nameFaults({
  name,
  email,
  commune = '',
}: Pick<NewMember, 'name' | 'email' | 'commune'>): MemberFault[] {
  const faults: MemberFault[] = [];
  if (name === '') faults.push({ field: 'name', code: 'NAME_REQUIRED' });
  if (name.length > 200) faults.push({ field: 'name', code: 'NAME_TOO_LONG' });
  if (email !== '' && (email.length > 254 || !address.test(email)))
    faults.push({ field: 'email', code: 'EMAIL_INVALID' });
  if (commune.length > 120) faults.push({ field: 'commune', code: 'COMMUNE_TOO_LONG' });
  return faults;
}

function groupFaults(assembly: AssemblyNow, groupId: string): MemberFault[] {
  if (groupId === '') return [{ field: 'group', code: 'GROUP_REQUIRED' }];
  const known = assembly.groups.some((group) => group.id === groupId);
  return known ? [] : [{ field: 'group', code: 'GROUP_UNKNOWN' }];
}

/** Does anybody hold this seat from that day on? A holding to come counts too: the new one would have no end. */
export function heldFrom(holdings: readonly Holding[], number: number, startsOn: string): boolean {
  return holdings.some((one) => one.number === number && overlap(one, { startsOn, endsOn: null }));
}

/** The holding an act is about, or why there is none to act on. */
export function heldNow(assembly: AssemblyNow, number: number, holdingId: string): HoldingNow | MemberFault {
  const held = openHolding(assembly.holdings, number);
  if (held === null) return { field: null, code: 'SEAT_NOT_HELD' };
  return held.id === holdingId ? held : { field: null, code: 'SEAT_CHANGED' };
}

/**
 * Everything that forbids this departure, at once. A resignation is final when it is received (L2121-4 CGCT), so neither
 * it, nor a death, nor a lost mandate is recorded ahead; a term that ends may be. Who was noted at a sitting still sat that
 * day: the departure holds from the next day at the earliest (inference: days are the unit).
 */
export function departureFaults(held: HoldingNow, given: Departing, today: string): MemberFault[] {
  const faults: MemberFault[] = [];
  const cause = departures.find((one) => one === given.cause);
  if (cause === undefined) faults.push({ field: 'cause', code: 'CAUSE_REQUIRED' });
  const day = boundaryFaults(held, given.endsOn, 'ends');
  faults.push(...day);
  const last = held.seenOn === today ? nextDay(today) : today;
  if (day.length === 0 && cause !== undefined && cause !== 'term_ended' && given.endsOn > last)
    faults.push({ field: 'ends', code: 'END_TO_COME' });
  return faults;
}

/** Everything that forbids moving to this group from this day, at once. */
export function groupChangeFaults(
  assembly: AssemblyNow,
  held: HoldingNow,
  given: { readonly groupId: string; readonly day: string },
): MemberFault[] {
  const faults = groupFaults(assembly, given.groupId);
  if (given.groupId === held.groupId) faults.push({ field: 'group', code: 'SAME_GROUP' });
  return [...faults, ...boundaryFaults(held, given.day, 'day')];
}

function boundaryFaults(held: HoldingNow, day: string, field: 'ends' | 'day'): MemberFault[] {
  if (!isPlainDate(day)) return [{ field, code: field === 'ends' ? 'END_INVALID' : 'START_INVALID' }];
  const faults: MemberFault[] = [];
  if (day <= held.startsOn) faults.push({ field, code: 'END_BEFORE_START' });
  if (held.seenOn !== null && day <= held.seenOn) faults.push({ field, code: 'SAT_SINCE' });
  return faults;
}

/** The next civil day: on it ends what held until the end of this one. */
export function nextDay(day: string): string {
  return addDays(day, 1);
}

/** Everything that forbids this replacement, at once: what stands against the departure, then against the arrival. */
export function replacementFaults(
  assembly: AssemblyNow,
  held: HoldingNow,
  given: Departing & NewMember,
  today: string,
): MemberFault[] {
  const holdings = assembly.holdings.map((one) =>
    one.id === held.id ? { ...one, endsOn: given.endsOn } : one,
  );
  const arrival = seatingFaults({ ...assembly, holdings }, given).map((fault) =>
    fault.code === 'SEAT_HELD' && given.startsOn < given.endsOn
      ? { ...fault, code: 'STARTS_BEFORE_LEAVING' as const }
      : fault,
  );
  return [...departureFaults(held, given, today), ...arrival];
}

/** The constraints that two secretaries may violate at the same second, and what that means to the person. */
export const memberConstraints: Readonly<Record<string, MemberFault>> = {
  seat_held_once: { field: 'starts', code: 'SEAT_HELD' },
  seat_assembly_id_number_starts_on_key: { field: 'starts', code: 'SEAT_HELD' },
  seat_person_once: { field: 'email', code: 'PERSON_SITS_ALREADY' },
  SEAT_OVER_COUNT: { field: null, code: 'SEAT_UNKNOWN' },
  substitute_named_once: { field: 'starts', code: 'SUBSTITUTE_NAMED' },
  substitute_person_once: { field: 'email', code: 'MEMBER_SUBSTITUTES' },
  SUBSTITUTE_HAS_SEAT: { field: 'email', code: 'SUBSTITUTE_HAS_SEAT' },
  MEMBER_SUBSTITUTES: { field: 'email', code: 'MEMBER_SUBSTITUTES' },
  SUBSTITUTES_ONLY_END: { field: null, code: 'SUBSTITUTE_CHANGED' },
  SEATS_ONLY_END: { field: null, code: 'SEAT_CHANGED' },
};

/**
 * The text behind each way a member comes or leaves, for an EPCI (L5211-1 CGCT brings the rules of municipal councils).
 * `mark` is « S » when the text was read in a secondary source, « I » when applying it here is our inference.
 */
export type MemberArticle = Article & { readonly mark: 'S' | 'I' };

const replaced: MemberArticle = {
  article: 'L5211-8 CGCT, L273-10 et L273-12 du code électoral',
  mark: 'S',
  fr: 'le siège vacant est pourvu selon la taille de la commune : le suivant de la liste, ou le tableau du conseil municipal ; Totem ne vérifie pas qui est appelé à siéger',
  en: 'depending on the size of the commune, the vacant seat goes to the next person on the list or in the council’s order of precedence; Totem does not check who that is',
};
const group: MemberArticle = {
  article: 'L2121-28 CGCT',
  mark: 'I',
  fr: 'le règlement intérieur organise les groupes ; le siège et le mandat ne changent pas',
  en: 'groups are governed by the rules of procedure; the seat and the term of office do not change',
};

export const beginningArticles: Readonly<Record<Beginning, MemberArticle>> = {
  installed: {
    article: 'L5211-8 CGCT',
    mark: 'S',
    fr: 'l’organe délibérant est installé après le renouvellement des conseils municipaux',
    en: 'the council takes office after the municipal elections',
  },
  replaces: replaced,
  changes_group: group,
};

export const endingArticles: Readonly<Record<Ending, MemberArticle>> = {
  resigned: {
    article: 'L2121-4 et L5211-1 CGCT',
    mark: 'S',
    fr: 'la démission est définitive dès que le président la reçoit',
    en: 'a resignation is final as soon as the president receives it',
  },
  died: {
    article: 'L5211-8 CGCT',
    mark: 'I',
    fr: 'le siège est vacant à partir du lendemain du décès',
    en: 'the seat is vacant from the day after the death',
  },
  lost_mandate: {
    article: 'L273-5 du code électoral',
    mark: 'S',
    fr: 'il faut être conseiller municipal pour siéger au conseil de l’EPCI',
    en: 'only a municipal councillor can be a member of the EPCI',
  },
  term_ended: {
    article: 'L5211-8 CGCT',
    mark: 'S',
    fr: 'le mandat expire à l’installation de l’assemblée qui suit le renouvellement général',
    en: 'the term ends when the new council takes office after the municipal elections',
  },
  changes_group: group,
};

/** What may be wrong with the name of a group; null when nothing is. In a rehearsal it must say that it is fictitious. */
export function groupNameFault(
  name: string,
  standing: 'rehearsal' | 'real',
): 'GROUP_NAME_REQUIRED' | 'GROUP_NAME_TOO_LONG' | 'GROUP_NOT_FICTITIOUS' | null {
  if (name === '') return 'GROUP_NAME_REQUIRED';
  if (name.length > 120) return 'GROUP_NAME_TOO_LONG';
  if (standing === 'rehearsal' && !name.endsWith('(fictif)')) return 'GROUP_NOT_FICTITIOUS';
  return null;
}

/** Whether one of these groups has this name, accents, case, punctuation and spaces aside. */
export function isGroupNameTaken(name: string, groups: readonly { readonly name: string }[]): boolean {
  const comparable = (text: string): string => plainWords(text).replaceAll(' ', '');
  return groups.some((group) => comparable(group.name) === comparable(name));
}

export interface NewSubstitute {
  readonly number: number;
  readonly name: string;
  /** '' when not known. */
  readonly email: string;
  /** As typed; a civil day YYYY-MM-DD when right. */
  readonly startsOn: string;
}

/**
 * Everything that forbids naming this substitute, at once: the law of the assembly knows none, or the seat has one, or
 * nobody to be substituted (L5211-6 CGCT). That the commune has no other seat is the secretariat's to say.
 */
export function namingFaults(
  assembly: AssemblyNow,
  rules: Pick<ProfileRules, 'substitutes'>,
  given: NewSubstitute,
): MemberFault[] {
  const faults: MemberFault[] = assembly.standing === 'rehearsal' ? [] : nameFaults(given);
  if (rules.substitutes.value === 'none') faults.push({ field: null, code: 'SUBSTITUTES_NOT_KNOWN' });
  if (given.number < 1 || given.number > assembly.seats) faults.push({ field: null, code: 'SEAT_UNKNOWN' });
  else if (openHolding(assembly.holdings, given.number) === null)
    faults.push({ field: null, code: 'SUBSTITUTE_OF_NOBODY' });
  if (!isPlainDate(given.startsOn)) faults.push({ field: 'starts', code: 'START_INVALID' });
  else if (namedFrom(assembly, given)) faults.push({ field: 'starts', code: 'SUBSTITUTE_NAMED' });
  return faults;
}

function namedFrom(assembly: AssemblyNow, { number, startsOn }: NewSubstitute): boolean {
  return assembly.substitutes.some(
    (one) => one.number === number && overlap(one, { startsOn, endsOn: null }),
  );
}

/** Everything that forbids ending this designation, at once; who was noted sitting was the substitute that day. */
export function namingEndFaults(
  named: SubstituteSeen,
  given: { readonly cause: string; readonly endsOn: string },
  today: string,
): MemberFault[] {
  const faults: MemberFault[] = [];
  const { endsOn } = given;
  const cause = substituteEndings.find((one) => one === given.cause);
  if (cause === undefined) faults.push({ field: 'cause', code: 'CAUSE_REQUIRED' });
  if (!isPlainDate(endsOn)) return [...faults, { field: 'ends', code: 'END_INVALID' }];
  if (endsOn <= named.startsOn) faults.push({ field: 'ends', code: 'END_BEFORE_START' });
  if (named.seenOn !== null && endsOn <= named.seenOn) faults.push({ field: 'ends', code: 'SAT_SINCE' });
  const last = named.seenOn === today ? nextDay(today) : today;
  const ahead = cause === 'lost_mandate' || cause === 'died';
  if (ahead && endsOn > last) faults.push({ field: 'ends', code: 'END_TO_COME' });
  return faults;
}
