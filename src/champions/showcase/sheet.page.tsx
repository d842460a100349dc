import { inLang, type Lang } from '#kit/base/i18n.ts';
import { blockGrid } from '#kit/blocks/grid.ts';
import { shapesSvg } from '#kit/blocks/svg.ts';
import { blockLines } from '#kit/blocks/text.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { renderSvg } from '#kit/http/svg-file.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import {
  actorStages,
  brochureLetterhead,
  countryName,
  factKinds,
  factText,
  headlineText,
  headlineTypes,
  holderOf,
  kindOf,
  logoBytes,
  monogramOf,
  needText,
  type Purchase,
  placeText,
  publicPurchases,
  purchaseText,
  readOwnAdditions,
  type Stage,
  sectorsOf,
  sourceName,
  summaryIn,
  untilText,
  yearChart,
  yearTotals,
} from '#register/public.ts';
import { cohortsOfActor, membersOf } from '../cohorts/queries.ts';
import { type Cohort, handTrack, unstatedReason, winnerOf } from '../core/cohort.rules.ts';
import { showcaseWords } from './messages.ts';
import { readChampions } from './queries.ts';
import { type Champion, shortened, sourcesOf } from './rules.ts';

/** GET /champions/entreprises/:slug/fiche.pdf, for a member of a cohort in force. */
export const downloadSheet: Screen = async (visit) => {
  const { ctx } = visit;
  const asked = visit.params['slug'] ?? '';
  const slug = (await holderOf(ctx, asked)) ?? asked;
  const cohort = found((await cohortsOfActor(ctx, slug))[0] ?? null);
  const sheet = found((await readSheets(visit, [slug], cohort))[0] ?? null);
  const isElsewhere = cohort.owner.kind === 'territory' && cohort.owner.id !== ctx.territory?.id;
  const colour = isElsewhere ? undefined : visit.site.identity.colour;
  const pdf = await renderHandout(
    sheetDocument({ ...sheet, colour }),
    await brochureLetterhead(visit, cohort.owner.id),
  );
  return download(pdf, `${slug}.pdf`, 'application/pdf');
};

/** The sheets of these listed companies, in this order. Each names the `given` cohort, or else the company's latest if it has one. */
export async function readSheets(visit: Visit, slugs: readonly string[], given?: Cohort): Promise<Sheet[]> {
  const { ctx, lang } = visit;
  const day = civilDay(ctx.now());
  const [champions, stages] = [await readChampions(ctx, slugs, day), await actorStages(ctx, slugs)];
  const purchases = await publicPurchases(ctx, slugs, day);
  const sheets: Sheet[] = [];
  for (const slug of slugs) {
    const champion = champions.find((one) => one.actor.slug === slug);
    if (!champion) continue;
    const cohort = given ?? (hasArea(ctx, 'champions') ? (await cohortsOfActor(ctx, slug))[0] : undefined);
    const member = cohort && (await membersOf(ctx, cohort)).find((one) => one.slug === slug);
    sheets.push({
      champion: { ...champion, handPick: member?.handPick },
      cohort,
      purchase: purchases.get(slug),
      founders: (await readOwnAdditions(ctx.db, slug)).founders.map(({ name, jobTitle }) =>
        jobTitle ? `${name} (${jobTitle})` : name,
      ),
      stage: stages.get(slug),
      logo: champion.logo ? await logoBytes(ctx, champion.logo.sha256) : null,
      day,
      url: visit.site.publicUrl + visit.href(`/acteurs/${slug}`),
      lang,
    });
  }
  return sheets;
}

export interface Sheet {
  readonly champion: Champion;
  readonly cohort?: Cohort | undefined;
  readonly stage?: Stage | undefined;
  readonly purchase?: Purchase | undefined;
  /** Those who agreed to be shown. */
  readonly founders?: readonly string[];
  /** A PNG. */
  readonly logo: Buffer | null;
  readonly colour?: string | undefined;
  readonly day: string;
  /** That of the company's profile. */
  readonly url: string;
  readonly lang: Lang;
}

const [roundsMax, sourcesMax] = [5, 8];

export function sheetDocument(sheet: Sheet): PdfDocument {
  const { champion, day, url, lang } = sheet;
  const w = inLang(showcaseWords, lang);
  const summary = summaryIn(champion.actor, lang);
  const picture = chartsOf(sheet);
  return {
    standard: 'ua-1',
    lang,
    title: champion.fictitious ? `${champion.name} (${w.fictitious.toLowerCase()})` : champion.name,
    ...(summary && { subtitle: shortened(summary.text, 400), subtitleLang: summary.lang }),
    logo: logoOf(sheet),
    colour: sheet.colour,
    onePage: true,
    meta: factsOf(sheet),
    ...(picture && { picture }),
    blocks: blocksOf(sheet),
    footer: w.sheetFooter(formatPartialDate(day, lang), url),
    at: new Date(`${day}T00:00:00Z`),
  };
}

function membershipText({ owner, callPath, title, asOf }: Cohort, lang: Lang): string {
  const assessed = showcaseWords.assessed[lang](formatPartialDate(asOf, lang));
  return `${owner.name}, ${(callPath ? winnerOf(title) : title)[lang]}, ${assessed}`;
}

