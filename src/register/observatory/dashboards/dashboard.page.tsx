import type { VNode } from 'preact';
import { MethodLink, RivalFigures } from '#evidence/parts.tsx';
import { figuresOf, type IndicatorFigures } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { memoizedMarkup } from '#kit/cache/memoized-markup.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { countedApart } from '#kit/formats/fictitious.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { activeIn, createdIn, isCountUnknown } from '#register/actors/actors/active-years.rules.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { readDescription } from '#register/actors/core/description.queries.ts';
import { asMinimum, sumSaid, sumShort } from '#register/actors/figures/totals.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { type Indicator, periodSaid } from '#register/actors/model/indicator.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { PillMenu } from '#register/actors/search/filters.component.tsx';
import { countFictitious } from '#register/actors/search/passing-rows.queries.ts';
import { type Drawing, type Href, PictureKey } from '../charts/drawing.component.tsx';
import { PictureBody } from '../charts/frame.component.tsx';
import { lookingWords } from '../charts/messages.ts';
import { drawTimeline } from '../charts/timeline.page.tsx';
import { DashboardCards, scopeName, TerritoryCards } from './cards.component.tsx';
import { ChartList, chartParameter, chartsSketch } from './chart-list.component.tsx';
import { behindAddress, type Chart, dashboardCharts } from './charts.component.ts';
import {
  type Board,
  type BoardNotice,
  coverageBase,
  fundsYear,
  readBoard,
  totalOf,
  yearsOfBoard,
} from './dashboard.queries.ts';
import {
  type BoardLine,
  boardFile,
  epciLines,
  facetLines,
  shareSaid,
  usesLayers,
  withOwnTerms,
} from './dashboard.rules.ts';
import { DashboardForm } from './form.component.tsx';
import { FundingTables } from './funding.component.tsx';
import { hasPublicRounds, yearFunding } from './funding.queries.ts';
import { leadingLines } from './leading.queries.ts';
import { dashboardWords } from './messages.ts';
import { observatorySection } from './observatory/section.component.tsx';
import { viewPerimeters } from './perimeters.queries.ts';
import { usualToken } from './request.rules.ts';

type DashboardTablesProps = { visit: Visit; board: Board };

const yearsMax = 15;
/** A longer table is folded: the chart shows its first lines. */
const openLinesMax = 20;

