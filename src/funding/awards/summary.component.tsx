import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { RepaymentCard } from '../agreements/repayment.component.tsx';
import { ForeignReceipts } from '../applications/abroad.component.tsx';
import { costNames } from '../applications/costs.messages.ts';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { applicationWords, reportNames, stepWords, trancheStateNames } from '../applications/messages.ts';
import { StepLinks } from '../applications/section.component.tsx';
import { leverageOf } from '../calls/ceilings.rules.ts';
import { callWords, demandNames } from '../calls/messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { PastedText } from '../core/pasted-text.component.tsx';
import { signatureMark } from '../core/signature.messages.ts';
import { conditionSaid } from '../core/tranche.messages.ts';
import { actSaid } from '../ledger/acts.rules.ts';
import { isImported, presentName, type Report } from '../model/application.rules.ts';
import { type TrancheNow, tranchesNow, unpaidParts } from '../model/application-state.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { trackName } from '../model/call.rules.ts';
import { costsOf } from '../model/costs.rules.ts';
import { withholdsCosts } from '../model/debt.rules.ts';
import { reportSlot } from '../model/questionnaire.rules.ts';
import { indicatorSlug, type MeasureName, measures, measuresShown } from '../model/results.rules.ts';
import { firstYearlyDay, isYearlyReport } from '../model/yearly-report.rules.ts';
import { StartupList } from '../startups/list.component.tsx';
import { CostDetails } from './costs.component.tsx';
import { NextReport } from './next-report.component.tsx';
import { timelineWords } from './overview.messages.ts';
import { earlierTotalText, reportingWords, resultText } from './reporting.messages.ts';

const reportTones = { accepted: 'success', returned: 'warning', waiting: 'info' };

export function Reports({ reports, ...reading }: Reading & { readonly reports: readonly Report[] }) {
  const w = inLang(applicationWords, reading.visit.lang);
  const waiver = reading.reader === 'public' ? null : reading.application.reportWaiver;
  return (
    <section id="rapports">
      <h2>{w.reports}</h2>
      {waiver && (
        <dl class="facts">
          <Fact term={worded(stepWords.waivedOn, { day: waiver.day }, reading.visit.lang)}>
            <TypedText text={waiver.reasons} />
          </Fact>
        </dl>
      )}
      {reading.reader !== 'public' &&
        reading.application.reopenings.map(({ day, reasons }, rank) => (
          <dl key={day} class="facts">
            <Fact
              term={worded(
                rank === 0 && isImported(reading.application)
                  ? reportingWords.followed
                  : reportingWords.reopened,
                { day },
                reading.visit.lang,
              )}
            >
              <TypedText text={actSaid(reasons, reading.visit.lang)} />
            </Fact>
          </dl>
        ))}
      {reports.length === 0 && <p class="muted">{w.noReport}</p>}
      {reports.toReversed().map((report) => (
        <ReportCard key={report.id} {...reading} report={report} />
      ))}
      <NextReport {...reading} />
      <StepLinks {...reading} among={['waiveReport']} />
    </section>
  );
}

function ReportedResult({
  visit,
  application,
  report,
  name,
}: Reading & { readonly report: Report; readonly name: MeasureName }): VNode {
  const { lang } = visit;
  const value = report.results[name];
  const text =
    value === undefined ? <Unknown text={fundingWords.unknown[lang]} /> : resultText(name, value, lang);
  if (value !== undefined && report.review?.outcome === 'accepted')
    return (
      <a href={visit.href(`/chiffres/${indicatorSlug(name, application.call.envelope.standing)}`)}>{text}</a>
    );
  const earlier = !report.review && earlierTotalText(application, name, lang);
  return (
    <>
      {text}
      {earlier && <p class="muted">{earlier}</p>}
    </>
  );
}