export function factsOf({ champion, cohort, stage, purchase, founders = [], lang }: Sheet): PdfFact[] {
  const { actor, headlines, countries, handPick, needs } = champion;
  const w = inLang(showcaseWords, lang);
  const figures = headlineTypes.map((type): [string, string | null] => {
    const { label, value, growth, note } = headlineText(headlines[type], lang);
    return [label, value && `${value} (${note})${growth ? `, ${growth} ${w.yearOnYear}` : ''}`];
  });
  const needLines = needs.map(
    (need) => `${needText(need, lang)}, ${untilText(need, lang)}${need.note ? ` – ${need.note}` : ''}`,
  );
  const rows: [string, string | null][] = [
    [w.memberOf, cohort ? membershipText(cohort, lang) : null],
    [w.kind, kindOf(actor).name[lang]],
    [
      w.domain,
      sectorsOf(actor)
        .map((one) => one.name[lang])
        .join(', '),
    ],
    [w.commune, placeText(actor, lang)],
    [w.since, actor.activeFrom && formatPartialDate(actor.activeFrom, lang)],
    [w.founders, shortened(founders.join(', '), 300)],
    [w.ownership, purchase ? purchaseText(purchase, lang) : null],
    [w.fundingStage, stage ? factKinds[stage][lang] : null],
    ...figures,
    [w.needs, needLines.join('\n')],
    [
      handTrack.title[lang],
      cohort?.callPath || handPick?.reason === unstatedReason ? null : (handPick?.reason ?? null),
    ],
    [w.until, actor.activeUntil && formatPartialDate(actor.activeUntil, lang)],
    [w.abroad, countries.map((code) => countryName(code, lang)).join(', ')],
    [w.website, actor.website],
  ];
  return rows.flatMap(([label, value]) => (value ? { label, value } : []));
}

/** The latest ones first: their date, stage, amount and investors. */
export function roundRows({ champion: { headlines }, lang }: Sheet): string[][] {
  return headlines.round.facts
    .slice(-roundsMax)
    .toReversed()
    .map((one) => [
      formatPartialDate(one.date, lang),
      one.kind === null ? '' : factKinds[one.kind][lang],
      factText(one, lang),
      shortened(one.parties.map((party) => party.name).join(', '), 120),
    ]);
}

export function citationsOf({ champion: { actor, facts, headlines, offices }, day, lang }: Sheet): string[] {
  const w = inLang(showcaseWords, lang);
  const shown = headlineTypes.flatMap((type) => [
    ...headlines[type].basis,
    ...yearTotals([facts], type, day).flatMap((one) => one.facts),
  ]);
  const stated = headlines.round.stated ? [headlines.round.stated] : [];
  const sources = sourcesOf([...shown, ...stated, ...offices]).filter(
    (one) => one.slug !== actor.source.slug,
  );
  const citations = [actor.source, ...sources].map((one) => {
    const name = sourceName(one);
    const publisher = name === one.title ? `, ${shortened(one.publisher, 60)}` : '';
    return `${shortened(name, 90)}${publisher}, ${w.readOn(formatPartialDate(one.consulted, lang))}.`;
  });
  const cited = [...new Set(citations)];
  return [...cited.slice(0, sourcesMax), ...(cited.length > sourcesMax ? ['…'] : [])];
}

function blocksOf(sheet: Sheet): PdfBlock[] {
  const w = inLang(showcaseWords, sheet.lang);
  const rounds = roundRows(sheet);
  const isFilled = (_: string, column: number): boolean => rounds.some((row) => row[column]);
  const head = [w.date, w.stage, w.amount, w.investors].filter(isFilled);
  const rows = rounds.map((row) => row.filter(isFilled));
  return [
    ...(rows.length > 0 ? [{ kind: 'table', caption: w.rounds, head, rows } as const] : []),
    { kind: 'note', text: [w.sources, ...citationsOf(sheet)].join('\n') },
  ];
}

const namespace = 'http://www.w3.org/2000/svg';

function chartsOf({ champion, colour, day, lang }: Sheet): PdfDocument['picture'] {
  const charts = headlineTypes.flatMap((type) => {
    const years = yearTotals([champion.facts], type, day).filter((one) => one.total !== null);
    return years.length > 0 ? yearChart(type, years, lang) : [];
  });
  if (charts.length === 0) return undefined;
  const w = 1020;
  const { deep, accent } = documentColours(colour);
  const { height, shapes } = blockGrid(charts, (w * charts.length) / 3, 3, {
    lang,
    size: 16,
    highlight: colour ? deep : accent,
  });
  const alt = charts.map((chart) => `${chart.title}, ${blockLines(chart, lang).join(', ')}.`);
  return { svg: shapesSvg(shapes, { w, h: height }), alt: alt.join(' ') };
}

function logoOf({ champion, logo, colour }: Sheet): string {
  return renderSvg(
    // biome-ignore lint/a11y/noSvgWithoutTitle: decorative, beside the company's name.
    <svg xmlns={namespace} viewBox="0 0 100 100">
      {logo ? (
        <image width={100} height={100} href={`data:image/png;base64,${logo.toString('base64')}`} />
      ) : (
        <>
          <rect width={100} height={100} rx={20} fill={documentColours(colour).deep} />
          <text
            x={50}
            y={65}
            text-anchor="middle"
            font-family="Libertinus Serif"
            font-size="44"
            fill="#ffffff"
          >
            {monogramOf(champion.name).letters.replace(/[^A-Z0-9À-Ý]/g, '')}
          </text>
        </>
      )}
    </svg>,
  );
}
