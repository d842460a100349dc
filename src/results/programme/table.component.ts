// The cells of the table of territories, the same on the page and in the PDF.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { verdictText } from '#register/public.ts';
import { type Figure, type FigureKey, knownFigure } from '../core/figure.rules.ts';
import { resultWords } from '../core/messages.ts';
import { yearsBetween } from '../core/progress.rules.ts';
import { coverageText, figuresText, nameText, valueText } from '../core/wording.component.ts';
import { programmeWords } from './messages.ts';
import type { ProgrammeResults } from './rules.ts';
import type { TerritoryRow } from './territories.rules.ts';

export interface Cell {
  readonly text: string;
  readonly href: string | null;
  readonly note?: string;
  /** Of the way from the baseline to the target. */
  readonly share?: number | null;
}

interface TableColumn {
  readonly head: string;
  /** A row that has this figure without a value says that it is not known. To any other, the column does not apply. */
  readonly key: FigureKey;
  readonly cell: (figures: readonly Figure[]) => Cell | null;
}

function plainCell(figures: readonly Figure[], key: FigureKey, lang: Lang): Cell | null {
  const figure = knownFigure(figures, key);
  if (!figure) return null;
  return {
    text: valueText(figure, lang),
    href: figure.href,
    note: key === 'commitmentsKept' ? coverageText(figure, lang) : '',
  };
}

function jobsCell(figures: readonly Figure[], lang: Lang): Cell | null {
  const w = inLang(programmeWords, lang);
  const declared = knownFigure(figures, 'jobsDeclared');
  const whole =
    knownFigure(figures, 'jobsTotal') ??
    (figures.some((one) => one.key === 'listedJobs')
      ? (declared ?? knownFigure(figures, 'jobsCounted'))
      : undefined);
  // A row without a label has no start, nor has a total that includes territories without one.
  if (whole && whole.value !== knownFigure(figures, 'jobsPresent')?.value)
    return {
      text: valueText(whole, lang),
      href: whole.href,
      note: coverageText({ ...whole, declared: declared?.value ?? null }, lang),
    };
  const listed = plainCell(figures, 'listedJobs', lang);
  const earlier = knownFigure(figures, 'earlierJobs');
  if (listed && earlier) {
    const note = `${earlier.date} → ${knownFigure(figures, 'listedJobs')?.date}`;
    return { ...listed, text: `${valueText(earlier, lang)} → ${listed.text}`, note };
  }
  if (listed) return { ...listed, note: w.allOrganisations };
  const [baseline, present, target] = (['jobsBaseline', 'jobsPresent', 'jobsTarget'] as const).map((key) =>
    knownFigure(figures, key),
  );
  const first = baseline ?? present ?? target;
  if (!first) return null;
  const levels = [baseline, present].flatMap((one) => (one ? valueText(one, lang) : []));
  const added = knownFigure(figures, 'jobsListed');
  // On one line, so that "not reached" is not read as "reached".
  const verdict =
    target?.verdict && verdictText(target.verdict, lang, target.hasTimeLeft).replaceAll(' ', '\u00a0');
  const notes = [
    yearsBetween(baseline?.years, present?.years),
    declared && resultWords.declared[lang],
    baseline?.isRestated && resultWords.restated[lang],
    added?.value && w.newlyListed(valueText(added, lang)),
    target && resultWords.target[lang]([valueText(target, lang), verdict].filter(Boolean).join(', ')),
    baseline && !present && resultWords.notMeasured[lang],
  ];

  return {
    text: levels.join(' → ') || resultWords.unknown[lang],
    href: first.href,
    note: notes.filter(Boolean).join(' · '),
    share: target?.verdict?.progress ?? null,
  };
}

/** The declared growth, then what the site that took over counts. */
function jobsWithDeclared(figures: readonly Figure[], lang: Lang): Cell | null {
  const cell = jobsCell(figures, lang);
  const declared = (['jobsFirstDeclared', 'jobsLastDeclared'] as const).flatMap(
    (key) => knownFigure(figures, key) ?? [],
  );
  if (!cell || declared.length === 0) return cell;
  const before = programmeWords.formerly[lang](
    declared.map((one) => valueText(one, lang)).join(' → '),
    yearsBetween(...declared.map((one) => one.years)),
  );
  return { ...cell, note: [cell.note, before].filter(Boolean).join(' · ') };
}

function raisedCell(figures: readonly Figure[], lang: Lang): Cell | null {
  const raised = knownFigure(figures, 'listedRaised');
  return raised ? { text: valueText(raised, lang), href: raised.href, note: raised.date ?? '' } : null;
}

/** To the cent, so that a reader can add up the column. */
function paidCell(figures: readonly Figure[], lang: Lang): Cell | null {
  const [paid, recovered] = [knownFigure(figures, 'paid'), knownFigure(figures, 'recovered')];
  if (!paid) return null;
  const exact = ({ value }: Figure): string => formatAmount(value === null ? null : BigInt(value), lang);
  const note = recovered?.value
    ? resultWords.including[lang](`${exact(recovered)} ${nameText(recovered, lang)}`)
    : '';
  return { text: exact(paid), href: paid.href, note };
}

function planCell(figures: readonly Figure[], lang: Lang): Cell | null {
  const cell = plainCell(figures, 'actionsOnCourse', lang);
  const details = (['actionsLate', 'actionsSilent', 'planSpent', 'planReceived'] as const).flatMap((key) =>
    figures.filter((one) => one.key === key && one.value),
  );
  return cell && { ...cell, note: figuresText(details, lang) };
}

/** Those in which something is known. */
export function tableColumns(
  { territories, total, isRehearsal }: ProgrammeResults,
  lang: Lang,
): TableColumn[] {
  const w = inLang(programmeWords, lang);
  const plain = (head: string, key: FigureKey): TableColumn => ({
    head,
    key,
    cell: (figures) => plainCell(figures, key, lang),
  });
  const columns: TableColumn[] = [
    { head: w.jobs, key: 'jobsPresent', cell: (figures) => jobsWithDeclared(figures, lang) },
    plain(w.same, 'jobsSame'),
    { head: w.raised, key: 'listedRaised', cell: (figures) => raisedCell(figures, lang) },
    plain(w.kept, 'commitmentsKept'),
    { head: w.onCourse, key: 'actionsOnCourse', cell: (figures) => planCell(figures, lang) },
    {
      head: isRehearsal ? w.paidFictitious : w.paid,
      key: 'paid',
      cell: (figures) => paidCell(figures, lang),
    },
  ];
  return columns.filter(({ cell }) => cell(total) || territories.some((row) => cell(row.figures)));
}

/** « Elsewhere », where a ledger is kept, and the total. */
export function closingRows({ elsewhere, total }: ProgrammeResults): {
  elsewhere: TerritoryRow[];
  total: TerritoryRow;
} {
  const row = { territoryId: null, key: '', label: null, href: null };
  return {
    elsewhere: knownFigure(elsewhere, 'paid')
      ? [{ ...row, name: programmeWords.elsewhere, figures: elsewhere }]
      : [],
    total: { ...row, name: resultWords.total, figures: total.filter((one) => one.value !== null) },
  };
}
