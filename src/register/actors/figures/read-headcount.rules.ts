import type { NumberNotation } from '#kit/base/parse-number.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { readBracket, withoutPeopleNoun } from './data/bracket.rules.ts';
import { type NumberFault, type ReadNumber, readNumber } from './read-number.rules.ts';

/** As `readNumber`, for people: a bracket such as « +250 » is kept in words, and « 12 salariés » is 12. */
export function readHeadcount(
  text: string,
  powerOfTen = 0,
  mark: NumberNotation = null,
): Result<ReadNumber, NumberFault> {
  const words = tidyValue(text);
  if (words.length <= 100 && readBracket(words)) return ok({ is: 'words', words });
  const read = readNumber(words, 'count', powerOfTen, mark);
  return read.ok ? read : readNumber(withoutPeopleNoun(words), 'count', powerOfTen, mark);
}