/** Year by year: creations, activity, and every indicator with its coverage. */
export function YearsTable({ visit, board }: DashboardTablesProps) {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const { numbers, indicators } = board;
  const number = (count: number) => formatNumber(count, lang);
  const told = indicators.filter((one) => numbers.totals.some((each) => each.code === one.code));
  return (
    <div class="stack" data-gap="small">
      <h2 id="by-year">{w.byYear}</h2>
      <p>{w.byYearNote}</p>
      <section class="table-scroll" aria-labelledby="by-year" tabindex={0}>
        <table class="table" data-density="dense" aria-labelledby="by-year">
          <thead>
            <tr>
              <th scope="col">{w.year}</th>
              <th scope="col" class="num">
                {w.activesColumn}
              </th>
              <th scope="col" class="num">
                {w.creationsColumn}
              </th>
              {told.map((one) => (
                <th key={one.code} scope="col" class="num">
                  <a href={visit.href(`/acteurs/indicateurs#${one.code}`)}>{one.name[lang]}</a>{' '}
                  {one.measure === 'number' && <small class="muted">{one.unit[lang]}</small>}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {tableYears(board).map((year) => {
              const [activity, creations] = [activeIn(numbers.spans, year), createdIn(numbers.spans, year)];
              const [{ active }, { created }] = [activity, creations];
              const unknown = <span class="unknown">{w.countUnknown}</span>;
              return (
                <tr key={year} aria-current={year === board.year ? 'true' : undefined}>
                  <th scope="row">{year}</th>
                  <NumberCell path={active === 0 ? null : visit.href(behindAddress(board, 'actives', year))}>
                    {isCountUnknown(activity, numbers.total) ? unknown : number(active)}
                  </NumberCell>
                  <NumberCell
                    path={created === 0 ? null : visit.href(behindAddress(board, 'creations', year))}
                  >
                    {isCountUnknown(creations, numbers.total) ? unknown : number(created)}
                  </NumberCell>
                  {told.map((one) => (
                    <TotalCell key={one.code} {...{ visit, board, year }} indicator={one} />
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </section>
    </div>
  );
}

/** The last years that hold a figure, else the last ones before the year chosen, the most recent first. */
function tableYears({ numbers, year }: Board): number[] {
  const last = Math.max(year, ...numbers.totals.map((one) => one.year));
  const first = Math.min(year, ...numbers.totals.map((one) => one.year), last - 4);
  const rows = Math.min(last - first + 1, yearsMax);
  const years = Array.from({ length: rows }, (_one, rank) => last - rank);
  return years.includes(year) ? years : [...years, year];
}

function NumberCell({ path, children }: { path: string | null; children: string | VNode }) {
  return <td class="num">{path === null ? children : <a href={path}>{children}</a>}</td>;
}

function TotalCell({
  visit,
  board,
  year,
  indicator,
}: DashboardTablesProps & { year: number; indicator: Indicator }) {
  const { lang } = visit;
  const total = totalOf(board, indicator.code, year);
  if (total.known + total.inWords + total.toldUnknown + total.foreign + total.undisclosed === 0)
    return (
      <td class="num">
        <span aria-hidden="true">–</span>
        <span class="visually-hidden">{sumSaid(null, indicator, lang)}</span>
      </td>
    );
  const period = periodSaid(indicator.kind, String(year), lang);
  return (
    <td class="num">
      <a href={visit.href(behindAddress(board, indicator.code, year))}>
        {total.sum === null
          ? sumSaid(null, indicator, lang)
          : asMinimum(sumShort(total.sum, indicator.measure, lang), total, lang)}
        <span class="visually-hidden"> ({period})</span>
      </a>{' '}
      <small class="muted nowrap">
        {formatNumber(total.known, lang)}/{formatNumber(coverageBase(board, total), lang)}
      </small>
    </td>
  );
}

/** The organisations of the perimeter by kind, layer, field, EPCI and commune: every count leads to its list. */
export function GroupTables({ visit, board }: DashboardTablesProps) {
  const w = inLang(dashboardWords, visit.lang);
  const { groups, terms } = board.numbers;
  const facet = (name: 'kind' | 'layer' | 'domain' | 'commune') =>
    facetLines(name, groups[name], board.filters);
  const tables = [
    { id: 'kind', title: w.byKind, note: null, lines: withOwnTerms('kind', facet('kind'), terms) },
    ...(usesLayers(groups) ? [{ id: 'layer', title: w.byLayer, note: null, lines: facet('layer') }] : []),
    {
      id: 'domain',
      title: w.byDomain,
      note: w.several,
      lines: withOwnTerms('domain', facet('domain'), terms),
    },
    { id: 'epci', title: w.byEpci, note: null, lines: epciLines(groups.commune, board.filters) },
    { id: 'commune', title: w.byCommune, note: null, lines: facet('commune') },
  ];
  return (
    <div class="columns">
      {tables.map((one) => (
        <GroupTable key={one.id} visit={visit} total={board.numbers.total} {...one} />
      ))}
    </div>
  );
}

type GroupProps = {
  visit: Visit;
  id: string;
  title: string;
  note: string | null;
  lines: readonly BoardLine[];
  total: number;
};

function GroupTable({ visit, id, title, note, lines, total }: GroupProps) {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const rows = memoizedMarkup(['groups', lang, visit.href('/acteurs'), total, lines], () =>
    lines.map((line) => (
      <tr key={line.key}>
        <th scope="row">{line.label[lang]}</th>
        <NumberCell
          path={line.filters === null ? null : visit.href(addressOf('/acteurs', { filters: line.filters }))}
        >
          {formatNumber(line.count, lang)}
        </NumberCell>
        <td class="num">{shareSaid(line.count, total, lang)}</td>
      </tr>
    )),
  );
  const table = (
    <section class="table-scroll" aria-labelledby={`by-${id}`} tabindex={0}>
      <table class="table" data-density="dense">
        <caption id={`by-${id}`}>
          {title} {note !== null && <small>{note}</small>}
        </caption>
        <thead>
          <tr>
            <th scope="col">
              <span class="visually-hidden">{title}</span>
            </th>
            <th scope="col" class="num">
              {w.count}
            </th>
            <th scope="col" class="num">
              {w.share}
            </th>
          </tr>
        </thead>
        <tbody dangerouslySetInnerHTML={rows} />
        {note === null && (
          <tfoot>
            <tr>
              <th scope="row">{w.total}</th>
              <td class="num">{formatNumber(total, lang)}</td>
              <td class="num">{shareSaid(total, total, lang)}</td>
            </tr>
          </tfoot>
        )}
      </table>
    </section>
  );
  if (lines.length <= openLinesMax) return table;
  return (
    <details>
      <summary>{w.allLines(title, formatNumber(lines.length, lang))}</summary>
      {table}
    </details>
  );
}

async function fundingSection(visit: Visit, board: Board): Promise<VNode | null> {
  const code = board.indicators.find((one) => one.type === 'round')?.code ?? '';
  const year = fundsYear(board);
  const funding = await yearFunding(visit.ctx, board.filters, year);
  if (funding.largest.length === 0) return null;
  return (
    <FundingTables
      visit={visit}
      funding={funding}
      hasDownloads={await hasPublicRounds(visit.ctx, year)}
      detailsPath={behindAddress(board, code, year)}
    />
  );
}

async function timelineSection(visit: Visit, { filters }: Board): Promise<VNode | null> {
  const drawing = await drawTimeline(visit, filters);
  if (!drawing.sketch) return null;
  return (
    <section class="stack" data-gap="small" id="chronologie">
      <h2>{drawing.title}</h2>
      <PictureBody visit={visit} drawing={drawing} />
      <Fold title={lookingWords.table[visit.lang]}>
        {drawing.table}
        <p class="row">
          {(['svg', 'csv'] as const).map((type) => (
            <a
              key={type}
              href={visit.href(addressWith(`${picturePaths.timeline}.${type}`, filters))}
              data-turbo="false"
            >
              {lookingWords[type][visit.lang]}
            </a>
          ))}
        </p>
      </Fold>
    </section>
  );
}

type PublishedBesideProps = { visit: Visit; board: Board; published: readonly IndicatorFigures[] };

/** The published figures of the whole territory that speak of the same things, rivals side by side: never added to the totals. */
export function PublishedBeside({ visit, board, published }: PublishedBesideProps) {
  const w = inLang(dashboardWords, visit.lang);
  if (published.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="published">
      <h2 id="published">{w.published}</h2>
      <p>{w.publishedNote}</p>
      {published.map(({ indicator, figures }) => (
        <div key={indicator.slug} class="stack" data-gap="small">
          <RivalFigures visit={visit} indicator={indicator} figures={figures} level={3} />
          <p>{oursSaid(board, indicator.slug, visit)}</p>
        </div>
      ))}
    </section>
  );
}

/** What the register counts of the same thing, with its coverage: beside, for whoever compares by eye. */
function oursSaid(board: Board, slug: string, { lang }: Visit): string {
  const w = inLang(dashboardWords, lang);
  const indicator = board.indicators.find((one) => one.beside === slug);
  const number = (count: number) => formatNumber(count, lang);
  if (indicator === undefined)
    return w.ours(w.listed.toLowerCase(), `${number(board.numbers.total)}\u00a0${w.organisations}`);
  const jobs = board.measured && indicator.type === 'headcount' ? board.latest.get(indicator.code) : null;
  const total = jobs ?? totalOf(board, indicator.code, board.year);
  const covered = w.coverage(total.known, number(total.known), number(coverageBase(board, total)));
  return w.ours(
    `${indicator.name[lang].toLowerCase()} ${total.year}`,
    `${asMinimum(sumSaid(total.sum, indicator, lang), total, lang)} (${covered})`,
  );
}

const keptDescription = keptDuringEdits(readDescription);

/** The numbers of a perimeter and of a year, each with its definition, its coverage and the list behind it. */
export async function drawDashboard(visit: Visit, filters: ActorFilters, href: Href): Promise<Drawing> {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const today = civilDay(visit.ctx.now());
  const [board, description, views] = await Promise.all([
    readBoard(visit.ctx, visit.url.searchParams, filters, today, usualToken(filters)),
    keptDescription(visit.ctx),
    viewPerimeters(visit.ctx),
  ]);
  const slugs = [description, ...board.indicators].flatMap((one) => one?.beside || []);
  const [published, leading, funding, observatory, timeline] = await Promise.all([
    figuresOf(visit.ctx, [...new Set(slugs)]),
    leadingLines(visit.ctx, board.filters),
    fundingSection(visit, board),
    observatorySection(visit, board),
    visit.path === picturePaths.dashboard && timelineSection(visit, board),
  ]);
  const charts = dashboardCharts({ board, leading, lang, href });
  const isFile = visit.path.endsWith('.svg');
  const chartKey = isFile ? visit.url.searchParams.get(chartParameter) : null;
  const yearCards = <DashboardCards visit={visit} board={board} />;
  const say = (count: number, text: string): string => w.inPerimeter(count, text, board.perimeter.name[lang]);
  return {
    title: lookingWords.dashboardTitle[lang],
    lead: lookingWords.dashboardLead[lang],
    notices: board.notices.map((one) => noticeSaid(one, visit)),
    extra: board.extra,
    answer: (
      <>
        <TerritoryCards visit={visit} board={board} />
        {!board.measured && yearCards}
        <MethodLink visit={visit} section="territory" />
      </>
    ),
    controls: null,
    tools: (
      <PillMenu label={lookingWords.scope[lang]}>
        <DashboardForm visit={visit} board={board} years={yearsOfBoard(board, today)} views={views} />
      </PillMenu>
    ),
    said: countedApart(say, board.numbers.total, await countFictitious(visit.ctx, board.filters), lang),
    // A page only asks whether there is one.
    sketch:
      charts.length === 0 ? null : isFile ? chartsSketch(charts, lang) : { width: 0, height: 0, node: <g /> },
    facts: factsOf(board, visit),
    legend: null,
    body: (
      <>
        <ChartList visit={visit} board={board} charts={charts.filter((one) => one.isMain)} />
        {timeline}
        {observatory}
        {board.measured && yearCards}
        <ChartList visit={visit} board={board} charts={charts.filter((one) => !one.isMain)} />
        <Legend visit={visit} />
        <p>{factsOf(board, visit).join(' ')}</p>
        {funding}
        <YearsTable visit={visit} board={board} />
        <GroupTables visit={visit} board={board} />
        <PublishedBeside visit={visit} board={board} published={published} />
        <p>
          <a href={visit.href('/acteurs/indicateurs')}>{w.definitions}</a>
        </p>
      </>
    ),
    table: null,
    get file() {
      return boardFile(board);
    },
    credits: [],
    live: null,
    moreFiles: [{ path: addressWith('/acteurs/chiffres.csv', board.filters, []), label: w.files }],
    ...(chartKey && chartAlone(visit, board, found(charts.find((one) => one.key === chartKey)))),
  };
}

const sourcesMax = 3;

function chartAlone(
  { lang, site }: Visit,
  board: Board,
  chart: Chart,
): Pick<Drawing, 'title' | 'fileName' | 'said' | 'sketch' | 'facts'> {
  const w = inLang(dashboardWords, lang);
  const { indicator } = chart;
  const totals = board.numbers.totals.filter((one) => one.code === indicator?.code);
  const sources = [...new Set(totals.flatMap((one) => totalOf(board, one.code, one.year).sources))];
  const others = sources.splice(sourcesMax).length;
  if (others > 0) sources.push(w.otherGroups(others));
  return {
    title: site.identity.name,
    fileName: chart.key,
    said: w.bar(w.within, scopeName(board)[lang]),
    sketch: chartsSketch([chart], lang),
    facts: [
      ...(indicator ? [`${indicator.definition[lang]} ${w.columnNote}`] : []),
      `${w.bar(w.sources, sources.join(' ; ') || w.ownSource)}.`,
    ],
  };
}

function noticeSaid({ code, text, perimeter }: BoardNotice, { lang }: Visit): string {
  return dashboardWords[code][lang](perimeter?.name[lang] ?? text);
}

function factsOf(board: Board, { lang }: Visit): string[] {
  const w = inLang(dashboardWords, lang);
  const { unplaced } = board.places;
  const geographic = board.perimeter.filters.commune.length > 0;
  return [
    ...(board.numbers.totals.length === 0 ? [w.noFigure] : [w.columnNote]),
    ...(geographic && unplaced > 0 ? [w.placesFact(unplaced, formatNumber(unplaced, lang))] : []),
  ];
}

function Legend({ visit }: { visit: Visit }) {
  const w = inLang(dashboardWords, visit.lang);
  const sign = (kind: string) => <rect class={kind} x="4" y="4" width="24" height="12" />;
  return (
    <PictureKey
      signs={[
        { said: w.keyBar, sign: sign('p-begun') },
        { said: w.keyYear, sign: sign('p-ended') },
        { said: w.keyUnknown, sign: sign('p-unknown') },
      ]}
    />
  );
}
