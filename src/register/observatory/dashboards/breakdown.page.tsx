import type { ComponentChildren } from 'preact';
import { Mark, MethodLink } from '#evidence/parts.tsx';
import type { MethodSection } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { activeIn, createdIn, isCountUnknown } from '#register/actors/actors/active-years.rules.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { sourceName } from '#register/actors/core/source-name.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { ageDetail, ageText, carriesOver } from '#register/actors/figures/latest.rules.ts';
import { definitionText, FigureCell } from '#register/actors/figures/table.component.tsx';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { asMinimum, sumSaid } from '#register/actors/figures/totals.rules.ts';
import { periodSaid } from '#register/actors/model/indicator.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { readLooking } from '#register/actors/search/filters.queries.ts';
import { SourceLink } from '#register/actors/sources/citation.component.tsx';
import { lookingWords } from '../charts/messages.ts';
import { coverageSaid } from './cards.component.tsx';
import { showCompanies } from './companies.page.tsx';
import { CountedApart } from './counted.component.tsx';
import { countedWords } from './counted.messages.ts';
import { type AskedTotal, figureLines } from './counted-lines.rules.ts';
import { type Board, readBoard, totalOf } from './dashboard.queries.ts';
import { FundingTables } from './funding.component.tsx';
import { hasPublicRounds, yearFunding } from './funding.queries.ts';
import { behindWords, dashboardWords } from './messages.ts';
import {
  actorsBehind,
  type FigureBehind,
  figuresBehind,
  firstLines,
  linesMax,
  type NamedLine,
  namedLines,
} from './numbers.queries.ts';
import { companiesCode, territoryToken } from './request.rules.ts';
import { measureYear } from './totals.queries.ts';

/**
 * GET /acteurs/tableau/:mesure: who stands behind a number of the dashboard, with the same perimeter, year and filters.
 * With `derniers=oui`, each organisation's latest figure.
 */
export const showBehind: Screen = async (visit) => {
  const { searchParams } = visit.url;
  const { request } = await readLooking(visit.ctx, searchParams);
  const code = visit.params['measure'] ?? '';
  const token = code === companiesCode ? territoryToken : '';
  const board = await readBoard(visit.ctx, searchParams, request.filters, civilDay(visit.ctx.now()), token);
  if (code === companiesCode && !board.indicators.some((one) => one.code === code))
    return showCompanies(visit, board);
  if (code === 'actives' || code === 'creations') return drawActors(visit, board, code);
  return drawFigures(visit, board, found(board.indicators.find((one) => one.code === code)));
};

interface Behind {
  readonly lines: readonly FigureBehind[];
  /** How many organisations the lines are taken from. */
  readonly count: number;
  readonly apart: readonly NamedLine[];
}

async function readBehind({ ctx }: Visit, board: Board, asked: AskedTotal): Promise<Behind> {
  const { indicator, year, isLatest } = asked;
  if (!board.measured || indicator.type === null) {
    const lines = await figuresBehind(ctx, board.filters, indicator, year, isLatest);
    return { lines, count: board.numbers.total, apart: [] };
  }
  const all = await namedLines(ctx, figureLines(await measureYear(ctx, board.filters, year), asked));
  const counted = all.filter((one) => one.reason === null);
  return { lines: firstLines(counted), count: counted.length, apart: all.filter((one) => one.reason) };
}

async function drawFigures(visit: Visit, board: Board, indicator: TypedIndicator): Promise<Response> {
  const { lang } = visit;
  const w = inLang(behindWords, lang);
  const isJobs = board.measured !== null && indicator.type === 'headcount';
  const isLatest = isJobs || (visit.url.searchParams.get('derniers') === 'oui' && carriesOver(indicator));
  const latest = isLatest ? found(board.latest.get(indicator.code)) : null;
  const total = latest ?? totalOf(board, indicator.code, board.year);
  const { lines, count, apart } = await readBehind(visit, board, { indicator, year: total.year, isLatest });
  const told = lines.filter((one) => one.figure !== null);
  const funding =
    indicator.type === 'round' &&
    told.length > 1 &&
    (await yearFunding(visit.ctx, board.filters, total.year));
  const silent = lines.filter((one) => one.figure === null);
  return drawPage(visit, board, {
    name: indicator.name[lang],
    period: latest?.sum ? ageText(latest, lang) : periodSaid(indicator.kind, String(total.year), lang),
    said: `${asMinimum(sumSaid(total.sum, indicator, lang), total, lang)}, ${coverageSaid(total, board, visit)}.`,
    definition: definitionText(indicator, visit),
    method: indicator.type ? methodByType[indicator.type] : 'years',
    count: lines.length,
    body: (
      <>
        {indicator.measure === 'money' && total.sum && (
          <p>{w.rounded(formatShortAmount(BigInt(total.sum), lang))}</p>
        )}
        {latest?.sum && <p>{ageDetail(latest, lang)}</p>}
        {funding && (
          <FundingTables
            visit={visit}
            funding={funding}
            hasDownloads={await hasPublicRounds(visit.ctx, total.year)}
          />
        )}
        {told.length === 0 ? (
          <p>{w.nothing}</p>
        ) : (
          <ToldTable {...{ visit, indicator, isLatest, lines: told }} />
        )}
        {silent.length > 0 && (
          <details>
            <summary>
              {w.silent(silent.length, formatNumber(count - new Set(told.map((one) => one.slug)).size, lang))}
            </summary>
            <ul>
              {silent.map((one) => (
                <li key={one.slug}>
                  <a href={visit.href(`/acteurs/${one.slug}`)}>{one.name}</a>
                </li>
              ))}
            </ul>
          </details>
        )}
        {board.measured && <CountedApart {...{ visit, indicator }} lines={apart} />}
      </>
    ),
  });
}

