import { Fragment } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import type { Sketch } from '../charts/drawing.component.tsx';
import { fitted } from '../charts/placement.rules.ts';
import { lowerBoundWords } from '../figures/lower-bounds.rules.ts';
import { definitionText } from '../figures/table.component.tsx';
import { sumSaid, sumShort } from '../figures/totals.rules.ts';
import { everyActor } from '../model/filters.rules.ts';
import { periodSaid } from '../model/indicator.rules.ts';
import { addressWith } from '../model/pictures.rules.ts';
import { comparisonWords } from './comparison.messages.ts';
import type { ComparedSide, Comparison } from './comparison.queries.ts';
import type { ComparedLine, Known } from './comparison.rules.ts';
import { PerimeterSelect } from './form.component.tsx';
import { dashboardWords } from './messages.ts';
import { dashboardExtra, type Perimeter } from './request.rules.ts';

type ComparisonFormProps = {
  visit: Visit;
  comparison: Comparison;
  views: readonly { readonly token: string; readonly name: Perimeter['name'] }[];
};

/** Two sides: where, when, which figure. Sent by GET: a comparison is an address. */
export function ComparisonForm({ visit, comparison, views }: ComparisonFormProps) {
  const w = inLang(comparisonWords, visit.lang);
  return (
    <form
      class="panel graph-form"
      method="get"
      action={visit.href('/acteurs/comparaison')}
      aria-label={w.compare}
    >
      <div class="columns">
        <SideFields {...{ visit, comparison, views }} side="a" />
        <SideFields {...{ visit, comparison, views }} side="b" />
      </div>
      <button class="button" type="submit">
        {w.compare}
      </button>
    </form>
  );
}

function SideFields({ visit, comparison, views, side }: ComparisonFormProps & { side: 'a' | 'b' }) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const choice = comparison.choices[side === 'a' ? 0 : 1];
  const figures = [
    { code: '', name: w.everyFigure },
    { code: 'actives', name: dashboardWords.active[lang] },
    { code: 'creations', name: dashboardWords.created[lang] },
    ...comparison.indicators.map((one) => ({ code: one.code, name: one.name[lang] })),
  ];
  return (
    <fieldset>
      <legend>{side === 'a' ? w.sideA : w.sideB}</legend>
      <div class="stack" data-gap="small">
        <div class="field">
          <label for={side}>{w.perimeter}</label>
          <PerimeterSelect
            visit={visit}
            name={side}
            places={comparison.places}
            chosen={choice.token}
            views={views}
          />
        </div>
        <div class="field">
          <label for={`annee-${side}`}>{w.year}</label>
          <input
            id={`annee-${side}`}
            name={`annee-${side}`}
            type="text"
            inputmode="numeric"
            maxlength={4}
            size={6}
            value={String(choice.year)}
          />
        </div>
        <div class="field">
          <label for={`chiffre-${side}`}>{w.figure}</label>
          <select id={`chiffre-${side}`} name={`chiffre-${side}`}>
            {figures.map(({ code, name }) => (
              <option key={code} value={code} selected={code === choice.figure}>
                {name}
              </option>
            ))}
          </select>
        </div>
      </div>
    </fieldset>
  );
}

/** Where to start from: two years of everything, and the two largest groups of towns. */
export function Suggestions({ visit, comparison }: Pick<ComparisonFormProps, 'visit' | 'comparison'>) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const { places, choices } = comparison;
  const { year } = choices[0];
  const [first, second] = places.each;
  const links = [
    {
      label: w.versus(w.side(places.register.name[lang], String(year - 5)), String(year)),
      path: `/acteurs/comparaison?a=&annee-a=${year - 5}&b=&annee-b=${year}`,
    },
    ...(first && second
      ? [
          {
            label: w.side(w.versus(first.name[lang], second.name[lang]), String(year)),
            path: `/acteurs/comparaison?a=${first.token}&annee-a=${year}&b=${second.token}&annee-b=${year}`,
          },
        ]
      : []),
  ];
  return (
    <div class="empty">
      <p>{w.nothingYet}</p>
      <p>
        {w.nothingHint}
        {links.map(({ label, path }) => (
          <Fragment key={path}>
            <br />
            <a href={visit.href(path)}>{label}</a>
          </Fragment>
        ))}
      </p>
    </div>
  );
}

const width = 1120;
const labels = 300;
const block = 96;
const room = width - labels - 330;

/** What a line is called. */
export function lineName(line: ComparedLine, lang: Lang): string {
  if (line.indicator !== null) return line.indicator.name[lang];
  return line.code === 'actives' ? dashboardWords.active[lang] : dashboardWords.created[lang];
}

/** A value of a line with its unit; « non connu » rather than a zero. */
export function lineValue(line: ComparedLine, value: string | null, lang: Lang): string {
  if (line.indicator !== null) return sumSaid(value, line.indicator, lang);
  const unit = { fr: dashboardWords.organisations.fr, en: dashboardWords.organisations.en };
  return sumSaid(value, { measure: 'number', unit }, lang);
}

/** « Grenoble-Alpes-Métropole, 2013-2014 ». */
export function sideName(side: ComparedSide, line: ComparedLine | null, lang: Lang): string {
  const period = line?.indicator
    ? periodSaid(line.indicator.kind, String(side.year), lang)
    : String(side.year);
  return comparisonWords.side[lang](side.perimeter.name[lang], period);
}

