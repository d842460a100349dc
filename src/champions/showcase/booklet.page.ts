import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import type { CompanySheet } from '#kit/pdf/brochure.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import {
  brochureLetterhead,
  companiesIn,
  headlineText,
  headlineTypes,
  headlineWords,
  monogramOf,
  readShortlist,
  shortlistPath,
  summaryIn,
  withCompanies,
  yearText,
  yearTotals,
} from '#register/public.ts';
import { bookletWords, showcaseWords } from './messages.ts';
import { shortened } from './rules.ts';
import { citationsOf, factsOf, readSheets, roundRows, type Sheet } from './sheet.page.tsx';

/** A longer address makes a QR code too dense to scan on paper. */
const qrLengthMax = 400;
const yearsDrawn = 5;

/** One known year would only repeat its figure. */
function chartsOf({ champion, day, lang }: Sheet): CompanySheet['charts'] {
  return headlineTypes.flatMap((type) => {
    const years = yearTotals([champion.facts], type, day);
    const bars = years
      .slice(0, years.findLastIndex((one) => one.total !== null) + 1)
      .slice(-yearsDrawn)
      .map((one) => ({
        label: String(one.year),
        value: one.total === null ? null : Number(one.total),
        text: yearText(type, one, lang) ?? '–',
      }));
    const known = bars.filter((one) => one.value !== null);
    return known.length > 1 ? { title: headlineWords[type][lang], bars } : [];
  });
}

function companyBlock(sheet: Sheet): CompanySheet {
  const { champion, logo, url, lang } = sheet;
  const w = inLang(showcaseWords, lang);
  const summary = summaryIn(champion.actor, lang);
  const rounds = roundRows(sheet).map((cells) => cells.filter(Boolean).join(' · '));
  return {
    kind: 'company',
    profile: {
      name: champion.fictitious ? `${champion.name} (${w.fictitious.toLowerCase()})` : champion.name,
      logo,
      initials: monogramOf(champion.name).letters,
      badge: '',
      detail: '',
      text: shortened(summary?.text ?? '', 400),
      lang: summary?.lang ?? lang,
    },
    facts: [...factsOf(sheet), ...(rounds.length > 0 ? [{ label: w.rounds, value: rounds.join('\n') }] : [])],
    figures: (['round', 'headcount'] as const).flatMap((type) => {
      const { label, value } = headlineText(champion.headlines[type], lang);
      return value === null || champion.headlines[type].quantity === null ? [] : { label, value };
    }),
    charts: chartsOf(sheet),
    sources: [w.sources, ...citationsOf(sheet), url].join(' · '),
  };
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
      layout: 'brochure',
      standard: 'ua-1',
      lang,
      title: w.title,
      subtitle: site.identity.name,
      colour: site.identity.colour,
      ...(url.length <= qrLengthMax && { coverLink: url }),
      meta: [{ label: '', value: w.subtitle(sheets.length, formatPartialDate(day, lang)) }],
      blocks: [
        { kind: 'endOfBrief' },
        ...sheets.map(companyBlock),
        {
          kind: 'contact',
          title: w.meet,
          name: site.identity.name,
          address: [w.reading],
          lines: [{ text: w.online, link: url }],
        },
      ],
      footer: '',
      at: new Date(`${day}T00:00:00Z`),
    },
    await brochureLetterhead(visit, territory.id),
  );
  return download(pdf, `${w.file}-${day}.pdf`, 'application/pdf');
};
