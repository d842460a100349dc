// A fund's awards with their progress, and their results. All of it is public.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare, roundedPercent } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { lateReport } from '../../applications/deadlines.rules.ts';
import { StateBadge } from '../../applications/list.component.tsx';
import { fundingWords, instrumentNames, totalNames } from '../../core/messages.ts';
import { hasPlannedDays } from '../../ledger/money.rules.ts';
import { amountColumn, ledgerSource } from '../../ledger/position.component.tsx';
import { lookWords } from '../../ledger/position.messages.ts';
import { type Award, presentName } from '../../model/application.rules.ts';
import { awardTotals, isPaidInFull, stateOf, tranchesNow } from '../../model/application-state.rules.ts';
import { sumAwards } from '../../model/award-sums.rules.ts';
import { applicationPath } from '../../model/paths.rules.ts';
import { measureNames, measures } from '../../model/results.rules.ts';
import { fundWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  /** As of `day`. */
  readonly awards: readonly Award[];
  readonly day: string;
}

const shownMax = 5;

function isCurrent(award: Award): boolean {
  return ['awarded', 'running'].includes(stateOf(award));
}

function largestFirst(awards: readonly Award[]): Award[] {
  return awards.toSorted((a, b) => Number(awardTotals(b).committed - awardTotals(a).committed));
}

function nextEvent(award: Award, day: string, lang: Lang): { text: string; tone: string } | null {
  if (stateOf(award) !== 'running') return null;
  const w = inLang(fundWords, lang);
  const tranches = tranchesNow(award);
  const due = tranches.find(({ state }) => state === 'payable' || state === 'ordered');
  const next = tranches.find(({ balances }) => balances.committed > 0n);
  if (lateReport(award, day)) return { text: w.lateReport, tone: 'warning' };
  if (due) return { text: w.toPay(due.rank), tone: 'info' };
  if (isPaidInFull(award)) return { text: w.paidInFull, tone: 'success' };
  if (!next || !hasPlannedDays(award) || next.dueOn < day) return null;
  return { text: w.plannedFor(next.rank, formatPartialDate(next.dueOn.slice(0, 7), lang)), tone: 'todo' };
}

function NextBadge({ award, day, lang }: { award: Award; day: string; lang: Lang }): VNode {
  const next = nextEvent(award, day, lang);
  if (!next) return <StateBadge lang={lang} application={award} />;
  return (
    <span class="badge" data-tone={next.tone}>
      {next.text}
    </span>
  );
}

/** The largest current awards, or else the largest of all. */
export function AwardsCard({ visit, awards, day, allHref }: Props & { readonly allHref: string }): VNode {
  const { lang } = visit;
  const w = inLang(fundWords, lang);
  const standing = awards.filter((one) => awardTotals(one).committed > 0n);
  const current = standing.filter(isCurrent);
  const shown = largestFirst(current.length > 0 ? current : standing).slice(0, shownMax);
  const row = (award: Award): CardRow => {
    const { committed, paid } = awardTotals(award);
    const share = formatShare(roundedPercent(Number(paid) / Number(committed), 0) * 100, lang);
    return {
      text: presentName(award),
      href: visit.href(applicationPath(award.id)),
      detail: `${instrumentNames[award.instrument][lang]} · ${award.title}`,
      end: (
        <div class="award-progress">
          <b>{formatShortAmount(committed, lang)}</b>{' '}
          <ProgressBar done={Number(paid)} total={Number(committed)} text={w.sharePaid(share)} />{' '}
          <NextBadge award={award} day={day} lang={lang} />
        </div>
      ),
    };
  };
  return (
    <Card
      title={current.length === 0 && standing.length > 0 ? w.largest : w.running}
      link={awards.length > 0 && { href: allHref, label: w.allAwards(awards.length) }}
    >
      <CardRows rows={shown.map(row)} />
      {shown.length === 0 && <p class="muted">{lookWords.noAward[lang]}</p>}
    </Card>
  );
}

export function AwardsTable({ visit, awards, day }: Props): VNode {
  const { lang } = visit;
  const w = inLang(fundingWords, lang);
  return (
    <PagedTable<Award>
      visit={visit}
      id="aides"
      caption={lookWords.awards[lang]}
      note={ledgerSource(day, lang)}
      empty={lookWords.noAward[lang]}
      rows={awards.toSorted((a, b) => b.decision.day.localeCompare(a.decision.day))}
      columns={[
        { head: w.project, cell: (one) => <a href={visit.href(applicationPath(one.id))}>{one.title}</a> },
        { head: w.beneficiary, cell: (one) => presentName(one) },
        { head: w.year, cell: (one) => one.decision.day.slice(0, 4) },
        amountColumn(lang, totalNames.committed[lang], (one) => awardTotals(one).committed),
        amountColumn(lang, totalNames.paid[lang], (one) => awardTotals(one).paid),
        { head: w.state, cell: (one) => <NextBadge award={one} day={day} lang={lang} /> },
      ]}
    />
  );
}

interface ResultsProps {
  readonly lang: Lang;
  readonly title: string;
  readonly awards: readonly Award[];
  /** Of the report, which has each award's results and their definitions. */
  readonly sourcesHref: string;
}

/** A measure that no report gives has no line. */
export function ResultsCard({ lang, title, awards, sourcesHref }: ResultsProps): VNode | null {
  const w = inLang(fundWords, lang);
  const { beneficiaries, results, privateMoney } = sumAwards(awards);
  if (beneficiaries === 0) return null;
  const row = (figure: string, text: string, { known, of } = { known: 1, of: 1 }): CardRow => ({
    picture: <strong class="fund-result">{figure} </strong>,
    text,
    detail: known < of && w.knownFor(known, of),
  });
  const measured = measureNames.flatMap((name) => {
    const result = results[name];
    if (!result) return [];
    const { value } = result;
    const figure = measures[name].unit ? formatNumber(value, lang) : formatShortAmount(BigInt(value), lang);
    return row(figure, measures[name].name[lang], result);
  });
  const helped = row(formatNumber(beneficiaries, lang), beneficiaries > 1 ? w.beneficiaries : w.beneficiary);
  const { cents } = privateMoney;
  const invested = cents === null ? [] : [row(formatShortAmount(cents, lang), w.privateMoney, privateMoney)];
  return (
    <Card title={title}>
      <CardRows rows={[helped, ...measured, ...invested]} />
      <p class="method-link">
        {measured.length === 0 && <small class="muted">{w.noResult} </small>}
        <a href={sourcesHref}>{w.resultSources}</a>
      </p>
    </Card>
  );
}
