import { type RawBuilder, sql } from 'kysely';

/** SQL condition: an erasure closed the link whose hash is in this column. */
export function isClosedLink(hashColumn: string): RawBuilder<boolean> {
  return sql<boolean>`exists (select from people.closed_link as closed where closed.token_hash = ${sql.ref(hashColumn)})`;
}

/** The opposite. Every look-up of a personal link has it, so that a closed link answers as an unknown one. */
export function isNotClosedLink(hashColumn: string): RawBuilder<boolean> {
  return sql<boolean>`not ${isClosedLink(hashColumn)}`;
}
