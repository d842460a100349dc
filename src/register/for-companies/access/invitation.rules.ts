import type { CompanyRole } from '#kit/context/viewer.ts';
import { type CompanyPerson, roleForNewcomer } from '#register/community/companies/people.rules.ts';

export const invitedMax = 2000;

export interface InvitationChoice {
  readonly whom: 'main' | 'all';
  /** Also to those who already have access. */
  readonly again: boolean;
  /** Whether a company that has a manager gets newcomers. It does by default. */
  readonly managed?: 'skip' | 'include';
}

export interface Invited {
  readonly name: string | null;
  readonly email: string;
  readonly role: CompanyRole;
}

/** Whom the team's invitation reaches among one company's people. `barred` are addresses that must not be invited. */
export function invitedAmong(
  people: readonly CompanyPerson[],
  { whom, again, managed }: InvitationChoice,
  barred: ReadonlySet<string>,
): Invited[] {
  const contacts = people.flatMap(({ contactId, name, email, role }) =>
    contactId === null || email === null ? [] : [{ name, email, role }],
  );
  const takesNewcomers = managed !== 'skip' || roleForNewcomer(people) === 'company_manager';
  return (whom === 'main' ? contacts.slice(0, 1) : contacts)
    .filter((one) => !barred.has(one.email) && (one.role === null ? takesNewcomers : again))
    .map((one, rank) => ({
      ...one,
      role: one.role ?? (rank === 0 ? roleForNewcomer(people) : 'company_member'),
    }));
}
