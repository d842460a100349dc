// Finds a list's headcounts and stages, and tells the amounts that are no year's figure.
import type { Sequence } from '#kit/base/sequence.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { testedMax } from '#kit/imports/column-values.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { declaredStageKey, furthestStage, type Stage } from '#register/actors/figures/data/stage.rules.ts';
import { readTypeOrKind } from '../facts-target.rules.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

const staffWords = /\b(?:employ|salari|effectif|staff|headcount|workforce|collaborat|etp\b|fte\b)/i;
const sizeHeading = /\b(?:taille|size|equipe|team|people|personnel)\b/;
const otherCount =
  /\b(?:ages?|ans|years?|mois|months?|jours|days|ca|chiffre|revenues?|turnover|montant|amount|ticket|deal|budget|prix|price|valo\w*|valuation|fund\w*|clients?|customers?|users?|utilisateurs?|membres|etudiants?|students?|femmes|women|r d|tech|recrut\w+|embauches?|hir\w+|crees?|prevus?|planned|growth|croissance|surface|score|trl|stand)\b/;
/** Where the brackets of INSEE, LinkedIn and their like end. */
const usualEnds: ReadonlySet<number> = new Set(
  [2, 5, 10, 20, 50, 100, 200, 250, 500, 1_000, 2_000, 5_000, 10_000, Infinity].flatMap((end) => [
    end - 1,
    end,
  ]),
);

/** Whether a column counts in brackets, at least in part: "11-50 employees" beside "1 employee". */
export function holdsBrackets(cells: Sequence<string>): boolean {
  const first = cells.slice(0, testedMax).filter((cell) => /\d/.test(cell));
  const isCount = (cell: string): boolean => /^\d[\d ]*\p{L}*$/u.test(cell) || readBracket(cell) !== null;
  return shareOf(first, readBracket) >= 0.25 && shareOf(first, isCount) > 0.6;
}

/** Plain numbers could count anything, so their heading must say nothing else. */
function namesStaffOnly(words: string): boolean {
  const subject = words.replace(
    /\b(?:\d+|n|nb|num|nombre|number|count|of|de?|l|en|total|current|actuel)\b| /g,
    '',
  );
  return /^(?:employe+s?|collaborateurs|effectifs?|staff|workforce|ftes?|teamsize|tailleequipe)$/.test(
    subject,
  );
}

function holdsHeadcounts({ heading, words, cells }: Sample): boolean {
  if (otherCount.test(words) || /[%€$£]/.test(heading) || yearsOfHeading(heading).length > 1) return false;
  if (shareOf(cells, (cell) => /\d/.test(cell)) <= 0.5) return false;
  if (shareOf(cells, (cell) => /^\d+ \p{L}+$/u.test(cell) && staffWords.test(cell)) > 0.5) return true;
  if (!holdsBrackets(cells))
    return namesStaffOnly(words) && shareOf(cells, (cell) => /^\d+$/.test(cell)) > 0.8;
  if ([words, ...cells].some((text) => staffWords.test(text)) || sizeHeading.test(words)) return true;
  const ends = [...new Set(cells.flatMap((cell) => readBracket(cell)?.high ?? []))];
  return ends.length > 1 && ends.every((end) => usualEnds.has(end)) && Math.max(...ends) >= 49;
}

/** One column for each year that the headings name, and one without a year. `field` is the territory's headcount. */
export function headcountColumns(samples: readonly Sample[], field: string | undefined): Changes {
  if (field === undefined) return [];
  const candidates = [
    ...samples.filter((one) => one.field === field),
    ...samples.filter((one) => one.field === null && holdsHeadcounts(one)),
  ];
  const byYear = Map.groupBy(candidates, ({ heading }) => yearsOfHeading(heading)[0]);
  return [...byYear.values()].flatMap(([first]) => (first ? [[first.index, field] as const] : []));
}

/** Whether funds raised without a year may be one year's. A total is not, nor is a column with ranges, stages or free text. */
export function mayBeYearly(heading: string, cells: Sequence<string>): boolean {
  const isAmount = (cell: string): boolean =>
    /^\D{0,4}\d[\d\s.,'’]*\D{0,18}$/.test(cell) || saysNothing(cell);
  return !/tota/i.test(heading) && shareOf(cells.slice(0, testedMax), isAmount) >= 0.95;
}

export const stageField = `column:choice:${declaredStageKey}`;

export function readStage(cell: string): Stage | null {
  return furthestStage([readTypeOrKind(cell)]);
}

const otherStage =
  /\b(?:next|prochain\w*|\w*cherch\w+|vise\w*|cibl\w+|prevu\w*|en cours|target\w*|seeking|looking|\w*raising|invest\w*|entree|entry|first|premier\w*|deal)\b/;

/** The round that a company seeks, or at which an investor comes in, is not its stage. A lone letter may be any grade. */
export function stageColumn(samples: readonly Sample[]): Changes {
  if (samples.some(({ field }) => field === stageField)) return [];
  const found = samples.find(
    ({ field, words, cells }) =>
      field === null &&
      !otherStage.test(words) &&
      shareOf(cells, (cell) => cell.length > 2 && readStage(cell)) >= 0.75,
  );
  return found ? [[found.index, stageField]] : [];
}
