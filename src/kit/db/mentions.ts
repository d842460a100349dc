import { type RawBuilder, sql } from 'kysely';

/** SQL condition: this text or JSON holds one of these names or addresses. Case, and kinds of space or apostrophe, make no difference. */
export function mentionsAny(value: RawBuilder<unknown>, terms: readonly string[]): RawBuilder<boolean> {
  if (terms.length === 0) return sql`false`;
  const spellings = terms.flatMap((term) => [term, JSON.stringify(term).slice(1, -1)]);
  const patterns = [...new Set(spellings)].map((term) =>
    term
      .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      .replace(/['’]/g, "['’]")
      .replace(/\s+/g, '[[:space:]\u00a0\u202f]+'),
  );
  // The start is left open: in JSON, a name may follow the `n` of a line break.
  const pattern = `(?:${patterns.join('|')})(?:$|[^[:alnum:]])`;
  return sql`lower((${value})::text) ~ lower(${pattern})`;
}
