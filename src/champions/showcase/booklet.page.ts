import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Profile } from '#kit/blocks/block.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { type BlockPart, blockPart, type DocumentPart, printedFigure } from '#kit/pdf/designed-document.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import {
  brochureLetterhead,
  companiesIn,
  headlineText,
  headlineTypes,
  monogramOf,
  readShortlist,
  shortlistPath,
  summaryIn,
  withCompanies,
  yearChart,
  yearTotals,
} from '#register/public.ts';
import { bookletWords, showcaseWords } from './messages.ts';
import { shortened } from './rules.ts';
import { citationsOf, factsOf, readSheets, roundRows, type Sheet } from './sheet.page.tsx';

/** A longer address makes a QR code too dense to scan on paper. */
const qrLengthMax = 400;

/** One known year would only repeat its figure. */
function chartsOf({ champion, day, lang }: Sheet): BlockPart[] {
  return headlineTypes.flatMap((type) => {
    const years = yearTotals([champion.facts], type, day);
    const drawn = years.slice(0, years.findLastIndex((one) => one.total !== null) + 1);
    return drawn.filter((one) => one.total !== null).length > 1
      ? blockPart({ ...yearChart(type, drawn, lang), shape: 'bars', caption: champion.name })
      : [];
  });
}

function companyParts(sheet: Sheet): DocumentPart[] {
  const { champion, logo, url, lang } = sheet;
  const w = inLang(showcaseWords, lang);
  const summary = summaryIn(champion.actor, lang);
  const rounds = roundRows(sheet).map((cells) => cells.filter(Boolean).join(' · '));
  const figures = (['round', 'headcount'] as const).flatMap((type) => {
    const { label, value } = headlineText(champion.headlines[type], lang);
    return value === null || champion.headlines[type].quantity === null
      ? []
      : printedFigure({ label, value });
  });
  const profile: Profile = {
    name: champion.fictitious ? `${champion.name} (${w.fictitious.toLowerCase()})` : champion.name,
    initials: monogramOf(champion.name).letters,
    ...(logo && { image: { sha256: sha256(logo), format: 'png' } }),
    text: shortened(summary?.text ?? '', 400),
    textLang: summary?.lang ?? lang,
    facts: [
      ...figures,
      ...factsOf(sheet),
      ...(rounds.length > 0 ? [{ label: w.rounds, value: rounds.join('\n') }] : []),
    ],
  };
  const note = [w.sources, ...citationsOf(sheet), url].join(' · ');
  const charts = chartsOf(sheet);
  return [
    {
      kind: 'block',
      block: { kind: 'profiles', title: '', items: [profile], note },
      hasHeadings: true,
    },
    ...(charts.length > 0 ? [{ kind: 'row', parts: charts } as const] : []),
  ];
}

/** GET /territoire/ma-liste.pdf?company=<slug>&company=<slug>: the companies in this order, one after the other. */
export const downloadBooklet: Screen = async (visit) => {
  const { ctx, lang, site } = visit;
  const territory = found(ctx.territory);
  const { companies } = await readShortlist(ctx, companiesIn(visit.url.searchParams));
  if (companies.length === 0) throw new Stop('NOT_FOUND', bookletWords.empty);
  const slugs = companies.map((one) => one.slug);
  const [w, day] = [inLang(bookletWords, lang), civilDay(ctx.now())];
  const sheets = await readSheets(visit, slugs);
  const url = site.publicUrl + visit.href(withCompanies(shortlistPath, slugs));
  const pdf = await renderHandout(
    {
      layout: 'designed',
      standard: 'ua-1',
      lang,
      title: w.title,
      subtitle: site.identity.name,
      colour: site.identity.colour,
      ...(url.length <= qrLengthMax && { coverLink: url }),
      meta: [{ label: '', value: w.subtitle(sheets.length, formatPartialDate(day, lang)) }],
      blocks: [
        ...sheets.flatMap(companyParts),
        {
          kind: 'contact',
          title: w.meet,
          name: site.identity.name,
          address: [w.reading],
          lines: [{ text: w.online, link: url }],
        },
      ],
      images: new Map(sheets.flatMap(({ logo }) => (logo ? [[sha256(logo), logo]] : []))),
      footer: '',
      at: new Date(`${day}T00:00:00Z`),
    },
    await brochureLetterhead(visit, territory.id),
  );
  return download(pdf, `${w.file}-${day}.pdf`, 'application/pdf');
};
