import type { Cents } from '#kit/base/money.ts';
import { plainText } from '#kit/base/text.ts';
import type { Person } from '#kit/imports/person-columns.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import { isExactName } from '#register/actors/actors/identity-names.rules.ts';
import { nameKey as organisationKey } from '#sirene/public.ts';
import type { MemberValues } from './fields.rules.ts';
import type { Payment } from './payment.rules.ts';
import {
  type Account,
  countedPayments,
  type DuesPayment,
  type Standing,
  totalOf,
  withStanding,
} from './payments/balance.rules.ts';
import { markedPaid } from './payments/changes.rules.ts';

export const membersPath = '/territoire/adherents';

/** An organisation, with a person to write to, or a person alone. `actorId` is the profile that stands for it after merges. */
export interface Member extends Person {
  readonly actorId: string | null;
}

export interface Terms {
  readonly category: string | null;
  readonly duesCents: Cents | null;
  readonly paid: boolean;
}

export type Balance = Pick<Terms, 'duesCents'> & Pick<Standing, 'paid' | 'receivedCents' | 'partPaidCents'>;

export interface MembershipValues extends Omit<MemberValues, keyof Payment | 'partPaidCents'> {
  readonly actorId: string | null;
}

export interface Membership extends MembershipValues, Account, Standing {
  /** Of a duplicate that a merge left: its payments, which count for the membership that is kept. */
  readonly passedOn?: readonly DuesPayment[];
  /** The id of that membership. */
  readonly passedTo?: string;
  /** The same for one member in every year. It outlives an erasure. */
  readonly holder: string;
  /** Null unless the organisation is listed in the directory. */
  readonly slug: string | null;
}

export interface ImportHistory {
  /** What the last file said of a membership, else its terms before its first correction, by id. */
  readonly imported: ReadonlyMap<string, Terms>;
  /** Imported, then deleted. */
  readonly deleted: readonly Membership[];
}

/** The year that the members are shown for unless another is asked: the latest that has begun and has any. */
export function openingYear(recorded: readonly number[], thisYear: number): number {
  const begun = recorded.filter((year) => year <= thisYear);
  return begun.length > 0 ? Math.max(...begun) : thisYear;
}

export function isYear(text: string): boolean {
  return /^(199|2[01]\d)\d$/.test(text);
}

function keysOf({ actorId, organisation, name }: Member): string[] {
  if (organisation === null) return name === null ? [] : [`person ${nameKey(name)}`];
  return [...(actorId === null ? [] : [actorId]), `organisation ${organisationKey(organisation)}`];
}

/** Whether the row is an organisation's without a profile, under this very name, case and accents apart. */
export function hasExactName(row: Member, name: string): boolean {
  return row.actorId === null && row.organisation !== null && isExactName(row.organisation, name);
}

function isExactly(row: Member, { actorId, organisation, name, email }: Member): boolean {
  if (organisation === null)
    return (email !== null && row.email === email) || isExactName(row.name ?? '', name ?? '');
  return (actorId !== null && row.actorId === actorId) || isExactName(row.organisation ?? '', organisation);
}

/**
 * Finds a member's rows in every year. Namesakes are told apart by their profile or, for people, their address. An exact name
 * comes before other spellings: up to release 0.7, « Norvel GmbH » and « Norvel Ltd » were stored as two members.
 */
export class MemberIndex {
  readonly #rows = new Map<string, Membership[]>();

  constructor(rows: readonly Membership[]) {
    for (const row of rows) this.add(row);
  }

  add(row: Membership): void {
    for (const key of [...keysOf(row), row.holder])
      this.#rows.set(key, [...(this.#rows.get(key) ?? []), row]);
  }