/** Two bars for each thing compared, from zero, each with its coverage; in the order of the definitions, never of the values. */
export function comparisonSketch({ sides, lines }: Comparison, lang: Lang): Sketch | null {
  const known = lines.filter((one) => one.a.value !== null || one.b.value !== null);
  if (sides === null || known.length === 0) return null;
  const w = inLang(comparisonWords, lang);
  const height = known.length * block + 6;
  const node = (
    <svg class="picture" data-wide="yes" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={w.chart}>
      {known.map((line, rank) => {
        const most = Math.max(1, ...[line.a, line.b].map((one) => Math.abs(Number(one.value ?? 0))));
        return (
          <g key={line.code}>
            <line class="p-axis" x1={0} x2={width} y1={rank * block + 1} y2={rank * block + 1} />
            <text class="p-head" x={0} y={rank * block + 22}>
              {fitted(lineName(line, lang), 15, width)}
            </text>
            {([0, 1] as const).map((side) => (
              <SideBar
                key={side}
                y={rank * block + 32 + side * 28}
                label={sideName(sides[side], line, lang)}
                known={side === 0 ? line.a : line.b}
                {...{ line, most, lang, side }}
              />
            ))}
          </g>
        );
      })}
    </svg>
  );
  return { width, height, node };
}

type BarProps = {
  y: number;
  label: string;
  known: Known;
  line: ComparedLine;
  most: number;
  lang: Lang;
  side: 0 | 1;
};

function SideBar({ y, label, known, line, most, lang, side }: BarProps) {
  const w = inLang(comparisonWords, lang);
  const long = known.value === null ? 24 : Math.max(2, (Math.max(0, Number(known.value)) / most) * room);
  const measure = line.indicator?.measure ?? 'number';
  const said = known.value === null ? lineValue(line, null, lang) : sumShort(known.value, measure, lang);
  return (
    <g>
      <text x={labels - 10} y={y + 15} text-anchor="end">
        {fitted(label, 12, labels - 14)}
      </text>
      <rect
        class={known.value === null ? 'p-unknown' : side === 0 ? 'p-begun' : 'p-second'}
        x={labels}
        y={y + 1}
        width={long}
        height={20}
      />
      <text class="p-count" x={labels + long + 8} y={y + 16}>
        {said}
      </text>
      <text class="p-note" x={width} y={y + 15} text-anchor="end">
        {w.known(formatNumber(known.known, lang), formatNumber(known.of, lang))}
      </text>
    </g>
  );
}

type Sides = NonNullable<Comparison['sides']>;
type ComparisonTableProps = { visit: Visit; sides: Sides; lines: readonly ComparedLine[] };

/** Both sides of everything compared, with what each is known for; the difference, or why there is none. */
export function ComparisonTable({ visit, sides, lines }: ComparisonTableProps) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const sideColumn = (side: ComparedSide, key: 'a' | 'b'): Column<ComparedLine> => ({
    head: sideName(side, null, lang),
    num: true,
    cell: (line) => <SideCell visit={visit} line={line} side={side} known={line[key]} />,
  });
  return (
    <DataTable
      id="side-by-side"
      caption={w.caption}
      dense
      rows={lines}
      columns={[
        { head: w.figure, cell: (line) => lineName(line, lang) },
        sideColumn(sides[0], 'a'),
        sideColumn(sides[1], 'b'),
        { head: w.difference, cell: (line) => <DifferenceSaid visit={visit} line={line} /> },
      ]}
    />
  );
}

/** What each line counts, of what and when. */
export function ComparisonDefinitions({ visit, lines }: Omit<ComparisonTableProps, 'sides'>) {
  const { lang } = visit;
  return (
    <section class="stack" data-gap="small" aria-labelledby="definitions">
      <h2 id="definitions">{comparisonWords.definitionsAre[lang]}</h2>
      <dl class="facts">
        {lines.map((line) => (
          <Fact key={line.code} term={lineName(line, lang)}>
            {lineDefinition(line, visit)}
          </Fact>
        ))}
      </dl>
    </section>
  );
}

function lineDefinition(line: ComparedLine, visit: Visit): string {
  if (line.indicator !== null) return definitionText(line.indicator, visit);
  const w = inLang(dashboardWords, visit.lang);
  return line.code === 'actives' ? w.activeDefinition : w.createdDefinition;
}

type CellProps = { visit: Visit; line: ComparedLine; side: ComparedSide; known: Known };

/** A value leads to the list behind it, save of a view, whose filters the dashboard shows. */
function SideCell({ visit, line, side, known }: CellProps) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const said = `${known.isMinimum ? `${lowerBoundWords.atLeast[lang]} ` : ''}${lineValue(line, known.value, lang)}`;
  const view = side.perimeter.kind === 'view';
  const extra = dashboardExtra(view ? '' : side.token, side.year);
  const path = addressWith(
    `/acteurs/tableau/${line.code}`,
    view ? side.perimeter.filters : everyActor,
    extra,
  );
  return (
    <>
      {known.value === null ? <span class="unknown">{said}</span> : <a href={visit.href(path)}>{said}</a>}
      <br />
      <small class="muted">{w.known(formatNumber(known.known, lang), formatNumber(known.of, lang))}</small>
    </>
  );
}

function DifferenceSaid({ visit, line }: { visit: Visit; line: ComparedLine }) {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const { difference } = line;
  if (difference.is === 'none') return <small class="muted">{w[difference.why]}</small>;
  const sign = difference.value.startsWith('-') ? '−' : Number(difference.value) === 0 ? '' : '+';
  const said = lineValue(line, difference.value.replace(/^-/, ''), lang);
  return (
    <>
      <strong>
        {sign}
        {said}
      </strong>
      <br />
      {difference.over !== null && (
        <small class="muted">{w.over(difference.over, formatNumber(difference.over, lang))}</small>
      )}
    </>
  );
}
