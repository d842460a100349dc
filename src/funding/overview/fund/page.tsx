import type { VNode } from 'preact';
import { Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { readAwards } from '../../applications/queries.ts';
import { CallDrafts } from '../../calls/drafts.component.tsx';
import { managedDrafts } from '../../calls/drafts.queries.ts';
import { fundingCrumb, RehearsalBadge } from '../../core/layout.component.tsx';
import { accountNames, axisNames, fundingWords } from '../../core/messages.ts';
import { TabPanels } from '../../core/tab-panels.component.tsx';
import { methodWords } from '../../envelopes/messages.ts';
import { type Look, readLook } from '../../ledger/breakdown.rules.ts';
import { DebitCreditTable, EntryTable } from '../../ledger/entries.component.tsx';
import { balancesOn, pageEntries } from '../../ledger/entries.queries.ts';
import { findEnvelope, publishedCalls } from '../../ledger/envelopes.queries.ts';
import { MoneyCard } from '../../ledger/money.component.tsx';
import { paymentSchedule } from '../../ledger/money.rules.ts';
import { LookForm, TotalFigures } from '../../ledger/position.component.tsx';
import { envelopePageWords, lookWords } from '../../ledger/position.messages.ts';
import { type Account, accounts, type Balances, totalsOf } from '../../model/accounts.rules.ts';
import { isDeclined } from '../../model/application-state.rules.ts';
import type { Call } from '../../model/call.rules.ts';
import type { Envelope } from '../../model/envelope.rules.ts';
import { callPath, envelopePath, fundingPath, inBooks } from '../../model/paths.rules.ts';
import { awardsAsOf } from '../../model/position.rules.ts';
import { keepsBooks, manages, withAnyMandate } from '../../model/rights.rules.ts';
import { AwardsCard, AwardsTable, ResultsCard } from './awards.component.tsx';
import { DayMenu } from './day-menu.component.tsx';
import { fundTabNames, fundWords } from './messages.ts';
import { PaymentsChart, PaymentsTable } from './payments.component.tsx';
import { waitingCard } from './waiting.component.tsx';

type FundTab = keyof typeof fundTabNames;

const tabs = Object.keys(fundTabNames) as FundTab[];

function currentTab({ url: { searchParams } }: Visit): FundTab {
  return (
    tabs.find((one) => one === searchParams.get('onglet')) ??
    (searchParams.has('avant') ? 'comptes' : 'apercu')
  );
}

/** GET /financements/enveloppes/:slug */
export const showEnvelope: Screen = async (visit) => {
  const { ctx, lang, href } = visit;
  const envelope = found(await findEnvelope(ctx, visit.params['slug']));
  const [look, path, current] = [readLook(visit), envelopePath(envelope), currentTab(visit)];
  const { day } = look;
  const tabPath = (tab: FundTab): string => look.to(path, tab === 'apercu' ? {} : { onglet: tab });
  const balances = (await balancesOn(ctx, [envelope.id], day))(envelope.id);
  const made = awardsAsOf(await readAwards(ctx, (call) => call.envelope.id === envelope.id), day);
  const awards = made.filter((one) => !isDeclined(one));
  const schedule = paymentSchedule(awards, day);
  const calls = (await publishedCalls(ctx)).filter((one) => one.envelope.id === envelope.id);
  const drafts = (await managedDrafts(actionContextOf(visit))).filter(
    (one) => one.envelope.id === envelope.id,
  );
  const money = { totals: totalsOf(balances), repaid: balances.repaid };
  const listed = { visit, awards, day };
  const sourcesHref = href(`${inBooks(`${fundingPath}/rapport`, envelope.standing)}&au=${day}`);
  const lookInTab = current === 'apercu' ? look : { ...look, kept: { ...look.kept, onglet: current } };
  const panels = {
    apercu: (
      <div class="page-columns">
        <div class="page-main">
          <MoneyCard lang={lang} of="fund" {...money} accountsHref={href(tabPath('comptes'))} />
          <PaymentsChart lang={lang} schedule={schedule} tableHref={href(tabPath('paiements'))} />
          <AwardsCard {...listed} allHref={href(tabPath('aides'))} />
        </div>
        <div class="page-side">
          {await waitingCard(visit, [envelope], day)}
          <ResultsCard
            lang={lang}
            title={fundWords.madePossible[lang]}
            awards={awards}
            sourcesHref={sourcesHref}
          />
          <Particulars visit={visit} envelope={envelope} calls={calls} />
        </div>
      </div>
    ),
    aides: <AwardsTable {...listed} />,
    paiements: <PaymentsTable lang={lang} schedule={schedule} day={day} />,
    comptes: await accountsPanel(visit, look, envelope, balances),
  };
  return page(visit, {
    title: envelope.name[lang],
    heading: { state: <RehearsalBadge visit={visit} standing={envelope.standing} /> },
    crumbs: [fundingCrumb(lang)],
    status: look.status,
    actions: [
      look.status === 200 && <DayMenu visit={visit} look={lookInTab} />,
      ...fundActions(visit, envelope),
    ],
    tabs: tabs.map((tab) => ({
      path: tabPath(tab),
      label: fundTabNames[tab][lang],
      current: tab === current,
    })),
    body: (
      <>
        <CallDrafts visit={visit} drafts={drafts} />
        {look.status !== 200 && <LookForm visit={visit} look={lookInTab} />}
        <TabPanels current={current} panels={panels} />
      </>
    ),
  });
};

function fundActions(visit: Visit, envelope: Envelope): PageAction[] {
  const context = actionContextOf(visit);
  const isOperator = withAnyMandate(context, keepsBooks);
  const isManager = withAnyMandate(context, (one) => manages(one, envelope));
  const nouns = [
    ...(isOperator ? (['dotation', 'cloture', 'gestion', 'paiement', 'correction'] as const) : []),
    ...(isManager ? (['appel'] as const) : []),
    'comite' as const,
    ...(isOperator || isManager ? (['imports'] as const) : []),
  ];
  return nouns.map((noun, rank) => ({
    path: `${envelopePath(envelope)}/${noun}`,
    label: envelopePageWords[noun][visit.lang],
    main: rank === 0 && noun !== 'comite',
  }));
}

/** The accountant's totals, the trial balance and a page of entries. */
async function accountsPanel(
  visit: Visit,
  look: Look,
  envelope: Envelope,
  balances: Balances,
): Promise<VNode> {
  const { ctx, lang, href } = visit;
  const w = inLang(envelopePageWords, lang);
  const path = envelopePath(envelope);
  const before = visit.url.searchParams.get('avant');
  if (before !== null && !/^\d{1,18}$/.test(before)) throw new Stop('NOT_FOUND');
  const { entries, older } = await pageEntries(ctx, envelope.id, before === null ? null : BigInt(before));
  return (
    <>
      <TotalFigures
        visit={visit}
        totals={totalsOf(balances)}
        repaid={balances.repaid}
        of="envelopes"
        day={look.day}
      />
      <Corrections visit={visit} corrections={await correctionsOn(ctx, path)} mayEdit={false} />
      <h2>{w.balance}</h2>
      <TrialBalance lang={lang} balances={balances} />
      <h2 id="ecritures">{w.ledger}</h2>
      <EntryTable visit={visit} entries={entries} envelopeId={envelope.id} />
      <p class="row no-print">
        {before && <a href={href(`${look.to(path, { onglet: 'comptes' })}#ecritures`)}>{w.newest}</a>}
        {older && (
          <a rel="next" href={href(`${look.to(path, { avant: `${older}` })}#ecritures`)}>
            {w.older}
          </a>
        )}
      </p>
    </>
  );
}

function Particulars({ visit, envelope, calls }: { visit: Visit; envelope: Envelope; calls: Call[] }): VNode {
  const { lang } = visit;
  const w = inLang(envelopePageWords, lang);
  const { funder, promised, managements, closedThrough } = envelope;
  const properties = [
    {
      term: fundingWords.axis[lang],
      value: `${axisNames[envelope.axis][lang]}, ${envelope.year ?? w.years}`,
    },
    { term: w.funder, value: `${funder.name}, SIRET ${funder.siret}` },
    ...managements.map(({ since, name, act }) => ({
      term: w.managerSince(formatPartialDate(since, lang)),
      value: `${name} · ${act}`,
    })),
    { term: methodWords.method[lang], value: methodWords[envelope.paymentMethod][lang] },
    { term: lookWords.promised[lang], value: formatAmount(promised.cents, lang) },
    { term: w.closed, value: closedThrough ? formatPartialDate(closedThrough, lang) : w.neverClosed },
  ];
  return (
    <>
      <Card title={fundingWords.calls[lang]}>
        <CardRows rows={calls.map((one) => ({ text: one.title[lang], href: visit.href(callPath(one)) }))} />
        {calls.length === 0 && <p class="muted">{w.noCall}</p>}
      </Card>
      <Card>
        <PropertyList properties={properties} />
      </Card>
    </>
  );
}

/** Three books that each balance. In `accounts`, a book runs from its source to the next one. */
function TrialBalance({ lang, balances }: { lang: Lang; balances: Balances }) {
  const names = Object.keys(accounts) as Account[];
  const book = (source: 'authorised' | 'funded' | 'returns', next?: Account) => (
    <DebitCreditTable
      lang={lang}
      caption={envelopePageWords[source][lang]}
      lines={names
        .slice(names.indexOf(source), next && names.indexOf(next))
        .map((one) => ({ name: accountNames[one][lang], cents: balances[one] }))}
    />
  );
  return (
    <div class="columns">
      {book('authorised', 'funded')}
      <div class="stack">
        {book('funded', 'returns')}
        {book('returns')}
      </div>
    </div>
  );
}