  /** Latest year first. */
  find(member: Member & { readonly holder?: string }): Membership[] {
    const holders = new Set([member.holder ?? '', ...this.#named(member).map((row) => row.holder)]);
    return [...holders].flatMap((holder) => this.#rows.get(holder) ?? []).sort((a, b) => b.year - a.year);
  }

  /** Whether this name is no member's own, and another spelling of several organisations without a profile. */
  isAmbiguous(member: Member): boolean {
    if (member.organisation === null) return false;
    const others = this.#named(member).filter((row) => row.actorId === null && !isExactly(row, member));
    const names = new Set(others.map((row) => plainText(row.organisation ?? '')));
    return names.size > 1 && new Set(others.map((row) => row.holder)).size > 1;
  }

  #named(member: Member): Membership[] {
    const field = member.organisation === null ? 'email' : 'actorId';
    const named = keysOf(member)
      .flatMap((key) => this.#rows.get(key) ?? [])
      .filter((row) => row[field] === null || member[field] === null || row[field] === member[field]);
    const exact = named.filter((row) => isExactly(row, member));
    return exact.length > 0 ? exact : named;
  }
}

function isSameMember(before: Member, after: Member): boolean {
  if (before.actorId !== null || after.actorId !== null) return before.actorId === after.actorId;
  return (
    before.organisation === after.organisation && (after.organisation !== null || before.name === after.name)
  );
}

/**
 * What a saved membership holds, and its `holder` unless it is a new member. Null if that member already has one for the year.
 * An edit that changes neither the member nor the year is no duplicate, whatever an earlier rule or a merge left. With `keepsName`,
 * the profile was only found from the stored name, and is not linked if another membership has it.
 */
export function placeMembership<Values extends MembershipValues>(
  all: readonly Membership[],
  before: Membership | null,
  values: Values,
  keepsName: boolean,
): { readonly values: Values; readonly holder: string | null } | null {
  const index = new MemberIndex(all);
  const known = index.find(values).filter((row) => row !== before);
  const rivals = known.filter((row) => row.year === values.year);
  if (rivals.length === 0) {
    const own = before?.actorId === null ? before.holder : null;
    return { values, holder: (index.isAmbiguous(values) ? null : known[0]?.holder) ?? own };
  }
  if (before === null || before.year !== values.year) return null;
  const { actorId, organisation, holder } = before;
  const kept = keepsName ? { ...values, actorId, organisation } : values;
  // People of one name are told apart by their address, so a new one may make a duplicate.
  const earlier = index.find(before);
  const takesAddress = organisation === null && rivals.some((row) => !earlier.includes(row));
  return isSameMember(before, kept) && !takesAddress ? { values: kept, holder } : null;
}

function byPartPaid(a: Membership, b: Membership): number {
  return Number((b.partPaidCents ?? 0n) - (a.partPaidCents ?? 0n));
}

/**
 * Without the duplicates that a merge leaves: a company owes its dues once a year. Of its memberships of one year, those that are
 * paid count, or else the one with the largest part payment, or else the first.
 */
export function withoutDuplicates(all: readonly Membership[]): Membership[] {
  const groups = Map.groupBy(all, ({ id, actorId, year }) => `${actorId ?? id} ${year}`);
  const firstUnpaid = new Set(
    [...groups.values()].flatMap((rows) =>
      rows.some((row) => row.paid) ? [] : rows.toSorted(byPartPaid).slice(0, 1),
    ),
  );
  return all.filter((row) => row.paid || firstUnpaid.has(row));
}

/** Gives the payments of each duplicate to the membership that counts in its place. Nothing is stored, so a separation gives them back. */
export function withMergedPayments(all: readonly Membership[]): Membership[] {
  const changed = new Map<string, Membership>();
  const groups = Map.groupBy(all, ({ id, actorId, year }) => `${actorId ?? id} ${year}`);
  for (const rows of groups.values()) {
    const duplicates =
      rows.length > 1 ? duplicatesAmong(rows).filter((row) => countedPayments(row).length > 0) : [];
    const [kept] = duplicates.length > 0 ? withoutDuplicates(rows) : [];
    if (!kept) continue;
    const payments = [...duplicates, kept].flatMap((row) => row.payments);
    changed.set(kept.id, withStanding({ ...kept, payments }));
    for (const row of duplicates)
      changed.set(row.id, withStanding({ ...row, payments: [], passedOn: row.payments, passedTo: kept.id }));
  }
  return all.map((row) => changed.get(row.id) ?? row);
}

/** The unpaid memberships that `withoutDuplicates` leaves out. */
export function duplicatesAmong(all: readonly Membership[]): Membership[] {
  const kept = new Set(withoutDuplicates(all));
  return all.filter((row) => !kept.has(row));
}

/** Of two organisations' memberships, those that merging them would turn into duplicates. They are taken in the order in which they were recorded. */
export function duplicatesIfMerged(ofBoth: readonly Membership[]): Membership[] {
  const merged = withoutDuplicates(ofBoth).map((row) => ({ ...row, actorId: 'merged' }));
  return duplicatesAmong(merged.sort((a, b) => (a.id < b.id ? -1 : 1)));
}

/** One row for each member of the year, with what became of them. Merged profiles are one member. */
export function membersOfYear(
  all: readonly Membership[],
  year: number,
): { members: Membership[]; joined: Membership[]; notRenewed: Membership[] } {
  const actors = new Map(
    all.flatMap((row) => (row.actorId === null ? [] : [[row.holder, row.actorId] as const])),
  );
  const of = (keeps: (year: number) => boolean): Map<string, Membership> =>
    new Map(
      all
        .filter((row) => keeps(row.year))
        .map((row) => [row.actorId ?? actors.get(row.holder) ?? row.holder, row]),
    );
  const without = (some: Map<string, Membership>, others: Map<string, Membership>): Membership[] =>
    [...some].flatMap(([key, row]) => (others.has(key) ? [] : [row]));
  const members = of((one) => one === year);
  return {
    members: [...members.values()],
    joined: without(
      members,
      of((one) => one < year),
    ),
    notRenewed: without(
      of((one) => one === year - 1),
      members,
    ),
  };
}

export interface MembershipYear {
  readonly count: number;
  /** Largest first. A null category was not provided. */
  readonly byCategory: readonly { readonly category: string | null; readonly count: number }[];
  /** Of the payments that have an amount; null if there are some and none has one. */
  readonly duesPaidCents: Cents | null;
  /** Paid memberships that `duesPaidCents` leaves out. */
  readonly paidWithoutAmount: number;
  /** Members with no paid membership in the year. Merged profiles are one member. */
  readonly unpaid: number;
  /** Members who were in no earlier year. Null if no earlier year is recorded. */
  readonly joined: number | null;
  /** Last year's members who are not members this year. Null if last year is not recorded. */
  readonly notRenewed: number | null;
}

export function yearTotals(all: readonly Membership[], year: number): MembershipYear {
  const { members, joined, notRenewed } = membersOfYear(withoutDuplicates(all), year);
  const rows = all.filter((row) => row.year === year);
  const paid = rows.filter((row) => row.paid);
  const payers = new Set(paid.flatMap((row) => [row.holder, row.actorId ?? row.holder]));
  const payments = rows.flatMap(countedPayments);
  return {
    count: members.length,
    byCategory: [...Map.groupBy(members, (row) => row.category)]
      .map(([category, own]) => ({ category, count: own.length }))
      .sort((a, b) => b.count - a.count),
    duesPaidCents:
      payments.length > 0 && payments.every((one) => one.cents === null) ? null : totalOf(payments),
    paidWithoutAmount: paid.filter((row) => row.receivedCents === null).length,
    unpaid: members.filter((row) => !payers.has(row.holder) && !payers.has(row.actorId ?? '')).length,
    joined: all.some((row) => row.year < year) ? joined.length : null,
    notRenewed: all.some((row) => row.year === year - 1) ? notRenewed.length : null,
  };
}

/** The rows that make these members for their year, without those who are members already. */
export function additions(
  all: readonly Membership[],
  wanted: readonly (MembershipValues & { readonly holder?: string })[],
  newId: () => string,
): Membership[] {
  const index = new MemberIndex(all);
  return wanted.flatMap((values) => {
    const known = index.find(values);
    if (known.some((row) => row.year === values.year)) return [];
    const { actorId, organisation, name, email, year, category, duesCents } = values;
    const unpaid: Membership = withStanding({
      ...{ actorId, organisation, name, email, year, category, duesCents },
      payments: [],
      id: newId(),
      holder: values.holder ?? (index.isAmbiguous(values) ? null : known[0]?.holder) ?? newId(),
      slug: null,
    });
    const row = values.paid ? markedPaid(unpaid) : unpaid;
    index.add(row);
    return [row];
  });
}

/** An unknown amount may be owed; a free membership is not. */
export function owesDues(row: Balance): boolean {
  return amountDue(row) !== 0n;
}

/** What was received above the dues. Null if there is none, or an amount is unknown. */
export function surplusOf({
  duesCents,
  receivedCents,
}: Pick<Balance, 'duesCents' | 'receivedCents'>): Cents | null {
  return duesCents !== null && receivedCents !== null && receivedCents > duesCents
    ? receivedCents - duesCents
    : null;
}

/** What is left to pay. Null for unpaid dues of an unknown amount. */
export function amountDue({ paid, duesCents, partPaidCents }: Balance): Cents | null {
  if (paid) return 0n;
  if (duesCents === null) return null;
  const rest = duesCents - (partPaidCents ?? 0n);
  return rest > 0n ? rest : 0n;
}
