// Who would gain access to the other profile through a merge, and what the form proposes for each.
import { sha256 } from '#kit/base/ids.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';

/** Somebody who has a role in a profile, or is a contact of one that a visitor asked for. */
interface ProfilePerson {
  readonly name: string | null;
  readonly email: string;
  readonly role: CompanyRole | null;
  readonly isRequester: boolean;
}

export interface MergingProfile {
  readonly slug: string;
  readonly name: string;
  /** With those already merged into it. */
  readonly ids: readonly string[];
  /** A visitor asked for it, and anybody can. */
  readonly isRequested: boolean;
  readonly people: readonly ProfilePerson[];
}

export interface MergeNewcomer extends ProfilePerson {
  /** The name of the form's field. */
  readonly field: string;
  readonly from: MergingProfile;
  readonly to: MergingProfile;
  readonly proposed: 'keep' | 'remove';
}

/** By field. A person without an answer gets what the form proposes. */
export type AccessAnswers = ReadonlyMap<string, 'keep' | 'remove'>;

function hasManager({ people }: MergingProfile): boolean {
  return people.some((one) => one.role === 'company_manager');
}

/** Which profile is kept makes no difference: the team may prefer the name that an outsider typed. */
export function mergeNewcomers(older: MergingProfile, newer: MergingProfile): MergeNewcomer[] {
  const trustsNewer = !newer.isRequested && (older.isRequested || !hasManager(older));
  const keepsOlder = !(trustsNewer && hasManager(newer));
  const keepsNewer = trustsNewer && !(keepsOlder && hasManager(older));
  const crossing = (from: MergingProfile, to: MergingProfile, isKept: boolean): MergeNewcomer[] =>
    from.people
      .filter(
        ({ email, role }) =>
          !to.people.some((one) => one.email === email && [role, 'company_manager'].includes(one.role)),
      )
      .map((person) => ({
        ...person,
        field: `access.${sha256([from.slug, to.slug, person.email].join()).slice(0, 16)}`,
        from,
        to,
        proposed: isKept ? 'keep' : 'remove',
      }));
  return [...crossing(older, newer, keepsOlder), ...crossing(newer, older, keepsNewer)];
}

export function accessAnswers(
  newcomers: readonly MergeNewcomer[],
  values: readonly ('keep' | 'remove' | null)[],
): AccessAnswers {
  const answers = new Map<string, 'keep' | 'remove'>();
  for (const [rank, { field }] of newcomers.entries()) {
    const value = values[rank];
    if (value) answers.set(field, value);
  }
  return answers;
}
