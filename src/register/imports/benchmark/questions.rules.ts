// What is asked about a list that may give findings: how it ranks the territory, and whether it names laureates.

import { plainWords } from '#kit/base/text.ts';
import { mostly, testedMax } from '#kit/imports/column-values.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { type Choices, type ColumnChoice, fieldOf } from '#kit/imports/target.ts';
import { inclusionContent } from '#register/actors/model/inclusion.rules.ts';
import { inBoth } from '#register/observatory/findings/model/finding.rules.ts';
import { columnsOf, locationReader } from '../perimeter/questions.rules.ts';
import { nationalLocations } from './companies.rules.ts';
import { summedValue } from './rows.rules.ts';
import { listWords as w } from './words.rules.ts';

const sampledRows = 5_000;

export async function looksNational(file: Pick<Review, 'target' | 'choices' | 'rows'>): Promise<boolean> {
  const step = Math.ceil(file.rows.length / sampledRows);
  const sample = file.rows.filter(({ line }) => line % step === 0);
  return (await nationalLocations(sample, columnsOf(file))) !== null;
}

/** Tells the rows of a national list that are not the territory's. */
export async function elsewhereIn(
  review: Review,
  perimeter: readonly string[],
): Promise<((row: ChosenRow) => boolean) | undefined> {
  if (perimeter.length === 0 || !(await looksNational(review))) return undefined;
  const locate = locationReader(columnsOf(review), perimeter);
  return (row) => locate(row).side !== 'inside';
}

const identifier = /\b(?:codes?|id|identifiant|sire[nt]|tel|telephone|postale?|latitude|longitude)\b|%/;

/** A company's amounts and headcount are left out, since the directory may have to hide them. */
function canBeSummed({ target, rows }: Review, column: ColumnChoice): boolean {
  const field = fieldOf(target, column);
  if (field && (!/^(?:column|figure):/.test(field.name) || field.type === 'amount' || field.isWhole))
    return false;
  if (column.undated || column.heading === '' || identifier.test(plainWords(column.heading))) return false;
  const cells = rows.filled(column.index).slice(0, testedMax);
  return (
    2 * cells.filter((cell) => summedValue(cell) !== null).length > cells.length && !mostly('year', cells)
  );
}

export async function askAboutRanks(review: Review): Promise<void> {
  if (!(await looksNational(review))) return;
  const columns = review.choices.columns
    .filter((column) => canBeSummed(review, column))
    .map(({ heading }) => ({ value: heading, label: inBoth(() => heading) }));
  const { ask } = review.questions;
  if (columns.length > 0)
    ask({
      name: 'summed',
      label: w.summed,
      hint: w.summedHint,
      options: [{ value: '', label: w.rowsOnly }, ...columns],
      suggested: '',
      remembered: true,
    });
  ask({
    name: 'word',
    label: w.word,
    hint: w.wordHint,
    options: [],
    isText: true,
    suggested: '',
    remembered: true,
  });
  const options = [
    { value: 'add', label: w.addRows },
    { value: 'count', label: w.countRows },
  ];
  ask({ name: 'ownRows', label: w.ownRows, options, suggested: 'add', remembered: true });
}

const indexWords = /\b(?:next ?40|ft ?120|french tech (?:40 )?120)\b/;
const awardWords = /\b(?:laureate?s|palmares|winners|awards?|prix|concours|trophees?)\b/;

/** Other lists can say the same with their reason for inclusion. */
export function askAboutLaureates({ choices, questions }: Review, fileName: string, title: string): void {
  const text = plainWords(`${fileName} ${title}`);
  if (choices.answers['inclusion'] || !(indexWords.test(text) || awardWords.test(text))) return;
  questions.ask({
    name: 'laureates',
    label: w.laureates,
    options: [
      { value: 'yes', label: w.markLaureates },
      { value: 'no', label: w.noLaureates },
    ],
    suggested: indexWords.test(text) ? 'yes' : 'no',
    ifNotShown: 'no',
  });
  const suggested = title.replace(/\.(?:csv|tsv|xlsx?|ods)$/i, '').replaceAll('_', ' ');
  questions.ask({ name: 'award', label: w.award, hint: w.awardHint, options: [], isText: true, suggested });
}

/** The reason for inclusion of the rows that give none. */
export function listInclusion({ answers: { inclusion, laureates, award } }: Choices): string | null {
  return inclusion || (laureates === 'yes' && award ? inclusionContent('laureate_of', award) : null);
}
