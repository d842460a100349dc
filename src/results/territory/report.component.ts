// The results as a section of the territory's annual report, which stores them when it is published.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { both, type Measure, noText } from '#reports/public.ts';
import { type FigureKey, knownFigure } from '../core/figure.rules.ts';
import { figureWords } from '../core/figures.messages.ts';
import { resultWords } from '../core/messages.ts';
import { periodOf } from '../core/period.rules.ts';
import { changeHeadlines } from '../core/progress.rules.ts';
import { coverageText, figureText, splitRows, titleText, valueText } from '../core/wording.component.ts';
import { indicatorTable, pledgeTable, type TextTable } from './content.component.ts';
import { territoryWords as w } from './messages.ts';
import { readOwnResults } from './queries.ts';
import type { LabelResults } from './rules.ts';

function noteOf({ period, office }: LabelResults, key: FigureKey, today: string): Measure['note'] {
  return {
    definition: figureWords[key].definition,
    source: figureWords[key].source,
    perimeter: both((lang) => w.perimeter[lang](formatPartialDate(period.day, lang))),
    coverage: noText,
    day: key === 'paid' && office ? office.readOn : today,
  };
}

function figureMeasure(results: LabelResults, key: FigureKey, today: string): Measure[] {
  const figure = knownFigure(results.figures, key);
  if (!figure) return [];
  const recovered = key === 'paid' ? knownFigure(results.figures, 'recovered') : undefined;
  const basis = both((lang) =>
    recovered?.value ? resultWords.including[lang](figureText(recovered, lang)) : coverageText(figure, lang),
  );
  return [
    {
      key: `results-${key}`,
      section: 'results',
      label: key === 'paid' ? w.paidInReport : both((lang) => titleText(key, lang)),
      display: { kind: 'figure', text: both((lang) => valueText(figure, lang)) },
      basis: basis.fr ? basis : undefined,
      isIncomparable: true,
      note: noteOf(results, key, today),
    },
  ];
}

function tableMeasure(
  key: string,
  label: Said,
  note: Measure['note'],
  tableIn: (lang: Lang) => TextTable,
): Measure[] {
  const [fr, en] = [tableIn('fr'), tableIn('en')];
  if (fr.rows.length === 0) return [];
  const paired = (french: readonly string[], english: readonly string[] = []): Said[] =>
    french.map((text, rank) => ({ fr: text, en: english[rank] ?? text }));
  const rows = fr.rows.map((row, rank) => paired(row, en.rows[rank]));
  return [
    {
      key: `results-${key}`,
      section: 'results',
      label,
      note,
      display: { kind: 'table', head: paired(fr.head, en.head), rows },
    },
  ];
}

/** None unless the territory had its label at the end of that year. A report counts real money only. */
export async function labelMeasures(
  { ctx, site }: Pick<Visit, 'ctx' | 'site'>,
  year: number,
): Promise<Measure[]> {
  const today = civilDay(ctx.now());
  const results = await readOwnResults(ctx, site, periodOf(today, year, 'reels'));
  if (!results?.label || results.label.state === 'ended') return [];
  const note = (key: FigureKey): Measure['note'] => noteOf(results, key, today);
  return [
    ...([...changeHeadlines(results.figures), 'commitmentsKept', 'paid', 'champions'] as const).flatMap(
      (key) => figureMeasure(results, key, today),
    ),
    ...tableMeasure('indicators', w.indicators, note('jobsPresent'), (lang) => indicatorTable(results, lang)),
    ...tableMeasure('split', resultWords.split, note('jobsChange'), (lang) => ({
      head: resultWords.splitHead[lang],
      rows: splitRows(results.figures, lang),
    })),
    ...tableMeasure('pledges', w.pledges, note('commitmentsKept'), (lang) =>
      pledgeTable(results.commitments, lang),
    ),
  ];
}
