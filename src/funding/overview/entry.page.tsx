import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { findApplication } from '../applications/queries.ts';
import { fundingCrumb, rehearsalNotice } from '../core/layout.component.tsx';
import { accountNames, fundingWords } from '../core/messages.ts';
import { actSaid } from '../ledger/acts.rules.ts';
import { DebitCreditTable, entryName } from '../ledger/entries.component.tsx';
import { findEntry, tiedEntries } from '../ledger/entries.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { hasDependentEntries } from '../ledger/locking.queries.ts';
import { entryWords } from '../ledger/messages.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { conditionIn } from '../model/call.rules.ts';
import { type Entry, entryEvent, irreversible, linesOf, signedCents } from '../model/entry.rules.ts';
import { applicationPath, entryPath, envelopePath } from '../model/paths.rules.ts';
import { isInterested, keepsBooks, oversees, withAnyMandate } from '../model/rights.rules.ts';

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