function ReportCard({ report, ...reading }: Reading & { readonly report: Report }) {
  const { visit, application, reader } = reading;
  const { lang } = visit;
  const { call, proposal } = application;
  const w = inLang(applicationWords, lang);
  const costs = costsOf(report);
  const state = report.review?.outcome ?? 'waiting';
  const rank = proposal?.tranches.find((one) => one.id === report.trancheId)?.rank;
  const kind = isYearlyReport(application, report) ? 'yearly' : report.kind;
  const title = `${worded(reportNames[kind], { text: `${rank}` }, lang)}, ${formatPartialDate(report.day, lang)}`;
  const spentBefore = !report.review && earlierTotalText(application, 'spent', lang);
  const showsCosts = reader !== 'public' || !withholdsCosts(application);
  return (
    <article class="panel stack" data-gap="small">
      <div class="row" data-align="apart">
        <h3>{title}</h3>
        <span class="badge" data-tone={reportTones[state]}>
          {w[state]}
        </span>
      </div>
      {reader !== 'public' && <PastedText lang={lang} text={report.said} name={title} />}
      {reader !== 'public' && report.replies && (
        <AnswersView
          lang={lang}
          questionnaire={report.replies.asked}
          answers={report.replies.answers}
          files={(key) => {
            const slot = reportSlot(report.id, key);
            return reading.pieces.some((one) => one.slot === slot) && <Pieces {...reading} slot={slot} />;
          }}
        />
      )}
      <dl class="facts">
        {showsCosts && report.spentCents !== null && (
          <Fact term={w.spent}>
            {formatAmount(report.spentCents, lang)}
            {spentBefore && <p class="muted">{spentBefore}</p>}
          </Fact>
        )}
        {showsCosts &&
          state === 'accepted' &&
          costs &&
          (['rejected', 'accepted'] as const).map((name) => (
            <Fact key={name} term={costNames[name][lang]}>
              {formatAmount(costs[name], lang)}
            </Fact>
          ))}
        {measuresShown(call, [report]).map((name) => (
          <Fact key={name} term={measures[name].name[lang]}>
            <ReportedResult {...reading} report={report} name={name} />
          </Fact>
        ))}
        {reader !== 'public' && report.review && (
          <Fact term={`${w[state]}, ${formatPartialDate(report.review.day, lang)}`}>
            <TypedText text={report.review.reasons} />
          </Fact>
        )}
      </dl>
      {reader !== 'public' && <StartupList lang={lang} startups={report.startups ?? []} />}
      {reader !== 'public' && <CostDetails {...reading} report={report} />}
      {reader !== 'public' && <ForeignReceipts lang={lang} receipts={report.foreignReceipts} />}
      <Pieces {...reading} slot={report.id} />
    </article>
  );
}

export function RequestFacts({ visit: { lang }, application: one, reader }: Reading) {
  const w = inLang(callWords, lang);
  const { tracks, checklist } = one.call.rules;
  return (
    <section id="demande">
      <h2>{applicationWords.request[lang]}</h2>
      <PastedText lang={lang} text={one.description} name={fundingWords.project[lang]} />
      <dl class="facts">
        <Fact term={fundingWords.beneficiary[lang]}>
          {presentName(one)}, {formatIdentity(one, lang)}
        </Fact>
        {presentName(one) !== one.beneficiary && (
          <Fact term={applicationWords.filedAs[lang]}>{one.beneficiary}</Fact>
        )}
        <Fact term={fundingWords.territory[lang]}>{one.territory}</Fact>
        {!isImported(one) && (
          <>
            <Fact term={applicationWords.filedOn[lang]}>{formatPartialDate(one.filedOn, lang)}</Fact>
            <Fact term={w.track}>{trackName(tracks[one.track])[lang]}</Fact>
            <Fact term={fundingWords.instrument[lang]}>{instrumentNames[one.instrument][lang]}</Fact>
            <Fact term={w.cost}>{formatAmount(one.costCents, lang)}</Fact>
            <Fact term={w.asked}>{formatAmount(one.askedCents, lang)}</Fact>
          </>
        )}
        {reader !== 'public' &&
          checklist.map((check, rank) => (
            <Fact key={check.fr} term={check[lang]}>
              <PastedText lang={lang} text={one.answers[rank] ?? ''} name={check[lang]} />
            </Fact>
          ))}
        {isImported(one) && (
          <Fact term={applicationWords.importedDeMinimis[lang]}>
            {applicationWords[one.deMinimisCents === null ? 'no' : 'yes'][lang]}
          </Fact>
        )}
        {reader !== 'public' && !isImported(one) && one.deMinimisCents !== null && (
          <Fact term={w.deMinimis}>{formatAmount(one.deMinimisCents, lang)}</Fact>
        )}
        {reader !== 'public' && one.linkedSirens && (
          <Fact term={w.linkedSirens}>{one.linkedSirens.split(' ').map(formatSiren).join(', ')}</Fact>
        )}
      </dl>
    </section>
  );
}

