// A year's public rounds as files: a PDF with their charts, and a table.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatShortAmount } from '#kit/base/money.ts';
import type { Item } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { wholeYear } from '#kit/dates/period.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload, download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { blockPart, type DocumentPart, inRows, numberedNotes } from '#kit/pdf/designed-document.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import { sourceName } from '#register/actors/core/source-name.rules.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { factKinds } from '#register/actors/figures/data/fact.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { brochureLetterhead } from '#register/actors/logos/letterhead.queries.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { fundingWords } from './funding.messages.ts';
import { periodRounds } from './funding.queries.ts';
import { fundingOf, type NamedRound } from './funding.rules.ts';

const [barsMax, rowsMax, sourcesMax] = [8, 300, 10];

interface YearRounds {
  readonly year: number;
  /** The largest first. */
  readonly rounds: readonly NamedRound[];
}

async function readRounds({ ctx, url }: Visit): Promise<YearRounds> {
  const year = Number(found(/^[12]\d{3}$/.exec(url.searchParams.get('annee') ?? ''))[0]);
  const { within } = await periodRounds(publicReader(ctx), wholeYear(year));
  if (within.length === 0) throw new Stop('NOT_FOUND');
  return { year, rounds: within };
}

const sumOf = (rounds: readonly NamedRound[]): Cents => rounds.reduce((sum, one) => sum + one.cents, 0n);

function stageOf({ fact }: NamedRound, lang: Lang): string {
  if (fact.stated && fact.stated.euroCents !== fact.euroCents) return fundingWords.restOfYear[lang];
  return fact.kind ? factKinds[fact.kind][lang] : '';
}

function barOf(label: string, cents: Cents): Item {
  return { label, value: exactValue(Number(cents), 'cents') };
}

function chart(
  title: string,
  shape: 'bars' | 'columns',
  items: readonly Item[],
  caveat = '',
): DocumentPart[] {
  return items.length === 0 ? [] : [blockPart({ kind: 'chart', shape, title, items, caveat }, 1)];
}

/** A round that is known only by its year is in no quarter. A quarter without any known round has no column. */
function quarterChart({ rounds }: YearRounds, lang: Lang): DocumentPart[] {
  const w = inLang(fundingWords, lang);
  const byQuarter = Map.groupBy(rounds, ({ fact }) => Math.ceil(Number(fact.date.slice(5, 7)) / 3));
  const undated = byQuarter.get(0) ?? [];
  if (undated.length === rounds.length) return [];
  const columns = [1, 2, 3, 4].map((quarter): Item => {
    const own = byQuarter.get(quarter);
    return own
      ? barOf(w.quarter(quarter), sumOf(own))
      : {
          label: w.quarter(quarter),
          value: { precision: 'stored', amount: null, unit: 'cents', text: w.noneKnown },
        };
  });
  const caveat = undated.length > 0 ? w.inNoQuarter(formatShortAmount(sumOf(undated), lang)) : '';
  return chart(w.byQuarter, 'columns', columns, caveat);
}

function roundBlocks(known: YearRounds, lang: Lang): DocumentPart[] {
  const w = inLang(fundingWords, lang);
  const { rounds } = known;
  const { largest, byStage } = fundingOf(rounds);
  const [total, [first]] = [sumOf(rounds), rounds];
  const ofFirst = sumOf(rounds.filter((one) => one.slug === first?.slug));
  const companies = new Set(rounds.map((one) => one.slug)).size;
  const caveat =
    first && companies > 1 && 3n * ofFirst > total
      ? w.oneCompany(first.name, formatShortAmount(ofFirst, lang))
      : '';
  const bars = largest.slice(0, barsMax).map((one) => barOf(one.name, one.cents));
  const stages = byStage.map((one) => barOf(one.name[lang], one.cents));
  const rows = rounds
    .slice(0, rowsMax)
    .map((one) => [
      one.name,
      formatShortAmount(one.cents, lang),
      stageOf(one, lang),
      formatPartialDate(one.fact.date, lang),
    ]);
  return [
    { kind: 'heading', level: 1, text: w.total(formatShortAmount(total, lang), companies) },
    ...chart(w.largest, 'bars', bars, caveat),
    ...inRows([...quarterChart(known, lang), ...chart(w.byStage, 'bars', stages)], 2),
    { kind: 'heading', level: 1, text: rounds.length > rowsMax ? w.firstRounds(rowsMax) : w.allRounds },
    { kind: 'table', caption: '', head: [w.company, w.amount, w.stage, w.date], rows },
  ];
}

/** GET /acteurs/tableau/levees.pdf?annee=2026 */
export const downloadRoundsPdf: Screen = async (visit) => {
  const { ctx, lang, site } = visit;
  const w = inLang(fundingWords, lang);
  const known = await readRounds(visit);
  const day = civilDay(ctx.now());
  const perimeter = perimeterName(await countedPerimeter(publicReader(ctx)))[lang];
  const sources = [...new Set(known.rounds.map(({ fact }) => sourceName(fact.source)))];
  const cited = [...sources.slice(0, sourcesMax), ...(sources.length > sourcesMax ? ['…'] : [])].join(' · ');
  const note = `${w.definition} ${territoryWords.round[lang]} ${w.origin(perimeter, cited)}`;
  const link = site.publicUrl + visit.href(`/acteurs/tableau/fonds-leves?annee=${known.year}`);
  const lines = [{ text: w.details, link }];
  const pdf = await renderHandout(
    {
      layout: 'designed',
      standard: 'ua-1',
      lang,
      title: w.title(known.year),
      subtitle: site.identity.name,
      colour: site.identity.colour,
      meta: [{ label: '', value: w.readOn(formatPartialDate(day, lang)) }],
      blocks: [
        ...roundBlocks(known, lang),
        numberedNotes([note]),
        { kind: 'contact', title: w.online, name: site.identity.name, address: [], lines },
      ],
      footer: '',
      at: new Date(`${day}T00:00:00Z`),
    },
    await brochureLetterhead(visit, found(ctx.territory).id),
  );
  return download(pdf, `${w.file}-${known.year}.pdf`, 'application/pdf');
};

/** GET /acteurs/tableau/levees.csv?annee=2026 */
export const downloadRoundsCsv: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(fundingWords, lang);
  const { year, rounds } = await readRounds(visit);
  const rows = rounds.map((one) => [
    one.name,
    Number(one.cents) / 100,
    stageOf(one, lang),
    one.fact.date,
    sourceName(one.fact.source),
  ]);
  return csvDownload(
    toCsv([w.company, `${w.amount} (EUR)`, w.stage, w.date, w.source], rows),
    `${w.file}-${year}.csv`,
  );
};
