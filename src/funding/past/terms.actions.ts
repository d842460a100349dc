// An investment's stake and co-investors, as a row gives them.

import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import type { KnownAward } from './likeness.rules.ts';
import { columnNames } from './messages.ts';
import { stakeQuestion } from './questions.messages.ts';
import type { ReadRows } from './rows.actions.ts';
import { type AwardRow, type InvestmentTerms, type RowFault, storedWords } from './rules.ts';

/** In hundredths of a per cent. A spreadsheet may write 20 % as 0.2. */
function stakeOf(row: ImportRow, file: ImportFile): number | null | false {
  const text = row.cell('stake');
  const read = saysNothing(text) ? 0 : numberIn(text, 'percent', null, Infinity);
  if (read === 0) return null;
  const isFraction = read <= 1 && !text.includes('%') && file.ask(stakeQuestion, text) === 'fraction';
  const stake = Math.round(read * (isFraction ? 10_000 : 100));
  return stake >= 1 && stake <= 10_000 && stake;
}

function withOwnTerms(row: AwardRow, file: ImportFile): AwardRow | RowFault {
  const { cells } = row;
  const [stake, cents, names] = [stakeOf(cells, file), cells.amount('privateMoney'), cells.cell('partners')];
  if (stake === false) return 'STAKE_INVALID';
  if (cents === false) return 'PRIVATE_MONEY_INVALID';
  if (names.length > 256) return 'TOO_LONG';
  const name = saysNothing(names) ? null : names;
  const partners = cents || name ? [{ name: name ?? storedWords.partners, cents: cents || null }] : [];
  return stake === null && partners.length === 0 ? row : { ...row, terms: { stake, partners } };
}

export function withTerms(read: ReadRows, file: ImportFile): ReadRows {
  return new Map(
    [...read].map(([cells, row]) => [cells, typeof row === 'string' ? row : withOwnTerms(row, file)]),
  );
}

/** Undefined if its rows add nothing. A file never replaces a recorded stake or co-investor. */
export function addedTerms({ rows, recorded, instrument }: KnownAward): InvestmentTerms | undefined {
  const held = recorded?.proposal ?? { stake: null, partners: [] };
  const given = [held, ...rows.flatMap((row) => row.terms ?? [])];
  const stake = instrument === 'equity' ? (given.find((one) => one.stake !== null)?.stake ?? null) : null;
  const { partners } = given.find((one) => one.partners.length > 0) ?? held;
  return stake === held.stake && partners === held.partners ? undefined : { stake, partners };
}

export function termsText({ stake, partners }: InvestmentTerms, lang: Lang): string {
  return [
    ...(stake === null ? [] : [`${columnNames.stake[lang]} ${formatShare(stake, lang)}.`]),
    ...partners.map(({ cents }) => `${columnNames.privateMoney[lang]} ${formatAmount(cents, lang)}.`),
  ].join(' ');
}