const trancheTones = {
  proposed: 'todo',
  waiting: 'todo',
  reported: 'info',
  payable: 'info',
  ordered: 'info',
  partly_paid: 'info',
  paid: 'success',
  partly_repaid: 'blank',
  repaid: 'blank',
  cancelled: 'blank',
};

/** For the pages on which terms are decided. */
export function Terms(reading: Reading): VNode | null {
  if (reading.application.proposal === null) return null;
  return (
    <>
      <section>
        <h2>{applicationWords.terms[reading.visit.lang]}</h2>
        <TrancheTable {...reading} />
        <dl class="facts">
          <TermFacts {...reading} />
        </dl>
      </section>
      <RepaymentCard {...reading} />
    </>
  );
}

/** Each tranche as it was planned, beside what became of it. */
export function TrancheTable(reading: Reading): VNode {
  const { application } = reading;
  const { lang } = reading.visit;
  const [w, names] = [inLang(applicationWords, lang), inLang(fundingWords, lang)];
  const unsigned = reading.reader === 'public' ? null : signatureMark(application);
  const fate = (tranche: TrancheNow): VNode => {
    const { cents, payments, released, repaid } = tranche;
    const state = tranche.state === 'waiting' && payments.length > 0 ? 'partly_paid' : tranche.state;
    const parts = unpaidParts(tranche).filter((part) => part.cents !== cents);
    return (
      <>
        <span class="badge" data-tone={trancheTones[state]}>
          {trancheStateNames[state][lang]}
        </span>{' '}
        {unsigned && (state === 'payable' || state === 'ordered') && <p>{unsigned[lang]}</p>}
        {payments.map(({ id, cents, day }) => (
          <p key={id}>{worded(applicationWords.paidOn, { amount: cents, day }, lang)}</p>
        ))}
        {parts.map((part) => (
          <p key={part.state}>
            {timelineWords.part[lang](trancheStateNames[part.state][lang], formatAmount(part.cents, lang))}
          </p>
        ))}
        {released > 0n && state !== 'cancelled' && (
          <p>{timelineWords.released[lang](formatAmount(released, lang))}</p>
        )}
        {repaid > 0n && <p>{worded(applicationWords.repaid, { amount: repaid }, lang)}</p>}
      </>
    );
  };
  return (
    <DataTable
      caption={w.tranches}
      rows={tranchesNow(application)}
      columns={[
        { head: names.tranche, cell: (one) => <span class="nowrap">{`${names.tranche} ${one.rank}`}</span> },
        { head: w.condition, cell: (one) => conditionSaid(one, lang) },
        { head: w.plannedAmount, num: true, cell: (one) => formatAmount(one.cents, lang) },
        { head: w.dueOn, cell: (one) => formatPartialDate(one.dueOn, lang) },
        { head: names.state, cell: fate },
      ]}
    />
  );
}

/** Rows of a list of facts. */
export function TermFacts({ visit: { lang }, application }: Reading): VNode | null {
  const { proposal } = application;
  if (proposal === null) return null;
  const [w, names] = [inLang(applicationWords, lang), inLang(fundingWords, lang)];
  const leverage = leverageOf(proposal.cents, proposal.partners);
  return (
    <>
      <Fact term={names.total}>{formatAmount(proposal.cents, lang)}</Fact>
      {proposal.stake && <Fact term={w.stake}>{formatShare(proposal.stake, lang)}</Fact>}
      {proposal.seat && <Fact term={demandNames.seat[lang]}>{proposal.seat}</Fact>}
      {proposal.partners.map((one) => (
        <Fact key={one.name} term={w.partner}>
          {one.name} ({formatAmount(one.cents, lang)})
        </Fact>
      ))}
      {(proposal.partners.length > 0 || proposal.pariPassu) && (
        <Fact term={demandNames.pari_passu[lang]}>
          {proposal.pariPassu ? w[proposal.pariPassu] : names.unknown}
        </Fact>
      )}
      {leverage && (
        <Fact term={w.leverage}>
          {worded(applicationWords.perEuro, { amount: BigInt(leverage.hundredths) }, lang)}{' '}
          {leverage.partial && `(${w.partial})`}
        </Fact>
      )}
      {firstYearlyDay(application) && (
        <Fact term={w.yearlyReportOn}>{formatPartialDate(proposal.yearlyReportOn, lang)}</Fact>
      )}
      {!isImported(application) && (
        <Fact term={w.finalReportOn}>{formatPartialDate(proposal.finalReportOn, lang)}</Fact>
      )}
    </>
  );
}
