import { type RawBuilder, sql } from 'kysely';
import { withoutAccents } from '../base/accents.ts';
import { spelled } from '../base/text.ts';

function characters(first: number, last: number): string[] {
  return Array.from({ length: last - first + 1 }, (_, at) => String.fromCodePoint(first + at));
}

/** Unicode's accented Latin letters, by plain letter. */
const accented = Map.groupBy([...characters(0xc0, 0x24f), ...characters(0x1e00, 0x1eff)], withoutAccents);

const spaces = '[:space:]\u00a0\u202f';

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/['’]/g, "['’]");
}

/** A PostgreSQL pattern for this name in lower-case text, with or without accents, ligatures and hyphens. */
export function namePattern(name: string): string {
  const letterPattern = (letter: string): string => {
    const plain = withoutAccents(letter);
    return /\p{L}/u.test(letter)
      ? `[${letter}${plain}${accented.get(plain)?.join('') ?? ''}]`
      : escaped(letter);
  };
  const partPattern = (part: string): string => {
    const letters = [...part].map(letterPattern).join('');
    return part === 'oe' || part === 'ae' ? `(?:${letters}|${part === 'oe' ? 'œ' : 'æ'})` : letters;
  };
  return name
    .normalize('NFC')
    .toLowerCase()
    .split(/[\s-]+/)
    .map((word) => word.replace(/[œæ]/g, spelled).replace(/[oa]e|./gu, partPattern))
    .join(`[${spaces}-]+`);
}

/** A name as typed, and with the surname first, as a bank writes it. */
export function nameOrders(name: string): string[] {
  return [name, name.replace(/^(\S+) (.+)$/, '$2 $1'), name.replace(/^(.+) (\S+)$/, '$2 $1')];
}

/** SQL condition: this text or JSON holds one of these names or addresses. Case, and kinds of space or apostrophe, make no difference. */
export function mentionsAny(value: RawBuilder<unknown>, terms: readonly string[]): RawBuilder<boolean> {
  if (terms.length === 0) return sql`false`;
  const spellings = terms.flatMap((term) => [term, JSON.stringify(term).slice(1, -1)]);
  const patterns = [...new Set(spellings)].flatMap((term) => [
    escaped(term).replace(/\s+/g, `[${spaces}]+`),
    // Only a full name is also read without its accents: « Côme » is not "come".
    ...(/\s/.test(term) ? [namePattern(term)] : []),
  ]);
  // In JSON, a name may follow the `n` of a line break.
  const pattern = `(?:^|[^[:alnum:]]|\\\\[nrt])(?:${patterns.join('|')})(?:$|[^[:alnum:]])`;
  return sql`lower((${value})::text) ~ lower(${pattern})`;
}

interface MentionedPerson {
  readonly addresses: readonly string[];
  readonly terms: readonly string[];
  readonly namesakes: readonly string[];
}

/**
 * SQL condition: this text holds one of the person's addresses, or their name and nothing that points to a namesake. A namesake's
 * address in the text does, and so does `isNamesakes`, a condition on its row.
 */
export function mentionsPerson(
  value: RawBuilder<unknown>,
  { addresses, terms, namesakes }: MentionedPerson,
  isNamesakes: RawBuilder<unknown> = sql`false`,
): RawBuilder<boolean> {
  if (namesakes.length === 0) return mentionsAny(value, terms);
  return sql`case when ${mentionsAny(value, terms)}
    then ${mentionsAny(value, addresses)} or (${mentionsAny(value, namesakes)} or ${isNamesakes}) is not true else false end`;
}
