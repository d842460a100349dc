import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Block } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { blocksSketch, type Drawing } from './drawing.component.tsx';
import { lookingWords, timelineWords } from './messages.ts';
import { type ActorYears, actorYears, type YearEvents } from './timeline.queries.ts';
import { type ShownYear, shownYears } from './timeline.rules.ts';

/** One chart for each kind of event that happened. */
function yearBlocks(years: readonly ShownYear[], lang: Lang): Block[] {
  return (['begun', 'ended', 'linksBegun', 'linksEnded'] as const)
    .filter((event) => years.some((year) => year[event] > 0))
    .map((event) => ({
      kind: 'chart',
      shape: 'columns',
      title: timelineWords[event][lang],
      items: years.map((year) => ({ label: year.label, value: exactValue(year[event], 'number') })),
    }));
}

/** When the actors asked for began and ended, and their links. */
export async function drawTimeline(visit: Visit, filters: ActorFilters): Promise<Drawing> {
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  const found = await actorYears(visit.ctx, filters);
  const number = (value: number) => formatNumber(value, lang);
  const blocks = yearBlocks(shownYears(found.years, w.before), lang);
  const sketch = blocks.length > 0 ? blocksSketch(blocks, w.caption, lang, { width: 1120, perRow: 1 }) : null;
  return {
    title: lookingWords.timelineTitle[lang],
    lead: lookingWords.timelineLead[lang],
    notices: [],
    extra: [],
    controls: null,
    sketch,
    folded: blocks.map((block) => (
      <BlockView key={block.title} {...{ block, lang }} level={null} subtitle={block.title} />
    )),
    facts: [
      ...(sketch === null ? [w.none] : []),
      w.coverage(number(found.withBeginning), number(found.withEnd), number(found.total)),
      w.linksCoverage(number(found.linksDated), number(found.links)),
    ],
    legend: null,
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
