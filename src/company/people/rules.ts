// Who may change what in a company's list of people. See docs/reference/company.md.

import type { AskedParty, CompanyApplication } from '#intake/public.ts';
import type { CompanyRole, Role } from '#kit/context/viewer.ts';
import type { CompanyPerson, CompanyReader } from '#register/public.ts';

export const peopleMax = 100;

/** Joining an applicant's team keeps these roles from examining its applications, so their holders must accept it themselves. */
export const examiningRoles: readonly Role[] = [
  'territory_lead',
  'territory_editor',
  'programme_office',
  'fund_manager',
  'operator',
  'council_president',
  'council_member',
];

/** Who changes the list: one of the company's people, or null for the territory's team. */
export type Editor = CompanyReader | null;

export interface PersonValues {
  readonly name: string | null;
  readonly jobTitle: string | null;
  readonly email: string | null;
  readonly phone: string | null;
  readonly access: CompanyRole | 'none';
  readonly main: boolean;
  readonly billing: boolean;
  /** Reads every application that the editor reads. */
  readonly shares: boolean;
}

export function manages(editor: Editor): boolean {
  return editor?.isManager ?? true;
}

export function isSelf(editor: Editor, person: CompanyPerson | null): boolean {
  return editor !== null && editor.email === person?.email;
}

/** Only somebody who reads applications can give them, or take them back. */
export function mayShareWith(editor: Editor, person: CompanyPerson | null): boolean {
  return editor !== null && editor.applicantIds.length > 0 && !isSelf(editor, person);
}

export function mayEditDetails(editor: Editor, person: CompanyPerson | null): boolean {
  return manages(editor) || isSelf(editor, person);
}

/** Whoever holds the new address gets what the person read, so the editor must read it too. One's own address is the account's. */
export function mayChangeAddress(editor: Editor, person: CompanyPerson | null): boolean {
  const readable = editor?.applicantIds ?? [];
  return (
    manages(editor) &&
    !isSelf(editor, person) &&
    (person?.applicantIds ?? []).every((id) => readable.includes(id))
  );
}

export function valuesOf(editor: Editor, person: CompanyPerson): PersonValues {
  const { name, jobTitle, email, phone, role, main, billing, applicantIds } = person;
  const shares =
    mayShareWith(editor, person) && (editor?.applicantIds ?? []).every((id) => applicantIds.includes(id));
  return { name, jobTitle, email, phone, access: role ?? 'none', main, billing, shares };
}

/** The applicant organisations that this person reads once these values are saved. */
export function applicantsAfter(
  editor: Editor,
  person: CompanyPerson | null,
  { shares }: PersonValues,
): string[] {
  const [held, given] = [person?.applicantIds ?? [], editor?.applicantIds ?? []];
  if (!mayShareWith(editor, person) || shares === (person !== null && valuesOf(editor, person).shares))
    return [...held];
  return shares ? [...new Set([...held, ...given])] : held.filter((id) => !given.includes(id));
}

export function hasOtherManager(people: readonly CompanyPerson[], person: CompanyPerson): boolean {
  return people.some((one) => one.key !== person.key && one.role === 'company_manager');
}

export type PersonFault =
  'ADDRESS_TAKEN' | 'ADDRESS_NEEDED' | 'LAST_MANAGER' | 'ACCESS_NEEDED' | 'TOO_MANY_PEOPLE';

export function personFaults(
  editor: Editor,
  people: readonly CompanyPerson[],
  person: CompanyPerson | null,
  values: PersonValues,
): { readonly field: keyof PersonValues | null; readonly code: PersonFault }[] {
  const { email, access, main, billing } = values;
  const applicants = applicantsAfter(editor, person, values);
  const gains = applicants.some((id) => !person?.applicantIds.includes(id));
  const needsAddress = access !== 'none' || billing || applicants.length > 0 || (main && !person?.main);
  const losesManager = person?.role === 'company_manager' && access !== 'company_manager';
  const checks = [
    [
      email !== null && people.some((one) => one.email === email && one.key !== person?.key),
      'email',
      'ADDRESS_TAKEN',
    ],
    [email === null && needsAddress, 'email', 'ADDRESS_NEEDED'],
    [editor !== null && losesManager && !hasOtherManager(people, person), 'access', 'LAST_MANAGER'],
    [gains && access === 'none', 'shares', 'ACCESS_NEEDED'],
    [person === null && people.length >= peopleMax, null, 'TOO_MANY_PEOPLE'],
  ] as const;
  return checks.filter(([fails]) => fails).map(([, field, code]) => ({ field, code }));
}

export type Successor = CompanyPerson & { readonly email: string };

/** Somebody who is not a manager cannot let a newcomer in by naming them. */
export function successorsOf(
  editor: Editor,
  people: readonly CompanyPerson[],
  leaver: CompanyPerson,
): Successor[] {
  return people.filter(
    (one): one is Successor =>
      one.key !== leaver.key && one.email !== null && (manages(editor) || one.role !== null),
  );
}

/** The leaver's applicant organisations that the editor reads too, and so may pass on. */
export function passedOn(editor: Editor, leaver: CompanyPerson): string[] {
  return leaver.applicantIds.filter((id) => editor?.applicantIds.includes(id));
}

/** Those that the leaver alone reads. */
export function readAlone(people: readonly CompanyPerson[], leaver: CompanyPerson): string[] {
  return leaver.applicantIds.filter(
    (id) => !people.some((one) => one.key !== leaver.key && one.applicantIds.includes(id)),
  );
}

/** Whether the departure leaves applications that nobody reads and the editor cannot pass on. The territory's team ends no applicant's role. */
export function leavesUnread(
  editor: Editor,
  people: readonly CompanyPerson[],
  leaver: CompanyPerson,
): boolean {
  return editor !== null && readAlone(people, leaver).some((id) => !editor.applicantIds.includes(id));
}

/** The successor's role afterwards: the company keeps a manager, and applications come with access. */
export function successorRole(
  people: readonly CompanyPerson[],
  leaver: CompanyPerson,
  successor: CompanyPerson,
  getsApplications: boolean,
): CompanyRole | null {
  if (leaver.role === 'company_manager' && !hasOtherManager(people, leaver)) return 'company_manager';
  return successor.role ?? (getsApplications ? 'company_member' : null);
}

export function hasAsked(editor: Editor, { askers }: CompanyApplication, party: AskedParty): boolean {
  return askers[party].some((one) => isSelf(editor, one));
}

/** A colleague answers on the company's pages. The organiser does not know of drafts. */
export function mayBeAsked({ handlers, state }: CompanyApplication, party: AskedParty): boolean {
  return party === 'colleague' ? handlers.some((one) => one.role !== null) : state !== 'draft';
}
