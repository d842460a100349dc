// One row of the grid of figures: its fields, what they hold, and their layout.
import type { VNode } from 'preact';
import { privateFigureWords } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Drawing, Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { reasonMax } from '../answers/rules.ts';
import type { RegisterCount } from './counts.queries.ts';
import { countText, FigureProof, figureText, saidFigure } from './figure.component.tsx';
import type { FigureRow } from './grid.queries.ts';
import { gridWords, registerCountWords } from './messages.ts';
import type { OfferedFigure } from './queries.ts';

export type Cell = 'figure' | 'value' | 'date' | 'source' | 'reason';

export function cellName({ indicator }: FigureRow, cell: Cell): string {
  return `${cell}-${indicator.key}`;
}

/** It holds the number that the person read, which the directory may no longer give. */
export function countOption({ value }: RegisterCount): string {
  return `count:${value}`;
}

function presented({ offered, saved }: FigureRow): OfferedFigure | undefined {
  return offered.find(({ id }) => id === saved?.figureId);
}

export function savedCells(row: FigureRow): Record<string, string> {
  const reason = row.saved?.blankReason ?? '';
  return {
    [cellName(row, 'figure')]: presented(row)?.id ?? (reason && 'none'),
    [cellName(row, 'reason')]: reason,
  };
}

function offers({ indicator, offered, count }: FigureRow, lang: Lang): Choice[] {
  const line = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' · ');
  const w = inLang(registerCountWords, lang);
  const known = offered.map((one) => ({
    value: one.id,
    label: line(
      figureText(saidFigure(one), lang),
      one.perimeter[lang],
      one.source?.publisher,
      one.asOf && formatPartialDate(one.asOf, lang),
    ),
  }));
  if (!count) return known;
  const label = line(
    countText(count, indicator.unit, lang),
    count.counted === 'jobs' && w.coverage(count.known, count.all),
    w.title,
  );
  return [{ value: countOption(count), label }, ...known];
}

function cells(row: FigureRow, lang: Lang): Question[] {
  const w = inLang(dossierWords, lang);
  const choices = offers(row, lang);
  const unit = row.indicator.unit[lang];
  return [
    {
      kind: 'choice',
      name: cellName(row, 'figure'),
      label: w.figureChoose,
      prompt: w.figureNew,
      choices: [...choices, { value: 'none', label: w.figureNone }],
    },
    {
      kind: 'text',
      name: cellName(row, 'value'),
      label: registerCountWords.value[lang] + (unit && ` (${unit})`),
      hasDecimals: true,
    },
    { kind: 'date', name: cellName(row, 'date'), label: w.date },
    { kind: 'text', name: cellName(row, 'source'), label: w.sourceName },
    { kind: 'long', name: cellName(row, 'reason'), label: w.blankReason, lines: 1, lengthMax: reasonMax },
  ];
}

/** A fault names a field with its indicator, which the row shows once. */
export function rowQuestion(visit: Visit, path: string, row: FigureRow): Question {
  const label = row.indicator.name[visit.lang];
  const fields = cells(row, visit.lang);
  return {
    kind: 'custom',
    name: row.indicator.key,
    label,
    questions: fields.map((one) => ({ ...one, label: `${label}, ${one.label}` })),
    draw: ({ ask }) => (
      <Row visit={visit} path={`${path}/${row.indicator.key}`} row={row} fields={fields} ask={ask} />
    ),
  };
}

interface RowProps extends Pick<Drawing, 'ask'> {
  readonly visit: Visit;
  /** The indicator's own page. */
  readonly path: string;
  readonly row: FigureRow;
  readonly fields: readonly Question[];
}

function Row({ visit, path, row, fields, ask }: RowProps): VNode {
  const { lang, href } = visit;
  const { indicator, saved, waiver } = row;
  const figure = presented(row);
  const [offer, ...others] = [
    ...(row.count ? [countText(row.count, indicator.unit, lang)] : []),
    ...row.offered.map((one) => figureText(saidFigure(one), lang)),
  ];
  return (
    <fieldset class="figure-row" id={`chiffre-${indicator.key}`}>
      <legend>
        <a href={href(path)}>{indicator.name[lang]}</a>
        {!saved && offer && <span class="muted">{gridWords.offers[lang](offer, others.length)}</span>}
      </legend>
      {fields.map(ask)}
      {figure && (
        <div class="figure-row-proof">
          <FigureProof visit={visit} figure={{ ...saidFigure(figure), note: null }} />
          {figure.isPrivate && (
            <a href={href(`${path}?saisie=${figure.id}`)}>{privateFigureWords.correctFigure[lang]}</a>
          )}
        </div>
      )}
      {saved?.figureId && !figure && <p class="field-error">{dossierWords.figureReplaced[lang]}</p>}
      {waiver && <WaiverNote visit={visit} waiver={waiver} />}
    </fieldset>
  );
}
