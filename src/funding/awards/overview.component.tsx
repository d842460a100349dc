// The first tab of an award: what is paid, its tranches in time, and what releases the next.

import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShortDate } from '#kit/dates/partial-date.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { type Stage, Stages } from '#kit/ui/record/stages.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { RepaymentCard } from '../agreements/repayment.component.tsx';
import { Amendments } from '../amendments/section.component.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, trancheStateNames } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { conditionSaid } from '../core/tranche.messages.ts';
import { MoneyCard } from '../ledger/money.component.tsx';
import { hasPlannedDays } from '../ledger/money.rules.ts';
import { lookWords } from '../ledger/position.messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { type Award, finalReportDay, isImported, presentName } from '../model/application.rules.ts';
import {
  acceptedReports,
  awardTotals,
  stateOf,
  type TrancheNow,
  tranchesNow,
  unpaidParts,
} from '../model/application-state.rules.ts';
import { sirenOf } from '../model/beneficiary.rules.ts';
import { repaidOf } from '../model/final-aid.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { envelopePath } from '../model/paths.rules.ts';
import { acceptedStartups } from '../model/startups.rules.ts';
import { Recoveries } from '../recoveries/section.component.tsx';
import { startupWords } from '../startups/messages.ts';
import { holderReleaseWords, releaseWords, timelineWords } from './overview.messages.ts';
import { isDue, nextPayment, releaseOf } from './release.rules.ts';
import { TermFacts } from './summary.component.tsx';
import { tabPath } from './tabs.component.tsx';

type AwardReading = Reading & { readonly award: Award; readonly orders: readonly Order[] };

function trancheStage(award: Award, tranche: TrancheNow, isAwaited: boolean, lang: Lang): Stage {
  const { rank, cents, state, payments, released, dueOn } = tranche;
  const w = inLang(timelineWords, lang);
  const label = `${fundingWords.tranche[lang]} ${rank}`;
  if (state === 'cancelled')
    return {
      label,
      detail: `${formatAmount(cents, lang)}\n${trancheStateNames[state][lang]}`,
      state: 'stopped',
    };
  const unpaid = unpaidParts(tranche);
  const isWaiting = state === 'waiting';
  const lines = [
    ...payments.flatMap((one) => [formatAmount(one.cents, lang), w.paidOn(formatShortDate(one.day, lang))]),
    ...unpaid.map((part) => {
      const sum = formatAmount(part.cents, lang);
      const name = trancheStateNames[part.state][lang];
      if (part.state === 'waiting' && hasPlannedDays(award))
        return `${sum}\n${w.plannedFor(formatShortDate(dueOn, lang))}`;
      return payments.length + unpaid.length > 1 ? w.part(name, sum) : `${sum}\n${name}`;
    }),
    ...(released > 0n ? [w.released(formatAmount(released, lang))] : []),
  ];
  const pending = isWaiting && !isAwaited ? 'to-come' : 'current';
  return { label, detail: lines.join('\n'), state: unpaid.length > 0 ? pending : 'done' };
}

function finalReportStage({ award, reader, visit: { lang } }: AwardReading): Stage[] {
  const w = inLang(timelineWords, lang);
  const [label, day, state] = [w.finalReport, finalReportDay(award), stateOf(award)];
  const report = acceptedReports(award).findLast((one) => one.kind === 'final');
  if (report) return [{ label, detail: formatShortDate(report.day, lang), state: 'done' }];
  if (award.reportWaiver) return reader === 'public' ? [] : [{ label, detail: w.waived, state: 'done' }];
  if (!day || state === 'cancelled') return [];
  const isNext = state === 'running' && !nextPayment(award);
  return [{ label, detail: w.dueBy(formatShortDate(day, lang)), state: isNext ? 'current' : 'to-come' }];
}

function stagesOf(reading: AwardReading): Stage[] {
  const { award, reader, visit } = reading;
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  const { decision, agreedOn } = award;
  const acceptance: Stage = agreedOn
    ? { label: w.accepted, detail: formatShortDate(agreedOn, lang), state: 'done' }
    : { label: w.accepted, detail: w.awaitsHolder, state: 'current' };
  // Whether a winner has accepted yet is between the two parties.
  const showsAcceptance = agreedOn ? !isImported(award) : reader !== 'public' && stateOf(award) === 'awarded';
  const awaited = agreedOn && nextPayment(award);
  return [
    { label: w.awarded, detail: formatShortDate(decision.day, lang), state: 'done' },
    ...(showsAcceptance ? [acceptance] : []),
    ...tranchesNow(award)
      .filter((one) => one.cents > 0n)
      .map((one) => trancheStage(award, one, one === awaited, lang)),
    ...finalReportStage(reading),
  ];
}

