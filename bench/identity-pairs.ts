// Scores the rule of identity on labelled pairs of companies.
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { compareIdentities, type Identity, identityOf } from '#register/actors/actors/identity.rules.ts';
import { readPlace } from '#register/actors/actors/read-place.rules.ts';
import { SiteBearers } from '#register/actors/actors/site-bearers.rules.ts';

type PairRow = Readonly<Record<string, string>>;

export interface PairScores {
  readonly pairs: number;
  /** From 0 to 1. A pair is found if the rule joins it or asks about it. */
  readonly precision: number;
  readonly recall: number;
  /** The pairs that are joined without a question, and how many of them are two companies. */
  readonly joined: number;
  readonly wronglyJoined: number;
}

/** A town that an import would not resolve is unknown here too. */
function sideOf(row: PairRow, side: 'a' | 'b'): Identity {
  const { commune, abroad } = readPlace({ commune: row[`town_${side}`] ?? '' });
  return identityOf({
    name: row[`name_${side}`] ?? '',
    names: [],
    sirens: [],
    websites: [row[`site_${side}`] ?? ''],
    communeCode: commune?.code ?? null,
    country: abroad?.country,
  });
}

/** `path`: a CSV file with `label` (`same` or `different`), then `name_`, `site_` and `town_` for sides `a` and `b`. */
export function scoreIdentityPairs(path: string): PairScores {
  const rows: PairRow[] = parse(readFileSync(path), { columns: true, bom: true });
  const pairs = rows.map((row) => ({
    isSame: row['label'] === 'same',
    a: sideOf(row, 'a'),
    b: sideOf(row, 'b'),
  }));
  const bearers = new SiteBearers();
  for (const side of pairs.flatMap(({ a, b }) => [a, b])) bearers.add(side);
  const context = { isShared: (address: string) => bearers.isShared(address), sirenBearers: () => 0 };
  const judged = pairs.map(({ isSame, a, b }) => ({ isSame, ...compareIdentities(a, b, context) }));
  const found = judged.filter(({ is }) => is !== 'different');
  const joined = judged.filter(({ is }) => is === 'same');
  const right = found.filter(({ isSame }) => isSame).length;
  return {
    pairs: pairs.length,
    precision: right / found.length,
    recall: right / pairs.filter(({ isSame }) => isSame).length,
    joined: joined.length,
    wronglyJoined: joined.filter(({ isSame }) => !isSame).length,
  };
}
