// What the team's and the company's writes of a contact keep from a successor.
import { type RawBuilder, sql } from 'kysely';
import { compareNames } from '#people/public.ts';
import type { ContactValues } from './fields.rules.ts';

/** Whether a form gives a successor the predecessor's phone number, only because it was filled in. */
export function inheritsPhone(
  before: Pick<ContactValues, 'name' | 'phone'> | null | undefined,
  { name, phone }: Pick<ContactValues, 'name' | 'phone'>,
): boolean {
  return phone !== null && before?.phone === phone && compareNames(before.name, name) === 'other';
}

/** The next `founder_name` of a contact who gets this name: a consent to be shown holds for one name. */
export function consentUnder(name: string | null): RawBuilder<string | null> {
  return sql`case when founder_name = ${name} then founder_name end`;
}