/** Of a tranche that is granted in part: why, and what releases the rest. Not for the public. */
function RestFacts({
  award,
  reader,
  visit,
  tranche,
}: AwardReading & { readonly tranche: TrancheNow }): VNode | null {
  const { lang } = visit;
  const rest = unpaidParts(tranche).find((one) => one.state === 'rest');
  if (!rest) return null;
  const w = inLang(timelineWords, lang);
  const report = acceptedReports(award).findLast((one) => one.trancheId === tranche.id);
  const reasons = (report?.costReviews.at(-1) ?? report?.review)?.reasons;
  const release = releasesFor(reader)[releaseOf(award, { ...tranche, state: 'waiting' })];
  return (
    <>
      {isDue(tranche) && (
        <Fact term={w.part(trancheStateNames.rest[lang], formatAmount(rest.cents, lang))}>
          {release[lang]}
        </Fact>
      )}
      {reasons && (
        <Fact term={w.reasons}>
          <TypedText text={reasons} />
        </Fact>
      )}
    </>
  );
}

function releasesFor(reader: Reading['reader']): Record<keyof typeof releaseWords, Said> {
  return reader === 'applicant' ? { ...releaseWords, ...holderReleaseWords } : releaseWords;
}

function Timeline(reading: AwardReading): VNode {
  const { award, orders, reader, visit } = reading;
  const { lang } = visit;
  const w = inLang(timelineWords, lang);
  const next = nextPayment(award);
  const { committed = 0n, payable = 0n, ordered = 0n } = next?.balances ?? {};
  return (
    <Card id="calendrier" title={w.title}>
      <Stages lang={lang} stages={stagesOf(reading)} />
      {next && (
        <div class="next-payment">
          <h3>{w.next(next.rank, formatAmount(isDue(next) ? payable + ordered : committed, lang))}</h3>
          <dl class="facts">
            {next.condition && (
              <Fact term={applicationWords.condition[lang]}>{conditionSaid(next, lang)}</Fact>
            )}
            {reader !== 'public' && (
              <Fact term={w.releasedBy}>{releasesFor(reader)[releaseOf(award, next, orders)][lang]}</Fact>
            )}
            {reader !== 'public' && <RestFacts {...reading} tranche={next} />}
          </dl>
        </div>
      )}
    </Card>
  );
}

interface Props extends AwardReading {
  /** For the side column. */
  readonly notes: ComponentChildren;
  readonly children: ComponentChildren;
}

export function AwardOverview({ notes, children, ...reading }: Props): VNode {
  const { visit, award } = reading;
  const { lang, href } = visit;
  const { envelope } = award.call;
  const siren = acceptedStartups(award).length > 0 && sirenOf(award);
  const money = { totals: awardTotals(award), repaid: repaidOf(award) };
  return (
    <div class="page-columns">
      <div class="page-main">
        <MoneyCard lang={lang} of="award" {...money} accountsHref={href(tabPath(award, 'comptes'))} />
        {pendingAmendment(award) && <Amendments {...reading} />}
        {award.recoveries.length > 0 && <Recoveries {...reading} />}
        <Timeline {...reading} />
        <RepaymentCard {...reading} />
        <Card title={applicationWords.terms[lang]}>
          <dl class="facts">
            <TermFacts {...reading} />
          </dl>
        </Card>
        {children}
      </div>
      <div class="page-side">
        <Card>
          <dl class="facts" data-kind="properties">
            <Fact term={fundingWords.beneficiary[lang]}>{presentName(award)}</Fact>
            <Fact term={lookWords.fund[lang]}>
              <a href={href(envelopePath(envelope))}>{envelope.name[lang]}</a>
            </Fact>
          </dl>
          {siren && (
            <p>
              <a class="button" data-kind="secondary" href={href(`/reseau?accelerateur=${siren}`)}>
                {startupWords.results[lang]}
              </a>
            </p>
          )}
        </Card>
        {notes}
      </div>
    </div>
  );
}
