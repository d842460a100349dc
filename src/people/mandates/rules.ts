import { isEmail } from '#kit/base/email.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { slugWords, unspelledWords } from '#kit/base/slug-of.ts';
import { type Role, roles } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { type OrganisationKind, roleFits } from '../core/roles.rules.ts';

/** A mandate to give. Days are YYYY-MM-DD; `endsOn` is the first day it no longer holds, null while no end is known. */
export interface Grant {
  readonly email: string;
  readonly name: string;
  readonly organisationId: string;
  readonly role: Role;
  readonly startsOn: string;
  readonly endsOn: string | null;
}

type GrantCode =
  | 'EMAIL_INVALID'
  | 'NAME_MISSING'
  | 'ORGANISATION_MISSING'
  | 'ROLE_MISSING'
  | 'ROLE_NOT_YOURS'
  | 'ROLE_DOES_NOT_FIT'
  | 'START_INVALID'
  | 'END_INVALID'
  | 'END_BEFORE_START';

export interface GrantFault {
  readonly field: 'email' | 'name' | 'organisation' | 'role' | 'starts' | 'ends';
  readonly code: GrantCode;
}

/** What the one who grants may choose among: organisations by id, and roles. */
export interface GrantChoices {
  readonly kinds: ReadonlyMap<string, OrganisationKind>;
  readonly roles: readonly Role[];
}

/** Reads a grant from what was typed, and tells everything that is wrong at once. */
export function readGrant(text: (field: string) => string, choices: GrantChoices): Result<Grant, GrantFault> {
  const faults: GrantFault[] = [];
  const email = text('email').toLowerCase();
  if (!isEmail(email)) faults.push({ field: 'email', code: 'EMAIL_INVALID' });
  const name = text('name');
  if (name === '' || name.length > 200) faults.push({ field: 'name', code: 'NAME_MISSING' });
  const organisationId = text('organisation');
  const kind = choices.kinds.get(organisationId);
  if (kind === undefined) faults.push({ field: 'organisation', code: 'ORGANISATION_MISSING' });
  const role = roles.find((one) => one === text('role'));
  if (role === undefined) faults.push({ field: 'role', code: 'ROLE_MISSING' });
  else if (!choices.roles.includes(role)) faults.push({ field: 'role', code: 'ROLE_NOT_YOURS' });
  else if (kind !== undefined && !roleFits(role, kind))
    faults.push({ field: 'role', code: 'ROLE_DOES_NOT_FIT' });
  const startsOn = text('starts');
  if (!isPlainDate(startsOn)) faults.push({ field: 'starts', code: 'START_INVALID' });
  const ends = text('ends');
  if (ends !== '' && !isPlainDate(ends)) faults.push({ field: 'ends', code: 'END_INVALID' });
  else if (ends !== '' && isPlainDate(startsOn) && ends <= startsOn)
    faults.push({ field: 'ends', code: 'END_BEFORE_START' });
  if (faults.length > 0 || role === undefined) return { ok: false, refusals: faults };
  return ok({ email, name, organisationId, role, startsOn, endsOn: ends === '' ? null : ends });
}

export type Position = Pick<Grant, 'organisationId' | 'role'>;

/** One grant per ticked position, and one for the two lists if they were used or nothing is ticked. */
export function readGrants(
  text: (field: string) => string,
  choices: GrantChoices,
  ticked: readonly Position[],
): Result<Grant[], GrantFault> {
  const listed = { organisationId: text('organisation'), role: text('role') };
  const unused = ticked.length > 0 && listed.organisationId === '' && listed.role === '';
  const repeated = ticked.some(
    (one) => one.organisationId === listed.organisationId && one.role === listed.role,
  );
  const grants: Grant[] = [];
  for (const { organisationId, role } of unused || repeated ? ticked : [listed, ...ticked]) {
    const fields: Readonly<Record<string, string>> = { organisation: organisationId, role };
    const read = readGrant((field) => fields[field] ?? text(field), choices);
    if (!read.ok) return read;
    grants.push(read.value);
  }
  return ok(grants);
}

/** Where a mandate stands on a day. Its interval is half-open: on `endsOn` it no longer holds. */
export type MandateState = 'to_come' | 'in_force' | 'ended';

interface Dates {
  readonly startsOn: string;
  readonly endsOn: string | null;
}

export function mandateState({ startsOn, endsOn }: Dates, today: string): MandateState {
  if (endsOn !== null && endsOn <= today) return 'ended';
  return startsOn <= today ? 'in_force' : 'to_come';
}

export type EndCode = 'END_INVALID' | 'END_IN_PAST' | 'END_BEFORE_START' | 'ALREADY_ENDED';

/**
 * May this mandate end on `day`? Never before today: what was done under it until now stays regular. A mandate that has not
 * begun may end on the day it would have begun, and then never holds.
 */
export function judgeEnd(mandate: Dates, day: string, today: string): EndCode[] {
  if (mandateState(mandate, today) === 'ended') return ['ALREADY_ENDED'];
  if (!isPlainDate(day)) return ['END_INVALID'];
  const codes: EndCode[] = [];
  if (day < today) codes.push('END_IN_PAST');
  if (day < mandate.startsOn) codes.push('END_BEFORE_START');
  return codes;
}

/** The address of an organisation: its name in lower case, without accents, words joined by hyphens. */
export function organisationSlug(name: string): string {
  return slugWords(name).slice(0, 80);
}

/** Whether this stored slug was made from this name, now or by a release that dropped œ, ß and the like. */
export function isSlugOfName(slug: string, name: string): boolean {
  return slug === organisationSlug(name) || slug === unspelledWords(name).slice(0, 80);
}
