// Reads each block as the public sees it, with the functions of the home page, the map and the dashboard.

import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { exactValue } from '#kit/blocks/value.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { countIn } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { isPartialTotal, lowerBoundWords } from '#register/actors/figures/lower-bounds.rules.ts';
import { type DirectoryMeasure, measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { type FigureTotal, quoted } from '#register/actors/figures/totals.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import { mapPicture } from '#register/observatory/charts/map-picture.component.tsx';
import { type Chart, dashboardCharts } from '#register/observatory/dashboards/charts.component.ts';
import { readBoard } from '#register/observatory/dashboards/dashboard.queries.ts';
import { keyTotals } from '#register/observatory/dashboards/key-totals.queries.ts';
import { leadingLines } from '#register/observatory/dashboards/leading.queries.ts';
import { dashboardWords } from '#register/observatory/dashboards/messages.ts';
import { observatoryAnswers } from '#register/observatory/dashboards/observatory/answers.component.ts';
import { readObservatory } from '#register/observatory/dashboards/observatory/queries.ts';
import {
  observatoryPath,
  sinceParameter,
  usualSince,
} from '#register/observatory/dashboards/observatory/rules.ts';
import { figureTotals } from '#register/observatory/dashboards/totals.queries.ts';
import type { Audience } from '#register/observatory/findings/model/finding.rules.ts';
import { headlineFigures, type LargeFigure } from '../profile/headline-figures.component.tsx';
import { type ClaimedValue, foundedClaim, latestYearClaim, leaderClaim } from './claims.rules.ts';
import { findingChoices, keptFindingBlock } from './finding.component.ts';
import { blockWords } from './messages.ts';
import { type PictureId, pictureSvg, territoryPicture } from './pictures.component.ts';
import {
  type BlockChoice,
  type BlockItem,
  type BlockTexts,
  type DirectoryBlock,
  findingPrefix,
  storedItem,
} from './rules.ts';

const sourcesMax = 4;
const townsMax = 8;
const href = (path: string): string => path;

/** The blocks that this territory's directory can give a dossier. */
export async function directoryBlockChoices(reader: Ctx, lang: Lang): Promise<BlockChoice[]> {
  const ctx = publicReader(reader);
  const charts = (await localRows(ctx)).length === 0 ? [] : (await readCharts(ctx))[lang];
  return [
    ...(['figures', 'map'] as const).map((id) => ({ id, label: blockWords[id][lang] })),
    // Their own title says what they show.
    ...(['landscape', 'links'] as const).map((id) => ({ id, label: blockWords[id][lang], caption: '' })),
    ...charts
      .filter((chart) => chart.items.length + (chart.apart?.length ?? 0) > 1)
      .map((chart) => ({ id: chartId(chart), label: chartTitle(chart, lang) })),
    ...(await observatoryChoices(ctx, lang)),
    ...(await findingChoices(ctx, lang)),
  ];
}

/** Null for an unknown id, and where the directory has nothing to show. */
export async function directoryBlock(
  reader: Ctx,
  id: string,
  audience?: Audience,
): Promise<DirectoryBlock | null> {
  const ctx = publicReader(reader);
  if (id.startsWith(findingPrefix)) return keptFindingBlock(ctx, id, audience);
  const measured = await measureTerritory(ctx, civilDay(ctx.now()));
  if (id === 'figures') return figuresBlock(ctx, measured);
  if (id === 'map') return mapBlock(ctx, measured);
  if (id === 'landscape' || id === 'links') return pictureBlock(ctx, measured, id);
  return id.startsWith('chart-') ? chartBlock(ctx, measured, id) : observatoryBlock(ctx, measured, id);
}

type OwnTexts = Omit<BlockTexts, 'perimeter' | 'source'>;

function blockOf(
  kind: DirectoryBlock['kind'],
  { day, perimeter }: DirectoryMeasure,
  totals: readonly FigureTotal[],
  texts: (lang: Lang) => OwnTexts,
  /** Who is counted, where two blocks could seem to disagree. It is printed beside the block. */
  population?: Said,
): DirectoryBlock | null {
  const sources = [...new Set(totals.flatMap((one) => one.sources))];
  const others = sources.splice(sourcesMax).length;
  const whole = (lang: Lang): BlockTexts => ({
    ...(population && { caption: population[lang] }),
    ...texts(lang),
    perimeter: perimeterName(perimeter)[lang] + (population ? ` (${population[lang]})` : ''),
    source: [blockWords.directory[lang], ...sources, others > 0 && dashboardWords.otherGroups[lang](others)]
      .filter(Boolean)
      .join(' · '),
  });
  const block = { kind, day, fr: whole('fr'), en: whole('en') };
  return block.fr.items.length === 0 ? null : block;
}

function countItem(label: string, count: number, lang: Lang): BlockItem {
  return storedItem({ label, value: exactValue(count, 'number') }, lang);
}

function valueText(text: string, isMinimum: boolean | undefined, lang: Lang): string {
  return isMinimum ? `${lowerBoundWords.atLeast[lang]} ${text}` : text;
}

const countsOf: Readonly<Record<string, NonNullable<BlockItem['counts']>>> = {
  companies: 'companies',
  headcount: 'jobs',
  startups: 'startups',
  organisations: 'actors',
};

function definitionOf({ definition, counted }: Indicator, lang: Lang): string {
  return `${definition[lang]} ${counted[lang]}`;
}

async function figuresBlock(ctx: Ctx, measured: DirectoryMeasure): Promise<DirectoryBlock | null> {
  const figures = {
    fr: await headlineFigures({ ctx, href, lang: 'fr' }),
    en: await headlineFigures({ ctx, href, lang: 'en' }),
  };
  const all = await keyTotals(ctx, localActors, Number(measured.day.slice(0, 4)));
  const shown = all.filter((one) => one.isHeadline && one.indicator.type !== null);
  // The home page also counts the whole directory, which the block's perimeter would misname.
  const isOfPerimeter = (one: LargeFigure): boolean =>
    one.key !== 'organisations' || measured.perimeter.codes.length === 0;
  const totals = shown.map((one) => one.total);
  const isMinimum = ({ key }: LargeFigure): boolean =>
    key !== 'round' &&
    shown.some((one) => one.indicator.type === key && isPartialTotal(one.total, measured.companies.length));
  return blockOf('figures', measured, totals, (lang) => ({
    title: blockWords.figures[lang],
    items: figures[lang].filter(isOfPerimeter).map((one) => {
      const counts = countsOf[one.key ?? ''];
      return {
        label: one.label,
        text: valueText(one.value, isMinimum(one), lang),
        value: null,
        note: one.key === 'towns' ? blockWords.townsNote[lang] : one.note,
        ...(counts && { counts }),
      };
    }),
    definition: [
      territoryWords.companiesDefinition[lang],
      ...shown.map(({ indicator }) => definitionOf(indicator, lang)),
    ].join('\n'),
  }));
}

async function mapBlock(ctx: Ctx, measured: DirectoryMeasure): Promise<DirectoryBlock | null> {
  const counts = new Map<string, number>();
  const towns = measured.real.flatMap((one) => one.organisation.communeCode ?? []);
  for (const code of towns) countIn(counts, code);
  const picture = await mapPicture(
    ctx,
    counts,
    { ...documentColours(undefined), deep: 'currentColor' },
    'perimeter',
  );
  if (!picture) return null;
  const all = measured.real.length;
  const listed = picture.towns.slice(0, townsMax);
  const others = listed.reduce((rest, town) => rest - town.count, towns.length);
  const texts = (lang: Lang): OwnTexts => {
    const w = inLang(blockWords, lang);
    const coverage = w.onMap(formatNumber(picture.shown, lang), formatNumber(all, lang));
    const largest = listed.map(({ name, count }) => countItem(name, count, lang));
    const claim = leaderClaim(largest, 'companies', lang);
    return {
      title: w.map,
      ...(claim && { claim }),
      items: [
        ...largest,
        countItem(w.otherTowns, others, lang),
        countItem(w.unknownTown, all - towns.length, lang),
      ].filter(({ value }) => value !== 0),
      definition: `${territoryWords.companiesDefinition[lang]} ${coverage}`,
    };
  };
  const population = measured.fictitious > 0 ? blockWords.realOnly : blockWords.activeOnly;
  const block = blockOf('map', measured, [], texts, population);
  return block && { ...block, svg: picture.svg, credit: picture.credit };
}

async function pictureBlock(
  ctx: Ctx,
  measured: DirectoryMeasure,
  id: PictureId,
): Promise<DirectoryBlock | null> {
  const found = await territoryPicture(ctx, id);
  if (!found) return null;
  const texts = (lang: Lang): OwnTexts => ({
    title: found.title(lang),
    items: found.items(lang),
    definition: [blockWords.organisationsDefinition[lang], ...found.facts('document', lang)].join(' '),
  });
  const block = blockOf('map', measured, [], texts, blockWords.withClosed);
  const [svg, svgEn] = [
    await pictureSvg(ctx, found, 'document', 'fr'),
    await pictureSvg(ctx, found, 'document', 'en'),
  ];
  return block && { ...block, svg, svgEn, isWide: true };
}

async function readCharts(ctx: Ctx): Promise<Said<Chart[]>> {
  const board = await readBoard(ctx, new URLSearchParams(), localActors, civilDay(ctx.now()));
  const shared = { board, leading: await leadingLines(ctx, board.filters), href };
  return { fr: dashboardCharts({ ...shared, lang: 'fr' }), en: dashboardCharts({ ...shared, lang: 'en' }) };
}

function chartId({ key }: Chart): string {
  return `chart-${key}`;
}

function chartTitle({ title, indicator, isGrouping }: Chart, lang: Lang): string {
  if (indicator) return blockWords.yearly[lang](title);
  return isGrouping ? blockWords.organisations[lang](title) : title;
}

function chartClaim(chart: Chart, values: readonly ClaimedValue[], lang: Lang): string | undefined {
  if (chart.indicator) return latestYearClaim(chart.title, values, lang);
  if (chart.key === 'creations') return foundedClaim(values, lang);
  return leaderClaim(values, chart.isGrouping ? 'organisations' : 'companies', lang);
}

function sentence(words: string): string {
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}

async function chartBlock(ctx: Ctx, measured: DirectoryMeasure, id: string): Promise<DirectoryBlock | null> {
  const charts = await readCharts(ctx);
  const [fr, en] = [charts.fr, charts.en].map((all) => all.find((one) => chartId(one) === id));
  if (!fr || !en) return null;
  const totals = (await figureTotals(ctx, localActors)).filter((one) => one.code === fr.indicator?.code);
  const texts = (lang: Lang): OwnTexts => {
    const chart = { fr, en }[lang];
    const values = chart.items.map(({ label, value, coverage: note = '', isMinimum, isPartial = false }) => {
      const bounded =
        isMinimum && value.precision === 'exact' ? { ...value, precision: 'atLeast' as const } : value;
      return { ...storedItem({ label, value: bounded, note }, lang), isPartial };
    });
    const apart = (chart.apart ?? []).map((one) => ({ ...storedItem(one, lang), value: null }));
    const claim = chartClaim(chart, values, lang);
    return {
      title: chartTitle(chart, lang),
      ...(claim && { claim }),
      ...(!chart.indicator && !chart.hasUsualNote && { caveat: sentence(chart.note) }),
      items: [...values.map(({ isPartial, ...item }) => item), ...apart],
      definition: chart.indicator
        ? definitionOf(chart.indicator, lang)
        : blockWords.organisationsDefinition[lang],
    };
  };
  const block = blockOf(
    'chart',
    measured,
    totals.map(quoted),
    texts,
    fr.isGrouping ? blockWords.withClosed : undefined,
  );
  return block && { ...block, shape: fr.shape };
}

/** A block of outcomes names its first year, which then stays the same as time passes. */
async function observatoryChoices(ctx: Ctx, lang: Lang): Promise<{ id: string; label: string }[]> {
  const day = civilDay(ctx.now());
  const labels = new Map<string, string>();
  for (const since of [usualSince(day), usualSince(day) + 5, 2000]) {
    const answers = observatoryAnswers(await readObservatory(ctx, day, { since }), lang);
    for (const [topic, { title, figures }] of Object.entries(answers))
      if (figures.length > 0) labels.set(topic === 'outcomes' ? `${topic}-${since}` : topic, title);
  }
  return [...labels].map(([id, label]) => ({ id, label }));
}

async function observatoryBlock(
  ctx: Ctx & Reader,
  measured: DirectoryMeasure,
  id: string,
): Promise<DirectoryBlock | null> {
  const year = /^outcomes-(\d{4})$/.exec(id)?.[1];
  const topic = year ? 'outcomes' : id;
  if (topic !== 'origins' && topic !== 'outcomes' && topic !== 'funding') return null;
  const observatory = await readObservatory(ctx, measured.day, { since: year ? Number(year) : undefined });
  const base = ctx.territory ? scopedPath('territory', ctx.territory, observatoryPath) : observatoryPath;
  const query = [
    topic === 'outcomes' && `${sinceParameter}=${observatory.since}`,
    ctx.places && `lieux=${ctx.places}`,
  ]
    .filter(Boolean)
    .join('&');
  return blockOf('figures', measured, [], (lang) => {
    const { title, figures, definition, coverage } = observatoryAnswers(observatory, lang)[topic];
    return {
      title,
      items: figures.map(({ key, label, text, note, isMinimum }) => ({
        label,
        text: valueText(text, isMinimum, lang),
        note,
        value: null,
        path: `${base}/${key}${query && `?${query}`}`,
      })),
      definition: `${definition} ${coverage}`,
    };
  });
}
