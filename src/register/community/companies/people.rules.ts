// A company's one list of people: its contacts, those who have a role in it or in its applications, and its billing address.
import { sha256 } from '#kit/base/ids.ts';
import type { CompanyRole, Role } from '#kit/context/viewer.ts';

export interface ListedContact {
  readonly id: string;
  readonly name: string | null;
  readonly jobTitle: string | null;
  readonly email: string | null;
  readonly phone: string | null;
  readonly main: boolean;
  readonly billing: boolean;
}

/** A mandate in force in the company, or in one of its applicant organisations. */
export interface RoleHolder {
  readonly personId: string;
  readonly name: string | null;
  readonly email: string;
  readonly role: Role;
  readonly organisationId: string;
}

export interface Addressee {
  readonly name: string | null;
  readonly email: string;
}

export interface CompanyPerson extends Omit<ListedContact, 'id'> {
  /** Names the person in an address or a form. */
  readonly key: string;
  /** Null until somebody saves a person who is known only by a role or a membership. */
  readonly contactId: string | null;
  /** Null without a role. */
  readonly personId: string | null;
  /** Null for somebody who does not see the company's pages. */
  readonly role: CompanyRole | null;
  /** The applicant organisations whose applications they read. */
  readonly applicantIds: readonly string[];
}

/** People are the same when their addresses are. `member` is the address of the latest membership. */
export function peopleOf(
  contacts: readonly ListedContact[],
  holders: readonly RoleHolder[],
  member: Addressee | null,
): CompanyPerson[] {
  const heldBy = Map.groupBy(holders, (one) => one.email);
  const unsaved = [...holders, ...(member ? [member] : [])].map(({ name, email }) => ({
    id: null,
    name,
    email,
    jobTitle: null,
    phone: null,
    main: false,
    billing: false,
  }));
  const billed = new Set(duesAddressees(contacts, member).map((one) => one.email));
  const hasBilling = member !== null || contacts.some((one) => one.billing);
  const people = new Map<string, CompanyPerson>();
  for (const { id, name, jobTitle, email, phone, main } of [...contacts, ...unsaved]) {
    const key = sha256(email ?? id ?? '').slice(0, 24);
    const held = heldBy.get(email ?? '') ?? [];
    const known = people.get(key);
    people.set(key, {
      key,
      contactId: id,
      jobTitle,
      email,
      phone,
      main,
      billing: hasBilling && billed.has(email ?? ''),
      personId: held[0]?.personId ?? null,
      role: roleAmong(held),
      applicantIds: held.filter((one) => one.role === 'beneficiary').map((one) => one.organisationId),
      ...known,
      name: known?.name ?? name,
    });
  }
  return [...people.values()];
}

function roleAmong(held: readonly RoleHolder[]): CompanyRole | null {
  const roles = ['company_manager', 'company_member'] as const;
  return roles.find((role) => held.some((one) => one.role === role)) ?? null;
}

function withAddress<One extends { readonly email: string | null }>(
  people: readonly One[],
): (One & { readonly email: string })[] {
  return people.filter((one): one is One & { email: string } => one.email !== null);
}

/** Who gets the team's mail and its surveys: the main contact, or else every contact that has an address. */
export function generalAddressees<One extends ListedContact>(
  contacts: readonly One[],
): (One & { readonly email: string })[] {
  const reachable = withAddress(contacts);
  const main = reachable.filter((one) => one.main);
  return main.length > 0 ? main : reachable;
}

/** Who gets mail about dues: the billing contacts, or else the membership's own address, or else the main or first contact. A `dead` address counts as none. */
export function duesAddressees(
  contacts: readonly ListedContact[],
  member: { readonly name: string | null; readonly email: string | null } | null,
  dead: ReadonlySet<string> = new Set(),
): Addressee[] {
  const reachable = withAddress(contacts).filter((one) => !dead.has(one.email));
  const billing = reachable.filter((one) => one.billing);
  const own = withAddress(member && !dead.has(member.email ?? '') ? [member] : []).map(({ name, email }) => ({
    email,
    name: reachable.find((one) => one.email === email)?.name ?? name,
  }));
  const chosen =
    [billing, own, generalAddressees(reachable).slice(0, 1)].find((some) => some.length > 0) ?? [];
  return chosen.map(({ name, email }) => ({
    email,
    name: name ?? (member?.email === null || member?.email === email ? member.name : null),
  }));
}

export function personName({ name, email, phone }: Pick<CompanyPerson, 'name' | 'email' | 'phone'>): string {
  return name ?? email ?? phone ?? '';
}

/** The first person invited to a company that has no manager becomes one. */
export function roleForNewcomer(people: readonly CompanyPerson[]): CompanyRole {
  return people.some((one) => one.role === 'company_manager') ? 'company_member' : 'company_manager';
}

/** Somebody who holds a claim link or a survey link asks to see a company's pages. */
export interface AccessRequest extends Addressee {
  readonly id: string;
  readonly actorId: string;
  readonly name: string;
  readonly origin: 'claim' | 'survey';
  readonly at: Date;
}
