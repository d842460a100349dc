import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { type Drawing, PictureKey, type Sketch } from './drawing.component.tsx';
import { lookingWords, timelineWords } from './messages.ts';
import { type ActorYears, actorYears, type YearEvents } from './timeline.queries.ts';
import { type ShownYear, shownYears } from './timeline.rules.ts';

const width = 1120;
const left = 8;
const panel = 200;
const gap = 84;
const head = 30;
const height = 2 * panel + gap + head + 60;

/** Two rows of bars by year: organisations, then links; begun above the line, ended below. */
export function timelineSketch(years: readonly ShownYear[], lang: Lang): Sketch | null {
  if (years.length === 0) return null;
  const w = inLang(timelineWords, lang);
  const step = (width - 2 * left) / years.length;
  const x = (rank: number) => left + rank * step;
  const every = Math.max(1, Math.ceil(34 / step));
  const node = (
    <svg class="picture" data-wide="yes" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={w.caption}>
      <Panel
        {...{ years, step, x, w }}
        top={head}
        title={w.actorsPanel}
        read={(one) => [one.begun, one.ended]}
      />
      <g>
        {years.map((one, rank) =>
          isLabelled(one, rank, every) ? (
            <text
              key={one.label}
              class="p-note"
              x={x(rank) + step / 2}
              y={head + panel + 46}
              text-anchor="middle"
            >
              {one.before ? `< ${one.year}` : one.label}
            </text>
          ) : null,
        )}
      </g>
      <Panel
        {...{ years, step, x, w }}
        top={head + panel + gap}
        title={w.linksPanel}
        read={(one) => [one.linksBegun, one.linksEnded]}
      />
    </svg>
  );
  return { width, height, node };
}

/** A label needs room: round years, then those that stand far enough from them. */
function isLabelled(one: ShownYear, rank: number, every: number): boolean {
  if (one.before) return true;
  return every === 1 || (one.year % (every <= 5 ? 5 : 10) === 0 && rank >= every);
}

type PanelProps = {
  years: readonly ShownYear[];
  step: number;
  x: (rank: number) => number;
  top: number;
  title: string;
  w: { bar: (year: string, begun: string, ended: string) => string };
  read: (one: ShownYear) => readonly [number, number];
};

/** Below the line there is as much room for one as above it: a fifth of the height is enough for ends, which are few. */
function Panel({ years, step, x, top, title, w, read }: PanelProps) {
  const most = Math.max(1, ...years.map((one) => read(one)[0]));
  const lowest = Math.max(0, ...years.map((one) => read(one)[1]));
  const unit = (panel - 24) / (most + lowest);
  const line = top + 18 + most * unit;
  return (
    <g>
      <text class="p-head" x={left} y={top}>
        {title}
      </text>
      <line class="p-axis" x1={left} x2={width - left} y1={line} y2={line} />
      {years.map((one, rank) => {
        const [begun, ended] = read(one);
        if (begun + ended === 0) return null;
        const bar = { x: x(rank) + 1, width: Math.max(2, step - 2) };
        return (
          <g key={one.label}>
            <title>{w.bar(one.label, String(begun), String(ended))}</title>
            <rect class="p-begun" {...bar} y={line - begun * unit} height={begun * unit} />
            <rect class="p-ended" {...bar} y={line} height={ended * unit} />
            {begun > 0 && (
              <text
                class="p-small"
                x={bar.x + bar.width / 2}
                y={line - begun * unit - 3}
                text-anchor="middle"
              >
                {begun}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** When the actors asked for began and ended, and their links. */
export async function drawTimeline(visit: Visit, filters: ActorFilters): Promise<Drawing> {
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  const found = await actorYears(visit.ctx, filters);
  const number = (value: number) => formatNumber(value, lang);
  const sketch = timelineSketch(shownYears(found.years, w.before), lang);
  return {
    title: lookingWords.timelineTitle[lang],
    lead: lookingWords.timelineLead[lang],
    notices: [],
    extra: [],
    controls: null,
    sketch,
    facts: [
      ...(sketch === null ? [w.none] : []),
      w.coverage(number(found.withBeginning), number(found.withEnd), number(found.total)),
      w.linksCoverage(number(found.linksDated), number(found.links)),
    ],
    legend: (
      <PictureKey
        signs={[
          { said: w.keyBegun, sign: <rect class="p-begun" x="10" y="2" width="12" height="16" /> },
          { said: w.keyEnded, sign: <rect class="p-ended" x="10" y="2" width="12" height="16" /> },
        ]}
      />
    ),
    table: <YearTable visit={visit} found={found} />,
    file: {
      columns: ['year', 'begun', 'ended', 'links_begun', 'links_ended'],
      rows: found.years.map((one) =>
        [one.year, one.begun.count, one.ended.count, one.linksBegun, one.linksEnded].map(String),
      ),
    },
    credits: [],
    live: null,
    moreFiles: [],
  };
}

function YearTable({ visit, found }: { visit: Visit; found: ActorYears }) {
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  if (found.years.length === 0) return null;
  return (
    <DataTable
      id="years"
      caption={w.caption}
      dense
      scroll
      rows={found.years}
      columns={[
        { head: w.year, cell: (one) => one.year },
        { head: w.begun, cell: (one) => <Names visit={visit} events={one.begun} /> },
        { head: w.ended, cell: (one) => <Names visit={visit} events={one.ended} /> },
        { head: w.linksBegun, num: true, cell: (one) => formatNumber(one.linksBegun, lang) },
        { head: w.linksEnded, num: true, cell: (one) => formatNumber(one.linksEnded, lang) },
      ]}
    />
  );
}

function Names({ visit, events }: { visit: Visit; events: YearEvents }) {
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  const left = events.count - events.names.length;
  if (events.count === 0) return <span class="muted">0</span>;
  return (
    <>
      <strong>{formatNumber(events.count, lang)}</strong>{' '}
      {events.names.map((one, rank) => (
        <>
          {rank > 0 && ', '}
          <a key={one.slug} href={visit.href(`/acteurs/${one.slug}`)}>
            {one.name}
          </a>
        </>
      ))}
      {left > 0 && ` ${left === 1 ? w.other : w.others(formatNumber(left, lang))}`}
    </>
  );
}
