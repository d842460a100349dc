import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { RehearsalNotice } from '#funding/parts.tsx';
import type { Award } from '#funding/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { cachedLabelsOn } from '#label/public.ts';
import { acceleratorsOf } from '#network/public.ts';
import { programmeAxes } from '#site/public.ts';
import { AwardTable } from '../core/awards.component.tsx';
import { awardLine, standingLines } from '../core/awards.rules.ts';
import { resultWords } from '../core/messages.ts';
import { inPeriod, programmePath } from '../core/period.rules.ts';
import { readLedger, territoryAwards } from '../core/queries.ts';
import { pagePeriod } from '../core/tools.component.tsx';
import { programmeWords } from './messages.ts';
import { publishedAxes } from './queries.ts';

async function acceleratorTable(visit: Visit, awards: readonly Award[]): Promise<VNode> {
  const { lang } = visit;
  const w = { ...inLang(programmeWords, lang), ...inLang(resultWords, lang) };
  return (
    <PagedTable
      visit={visit}
      id="accelerateurs"
      caption={w.accelerators}
      rows={await acceleratorsOf(visit.ctx, awards)}
      columns={[
        { head: w.accelerator, cell: ({ name, path }) => <a href={visit.href(path)}>{name}</a> },
        { head: w.paid, num: true, cell: ({ sums }) => formatAmount(sums.paid, lang) },
        { head: w.privateMoney, num: true, cell: ({ sums }) => formatAmount(sums.privateMoney.cents, lang) },
        {
          head: w.supported,
          num: true,
          cell: ({ companies }) => (companies === null ? w.unknown : formatNumber(companies, lang)),
        },
      ]}
    />
  );
}

async function axisName({ ctx }: Visit, axis: string): Promise<Said> {
  if (axis === 'other') return programmeWords.outsideAxes;
  return (await publishedAxes(ctx))[found(programmeAxes.find((one) => one === axis))].name;
}

/** GET /programme/aides, with `axe`, and `label`, `territoire` or `ailleurs`: the awards behind an amount or a reported result. */
export const showAwards: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  const w = inLang(programmeWords, lang);
  const { period, status, fault } = pagePeriod(visit);
  const [axis, slug] = [
    url.searchParams.get('axe'),
    url.searchParams.get('territoire') || url.searchParams.get('label') || null,
  ];
  const label = slug && found((await cachedLabelsOn(ctx, period.day)).find((one) => one.slug === slug));
  const place = label ? label.title[lang] : url.searchParams.has('ailleurs') && w.elsewhere;
  const ledger = await readLedger(ctx, period);
  const own =
    slug && url.searchParams.get('territoire')
      ? await territoryAwards(ctx, ledger, slug)
      : ledger.byLabel.get(slug);
  const awards = (place ? (own ?? []) : ledger.awards).filter(
    (one) => !axis || one.call.envelope.axis === axis,
  );
  const about = [
    axis && (await axisName(visit, axis))[lang],
    place,
    resultWords.asOf[lang](formatPartialDate(period.day, lang)),
  ];
  const isRehearsal = ledger.standing === 'rehearsal';
  return page(visit, {
    title: w.awards,
    status,
    heading: { lead: about.filter(Boolean).join(' · ') },
    crumbs: [{ path: inPeriod(programmePath, period), label: resultWords.programme[lang] }],
    actions: [
      {
        path: `/financements?au=${period.day}&livres=${isRehearsal ? 'repetition' : 'reels'}`,
        label: w.ledger,
      },
    ],
    body: (
      <>
        {fault}
        {isRehearsal && <RehearsalNotice lang={lang} />}
        <AwardTable visit={visit} caption={w.awards} lines={standingLines(awards.map(awardLine))} />
        {await acceleratorTable(visit, awards)}
        <MethodLink visit={visit} section="money" />
      </>
    ),
  });
};
