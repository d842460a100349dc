import { Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { findApplication } from '../applications/queries.ts';
import { CallDrafts } from '../calls/drafts.component.tsx';
import { managedDrafts } from '../calls/drafts.queries.ts';
import { fundingCrumb, rehearsalNotice } from '../core/layout.component.tsx';
import { accountNames, axisNames, fundingWords } from '../core/messages.ts';
import { methodWords } from '../envelopes/messages.ts';
import { actSaid } from '../ledger/acts.rules.ts';
import { readLook } from '../ledger/breakdown.rules.ts';
import { DebitCreditTable, EntryTable, entryName } from '../ledger/entries.component.tsx';
import { balancesOn, findEntry, pageEntries, tiedEntries } from '../ledger/entries.queries.ts';
import { findEnvelope, publishedCalls, readEnvelopes } from '../ledger/envelopes.queries.ts';
import { hasDependentEntries } from '../ledger/locking.queries.ts';
import { entryWords } from '../ledger/messages.ts';
import { LookForm, TotalFigures } from '../ledger/position.component.tsx';
import { envelopePageWords, lookWords } from '../ledger/position.messages.ts';
import { type Account, accounts, type Balances, totalsOf } from '../model/accounts.rules.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { type Call, conditionIn } from '../model/call.rules.ts';
import { type Entry, entryEvent, irreversible, linesOf, signedCents } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { applicationPath, callPath, entryPath, envelopePath } from '../model/paths.rules.ts';
import { isInterested, keepsBooks, manages, oversees, withAnyMandate } from '../model/rights.rules.ts';

/** GET /financements/enveloppes/:slug. Reads no award, so that its cost does not grow with the ledger. */
export const showEnvelope: Screen = async (visit) => {
  const { ctx, lang, href } = visit;
  const w = inLang(envelopePageWords, lang);
  const envelope = found(await findEnvelope(ctx, visit.params['slug']));
  const [hand, look, path] = [actionContextOf(visit), readLook(visit), envelopePath(envelope)];
  const before = visit.url.searchParams.get('avant');
  if (before !== null && !/^\d{1,18}$/.test(before)) throw new Stop('NOT_FOUND');
  const balances = (await balancesOn(ctx, [envelope.id], look.day))(envelope.id);
  const { entries, older } = await pageEntries(ctx, envelope.id, before === null ? null : BigInt(before));
  const calls = (await publishedCalls(ctx)).filter((one) => one.envelope.id === envelope.id);
  const drafts = (await managedDrafts(hand)).filter((one) => one.envelope.id === envelope.id);
  const nouns = [
    ...(withAnyMandate(hand, keepsBooks)
      ? (['dotation', 'cloture', 'gestion', 'paiement', 'correction'] as const)
      : []),
    ...(withAnyMandate(hand, (one) => manages(one, envelope)) ? (['appel'] as const) : []),
    'comite' as const,
    ...(withAnyMandate(hand, (one) => keepsBooks(one) || manages(one, envelope))
      ? (['imports'] as const)
      : []),
  ];
  return page(visit, {
    title: envelope.name[lang],
    heading: {
      kicker: `${axisNames[envelope.axis][lang]} · ${fundingWords.envelope[lang]} ${envelope.year ?? w.years}`,
    },
    crumbs: [fundingCrumb(lang)],
    notice: rehearsalNotice(envelope.standing, visit.lang),
    status: look.status,
    actions: nouns.map((noun, rank) => ({ path: `${path}/${noun}`, label: w[noun], main: rank === 0 })),
    body: (
      <>
        <CallDrafts visit={visit} drafts={drafts} />
        <LookForm visit={visit} look={look} />
        <TotalFigures
          visit={visit}
          totals={totalsOf(balances)}
          repaid={balances.repaid}
          of="envelopes"
          day={look.day}
        />
        <Particulars visit={visit} envelope={envelope} calls={calls} />
        <Corrections visit={visit} corrections={await correctionsOn(ctx, path)} mayEdit={false} />
        <h2>{w.balance}</h2>
        <TrialBalance lang={lang} balances={balances} />
        <h2 id="ecritures">{w.ledger}</h2>
        <EntryTable visit={visit} entries={entries} envelopeId={envelope.id} />
        <p class="row no-print">
          {before && <a href={href(`${look.to(path)}#ecritures`)}>{w.newest}</a>}
          {older && (
            <a rel="next" href={href(`${look.to(path, { avant: `${older}` })}#ecritures`)}>
              {w.older}
            </a>
          )}
        </p>
      </>
    ),
  });
};

function Particulars({ visit, envelope, calls }: { visit: Visit; envelope: Envelope; calls: Call[] }) {
  const { lang } = visit;
  const w = inLang(envelopePageWords, lang);
  const { funder, promised, managements, closedThrough } = envelope;
  return (
    <dl class="facts">
      <Fact term={w.funder}>
        {funder.name}, SIRET {funder.siret}
      </Fact>
      <Fact term={methodWords.method[lang]}>{methodWords[envelope.paymentMethod][lang]}</Fact>
      <Fact term={lookWords.promised[lang]}>{formatAmount(promised.cents, lang)}</Fact>
      {managements.map(({ since, name, act }) => (
        <Fact key={since} term={w.managerSince(formatPartialDate(since, lang))}>
          {name} · {act}
        </Fact>
      ))}
      <Fact term={w.closed}>{closedThrough ? formatPartialDate(closedThrough, lang) : w.neverClosed}</Fact>
      <Fact term={fundingWords.calls[lang]}>
        {calls.length === 0 && w.noCall}
        {calls.map((one) => (
          <p key={one.id}>
            <a href={visit.href(callPath(one))}>{one.title[lang]}</a>
          </p>
        ))}
      </Fact>
    </dl>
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

/** GET /financements/ecritures/:id: one entry and all that it rests on. */
export const showEntry: Screen = async (visit) => {
  const { ctx, lang, href } = visit;
  const w = { ...inLang(fundingWords, lang), ...inLang(entryWords, lang) };
  const hand = actionContextOf(visit);
  const entry = found(await findEntry(ctx, visit.params['id']));
  const envelopes = await readEnvelopes(ctx);
  const envelopeOf = (id: string) => found(envelopes.find((one) => one.id === id));
  const envelope = envelopeOf(entry.envelopeId);
  const counterpart = entry.counterpartId && envelopeOf(entry.counterpartId);
  const award = await findApplication(hand, entry.awardId ?? '');
  const tranche = award?.proposal?.tranches.find((one) => one.id === entry.trancheId);
  const link = (term: string, path: string, text: string) => (
    <Fact term={term}>
      <a href={href(path)}>{text}</a>
    </Fact>
  );
  const lines = linesOf(entry).map(({ account, envelopeId, cents }) => ({
    name: accountNames[account][lang] + (counterpart ? ` · ${envelopeOf(envelopeId).name[lang]}` : ''),
    cents,
  }));
  const isReversible = withAnyMandate(hand, keepsBooks) && !irreversible(entry);
  const obstacle = isReversible ? await reversalObstacle(hand, entry, award) : null;
  return page(visit, {
    title: `${w.entry} ${w.numbered(entry.seq)}`,
    heading: { lead: `${entryName(entry, lang)} · ${formatAmount(signedCents(entry), lang)}` },
    crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: envelope.name[lang] }],
    notice: rehearsalNotice(envelope.standing, visit.lang),
    actions:
      isReversible && !obstacle
        ? [{ path: `${entryPath(entry.id)}/contrepassation`, label: w.reverse, main: true }]
        : [],
    body: (
      <>
        {obstacle && <Notice kind="info" text={obstacle[lang]} />}
        <dl class="facts">
          <Fact term={w.act}>{actSaid(entry.act, lang)}</Fact>
          <Fact term={w.countsOn}>{formatPartialDate(entry.day, lang)}</Fact>
          <Fact term={w.writtenAt}>{formatInstant(entry.at, lang)}</Fact>
          {link(w.envelope, envelopePath(envelope), envelope.name[lang])}
          {counterpart && link(w.towards, envelopePath(counterpart), counterpart.name[lang])}
          {award && link(w.award, applicationPath(award.id), `${presentName(award)} · ${award.title}`)}
          {tranche && (
            <Fact term={`${w.tranche} ${tranche.rank}`}>{conditionIn(tranche.condition, lang)}</Fact>
          )}
          {entry.bankReference && oversees(hand, envelope) && (
            <Fact term={w.bankReference}>{entry.bankReference}</Fact>
          )}
          {(await tiedEntries(ctx, entry)).map(({ tie, other }) =>
            link(w[tie], entryPath(other.id), `${entryName(other, lang)} ${w.numbered(other.seq)}`),
          )}
          {link(w.journal, `/journal?sujet=${encodeURIComponent(entryEvent(entry).subject)}`, w.seal)}
        </dl>
        <DebitCreditTable lang={lang} caption={w.lines} note={w.linesNote} lines={lines} />
      </>
    ),
  });
};

async function reversalObstacle(
  hand: ActionContext,
  entry: Entry,
  award: Application | null,
): Promise<Said | null> {
  if (award && isInterested(hand, award)) return conflictOfInterest(award.organisationName);
  return (await hasDependentEntries(hand, entry)) ? entryWords.dependedOn : null;
}
