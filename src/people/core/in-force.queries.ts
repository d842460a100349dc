import { type RawBuilder, sql } from 'kysely';

/** The condition that the row aliased `mandate` is in force on that day: it has begun, and its end is later. */
export function inForceOn(day: string): RawBuilder<boolean> {
  return sql<boolean>`mandate.starts_on <= ${day} and (mandate.ends_on is null or mandate.ends_on > ${day})`;
}