type TableProps = {
  visit: Visit;
  indicator: TypedIndicator;
  isLatest: boolean;
  lines: readonly FigureBehind[];
};

function ToldTable({ visit, indicator, isLatest, lines }: TableProps) {
  const { lang } = visit;
  const w = inLang(behindWords, lang);
  const pageOf = ({ figure }: FigureBehind): string =>
    indicator.type === 'round' ? `faits#fait-${figure?.id}` : `chiffres#figures-${indicator.code}`;
  return (
    <DataTable
      id="behind"
      caption={w.caption}
      dense
      rows={lines}
      columns={[
        {
          head: w.organisation,
          cell: (line) => <a href={visit.href(`/acteurs/${line.slug}/${pageOf(line)}`)}>{line.name}</a>,
        },
        {
          head: w.value,
          cell: (line) =>
            line.figure === null ? (
              <span class="unknown">{w.notKnown}</span>
            ) : (
              <FigureCell visit={visit} indicator={indicator} figure={line.figure} />
            ),
        },
        isLatest && { head: dashboardWords.year[lang], cell: (line) => line.figure?.period.slice(0, 4) },
        {
          head: w.source,
          text: true,
          cell: (line) =>
            line.figure !== null && (
              <>
                <Mark visit={{ lang }} mark={line.figure.mark} />{' '}
                <SourceLink source={line.figure.source} lang="fr">
                  {sourceName(line.figure.source)}
                </SourceLink>
              </>
            ),
        },
      ]}
    />
  );
}

async function drawActors(visit: Visit, board: Board, what: 'actives' | 'creations'): Promise<Response> {
  const { lang } = visit;
  const w = inLang(behindWords, lang);
  const d = inLang(dashboardWords, lang);
  const number = (count: number) => formatNumber(count, lang);
  const { spans, total } = board.numbers;
  const active = activeIn(spans, board.year);
  const created = createdIn(spans, board.year);
  const [count, unknown] =
    what === 'actives' ? [active.active, active.unknown] : [created.created, created.unknown];
  const isUnknown = isCountUnknown(what === 'actives' ? active : created, total);
  const value = isUnknown ? d.countUnknown : `${number(count)} ${d.organisations}`;
  const lines = await actorsBehind(visit.ctx, board.filters, what, board.year);
  const date = (one: string | null) =>
    one === null ? <span class="unknown">{w.notKnown}</span> : formatPartialDate(one, lang);
  return drawPage(visit, board, {
    name: what === 'actives' ? d.active : d.created,
    period: String(board.year),
    said: `${value}, ${d.activeCoverage(number(total - unknown), number(total))}.`,
    definition: what === 'actives' ? d.activeDefinition : d.createdDefinition,
    count,
    body: (
      <>
        {lines.length === 0 ? (
          <p>{w.nobody}</p>
        ) : (
          <DataTable
            id="behind"
            caption={w.caption}
            dense
            scroll
            rows={lines}
            columns={[
              {
                head: w.organisation,
                cell: (line) => <a href={visit.href(`/acteurs/${line.slug}`)}>{line.name}</a>,
              },
              { head: w.from, cell: (line) => date(line.from) },
              { head: w.until, cell: (line) => (line.until === null ? '–' : date(line.until)) },
            ]}
          />
        )}
        {unknown > 0 && <p>{w.maybe(unknown, number(unknown))}</p>}
      </>
    ),
  });
}

const methodByType = { headcount: 'headcount', round: 'amounts', turnover: 'amounts' } as const;

interface Said {
  readonly method?: MethodSection;
  readonly name: string;
  readonly period: string;
  readonly said: string;
  readonly definition: string;
  readonly count: number;
  readonly body: ComponentChildren;
}

function drawPage(visit: Visit, board: Board, said: Said): Response {
  const { lang } = visit;
  const w = inLang(behindWords, lang);
  const title = w.title(said.name, said.period);
  const all = board.numbers.total;
  return page(visit, {
    title,
    crumbs: [...directoryCrumbs(lang), { path: picturePaths.dashboard, label: lookingWords.dashboard[lang] }],
    heading: {
      kicker: (
        <>
          {w.kicker} · {board.perimeter.name[lang]}
        </>
      ),
      lead: said.said,
      details: (
        <p>
          {said.definition}{' '}
          {board.measured && countedWords.perimeter[lang](perimeterName(board.measured.perimeter)[lang])}
        </p>
      ),
    },
    body: (
      <>
        {said.count >= linesMax && (
          <p>{w.cut(formatNumber(linesMax, lang), formatNumber(Math.max(all, said.count), lang))}</p>
        )}
        <MethodLink visit={visit} section={said.method ?? 'territory'} />
        {said.body}
        <p>
          <a href={visit.href(addressWith(picturePaths.dashboard, board.asked, board.extra))}>{w.back}</a>
        </p>
      </>
    ),
  });
}
