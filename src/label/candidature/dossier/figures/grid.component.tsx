// One row of the grid of figures: its fields, what they hold, and their layout.
import type { VNode } from 'preact';
import { privateFigureWords } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Drawing, Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Cited } from '../../../core/citation.component.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { reasonMax } from '../answers/rules.ts';
import { proposedCount, type RegisterCount } from './counts.rules.ts';
import { countText, FigureProof, figureText, saidFigure } from './figure.component.tsx';
import type { FigureRow } from './grid.queries.ts';
import { countUnits, gridWords, registerCountWords, saidCount } from './messages.ts';
import { evidenceSlug, type OfferedFigure } from './queries.ts';

export type Cell = 'figure' | 'value' | 'date' | 'source' | 'reason';

export function cellName({ indicator }: FigureRow, cell: Cell): string {
  return `${cell}-${indicator.key}`;
}

/** It holds the number that the person read, which the directory may no longer give. */
export function countOption({ counted, value }: RegisterCount): string {
  return `count:${counted}:${value}`;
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

/** What is known for this indicator comes first. */
function offers({ indicator, offered, count, otherCounts, others }: FigureRow, lang: Lang): Choice[] {
  const line = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' · ');
  const w = inLang(registerCountWords, lang);
  const known = (one: OfferedFigure): Choice => ({
    value: one.id,
    label: line(
      one.recordedAs?.[lang],
      figureText(saidFigure(one), lang),
      one.perimeter[lang],
      one.source?.publisher,
      one.asOf && formatPartialDate(one.asOf, lang),
    ),
  });
  const counted = (one: RegisterCount): Choice => ({
    value: countOption(one),
    label: line(
      countText(one, one === count ? indicator.unit : countUnits[one.counted], lang),
      one.counted === 'jobs' && w.coverage(one.known, one.all),
      one === count ? w.title : w.other,
    ),
  });
  return [
    ...(count ? [counted(count)] : []),
    ...offered.map(known),
    { value: 'none', label: dossierWords.figureNone[lang] },
    ...otherCounts.map(counted),
    ...others.map(known),
  ];
}

function cells(row: FigureRow, lang: Lang): Question[] {
  const w = inLang(dossierWords, lang);
  const unit = row.indicator.unit[lang];
  return [
    {
      kind: 'choice',
      name: cellName(row, 'figure'),
      label: w.figureChoose,
      prompt: w.figureNew,
      choices: offers(row, lang),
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
  /** The whole form of a typed figure. */
  readonly path: string;
  readonly row: FigureRow;
  readonly fields: readonly Question[];
}

function Help({ visit, path, row: { indicator, count } }: Pick<RowProps, 'visit' | 'path' | 'row'>): VNode {
  const { lang, href } = visit;
  const w = inLang(registerCountWords, lang);
  const proposed = proposedCount(evidenceSlug(indicator));
  const said = count && saidCount(count);
  const name = <span class="visually-hidden">, {indicator.name[lang]}</span>;
  return (
    <div class="teamwork-line">
      <a href={href(path)}>
        {gridWords.otherSource[lang]}
        {name}
      </a>
      <details>
        <summary>
          {gridWords.definition[lang]}
          {name}
        </summary>
        <p>{indicator.definition[lang]}</p>
        <Cited visit={visit} sources={indicator.sources} />
        {count && said && (
          <p>
            {w.title}. {said.definition[lang]} {w.perimeter} {said.perimeter[lang]}.{' '}
            <a href={href(count.path)}>{w.see}</a>
          </p>
        )}
        {!count && proposed && <p>{proposed === 'research' ? w.noResearch : w.nothing}</p>}
      </details>
    </div>
  );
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
        {indicator.name[lang]}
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
      <Help visit={visit} path={path} row={row} />
    </fieldset>
  );
}
