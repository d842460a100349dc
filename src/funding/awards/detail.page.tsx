import type { VNode } from 'preact';
import { pieceStream, piecesOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { issuedDownload } from '#people/documents/actions.ts';
import { Documents, StepLink } from '../agreements/documents.component.tsx';
import { partiesParts } from '../agreements/parties.component.tsx';
import { awardDocument, documentsOf } from '../agreements/queries.ts';
import { signatureSection } from '../agreements/signature.component.tsx';
import { draftDocument } from '../amendments/document.actions.ts';
import { Amendments } from '../amendments/section.component.tsx';
import { contactNotice } from '../applicants/contact.page.tsx';
import { managerNotes } from '../applications/desk.component.tsx';
import { filingWords } from '../applications/drafts.messages.ts';
import { filingDetails, filingNotice } from '../applications/filing.component.tsx';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import { renderDraft } from '../applications/issued.queries.ts';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { applicationWords, stepDone, stepWords } from '../applications/messages.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { findApplication } from '../applications/queries.ts';
import { askedFile, StepLinks } from '../applications/section.component.tsx';
import { CompanyNotice } from '../beneficiaries/beneficiary.component.tsx';
import { withCompanies } from '../beneficiaries/companies.queries.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { committeeOf, isKeptOut } from '../committee/queries.ts';
import { fundingWords, instrumentNames, totalNames } from '../core/messages.ts';
import { PastedText } from '../core/pasted-text.component.tsx';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { DoneNotice } from '../core/selection.page.tsx';
import { signatureWords } from '../core/signature.messages.ts';
import { countNotice } from '../de-minimis/count.component.tsx';
import { deMinimisNotice } from '../de-minimis/notice.component.tsx';
import { scopeNotice } from '../de-minimis/scope.component.tsx';
import { EntryTable } from '../ledger/entries.component.tsx';
import { TotalFigures } from '../ledger/position.component.tsx';
import { lookWords } from '../ledger/position.messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import {
  type Application,
  type Award,
  isAward,
  isImported,
  presentName,
} from '../model/application.rules.ts';
import { acceptedReports, awardTotals } from '../model/application-state.rules.ts';
import { callCitation } from '../model/call.rules.ts';
import { closureToReview } from '../model/closure.rules.ts';
import { minutesPath } from '../model/committee.rules.ts';
import {
  type DocumentFormat,
  documentEnd,
  documentFileNames,
  markedFileName,
} from '../model/document.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { applicationSubject, envelopePath, versionPath } from '../model/paths.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import {
  isApplicant,
  isInterested,
  keepsBooks,
  manages,
  oversees,
  withAnyMandate,
} from '../model/rights.rules.ts';
import { copySlot } from '../model/signed-copy.rules.ts';
import { AccountNotice } from '../payments/account.component.tsx';
import type { Accounts } from '../payments/account.queries.ts';
import { recoveryLetter, recoveryLetters } from '../recoveries/documents.component.ts';
import { Recoveries, RecoveryNotice } from '../recoveries/section.component.tsx';
import { WithdrawnRefusals } from '../refusal-withdrawals/section.component.tsx';
import { AccountFacts, accountsFor } from './account.component.tsx';
import { applicationActions } from './buttons.component.ts';
import { missionsSection } from './missions.component.tsx';
import { nextStep } from './next-step.component.tsx';
import { awardObstacle } from './obstacles.queries.ts';
import { AwardOverview } from './overview.component.tsx';
import { Reports, RequestFacts, Terms, TrancheTable } from './summary.component.tsx';
import { AwardPanels, awardTabs, tabPath } from './tabs.component.tsx';

/** From the envelope to the euro, each step opening onto what carries it. */
export function AwardThread({ visit, award }: { readonly visit: Visit; readonly award: Award }) {
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  const { envelope } = award.call;
  const { vote, act } = award.decision;
  const [reports, { paid }] = [acceptedReports(award).length, awardTotals(award)];
  const steps = [
    ['figure', lookWords.fund[lang], envelope.name[lang], visit.href(envelopePath(envelope))],
    ['vote', w.vote, vote?.committee ?? w.noVote, vote && '#decision'],
    ['figure', w.act, act, '#decision'],
    [
      'figure',
      w.evidence,
      worded(applicationWords.acceptedReports, { text: `${reports}` }, lang),
      reports > 0 && visit.href(tabPath(award, 'rapports')),
    ],
    [
      'euro',
      totalNames.paid[lang],
      formatAmount(paid, lang),
      paid > 0n && visit.href(tabPath(award, 'comptes')),
    ],
  ] as const;
  return (
    <ol class="thread">
      {steps.map(([kind, name, text, href]) => (
        <li key={name} class="thread-step" data-kind={kind} data-state={href ? undefined : 'missing'}>
          <p class="thread-kind">{name}</p>
          <p class="thread-name">{href ? <a href={href}>{text}</a> : text}</p>
        </li>
      ))}
    </ol>
  );
}

export function DecisionFacts({
  linksMinutes,
  accounts,
  ...reading
}: Reading & { readonly linksMinutes: boolean; readonly accounts: Accounts | null }) {
  const { visit, application, reader } = reading;
  const { decision, agreedOn } = application;
  if (decision === null) return null;
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  const { vote } = decision;
  const imported = isImported(application);
  const copies = application.signedCopies.length;
  const slot = copySlot(copies || 1);
  const listsCopy = (reader === 'public' || copies === 0) && reading.pieces.some((one) => one.slot === slot);
  return (
    <section id="decision">
      <h2>{w.decision}</h2>
      <dl class="facts">
        {decision.act && <Fact term={w.act}>{decision.act}</Fact>}
        <Fact term={fundingWords.day[lang]}>{formatPartialDate(decision.day, lang)}</Fact>
        {!imported && (
          <Fact term={filingWords.callVersion[lang]}>
            <a href={visit.href(versionPath(application.call, application.call.version))}>
              {callCitation(application.call, lang)}
            </a>
          </Fact>
        )}
        <Fact term={imported ? w.source : w.reasons}>
          <PastedText lang={lang} text={decision.reasons} name={w.reasons} />
        </Fact>
        {vote && (
          <Fact term={w.vote}>
            <p>
              {vote.committee}, {formatPartialDate(vote.day, lang)}
            </p>
            <p>{vote.wording[lang]}</p>
            {linksMinutes && <a href={visit.href(vote.minutesPath)}>{w.minutes}</a>}
          </Fact>
        )}
        {vote && (
          <Fact term={w.members}>
            <TypedText text={vote.capacities.join('\n')} />
          </Fact>
        )}
        {agreedOn && !imported && <Fact term={w.agreedOn}>{formatPartialDate(agreedOn, lang)}</Fact>}
        <AccountFacts {...reading} accounts={accounts} />
      </dl>
      {listsCopy && (
        <>
          <h3>{stepWords.agreement[lang]}</h3>
          {reader === 'public' && <p>{signatureWords.notPublic[lang]}</p>}
          <Pieces {...reading} slot={slot} />
        </>
      )}
    </section>
  );
}

/** The documents of a decision and the signed copies, which are not public. */
async function decisionFiles(reading: Reading, partiesLink: VNode | null): Promise<VNode | null> {
  const { visit, application, reader } = reading;
  const hasLetter = Boolean(application.decision?.act) || application.withdrawnRefusals.length > 0;
  if (reader === 'public' || !hasLetter) return null;
  return (
    <>
      <Documents {...reading} documents={await documentsOf(visit.ctx, application.id)} />
      {partiesLink}
      <StepLink {...reading} step="reissue" />
      {await signatureSection(reading)}
      <StepLink {...reading} step="sendCopy" />
      <StepLink {...reading} step="recordCopy" />
      <StepLink {...reading} step="reopenCopy" />
    </>
  );
}

/** The application at this address, as this person may read it; « introuvable » when they may not know of it. */
export async function readingOf(visit: Visit): Promise<Reading> {
  const hand = actionContextOf(visit);
  const filed = found(await findApplication(hand, visit.params['id']));
  const [application = filed] =
    visit.request.method === 'POST' ? [] : await withCompanies(visit.ctx, [filed]);
  return {
    visit,
    application,
    reader: readerOf(hand, application),
    pieces: await piecesOf(visit.ctx, applicationSubject(application.id)),
  };
}

/** A member of the applicant's team reads as the applicant, whatever else they oversee. */
function readerOf(hand: ActionContext, application: Application): Reading['reader'] {
  if (oversees(hand, application.call.envelope))
    return isInterested(hand, application) ? 'applicant' : 'overseer';
  return withAnyMandate(hand, (one) => isApplicant(one, application)) ? 'applicant' : 'public';
}

function AwardLedger({ visit, reader, award }: Reading & { readonly award: Award }): VNode {
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  return (
    <>
      <TotalFigures
        visit={visit}
        totals={awardTotals(award)}
        of="award"
        award={award}
        day={actionContextOf(visit).today}
      />
      <div id="ecritures">
        <EntryTable visit={visit} entries={award.entries} />
      </div>
      {reader === 'overseer' && (
        <DataTable
          caption={w.valuations}
          rows={award.valuations}
          columns={[
            { head: fundingWords.day[lang], cell: (one) => formatPartialDate(one.day, lang) },
            { head: w.method, cell: (one) => one.method },
            { head: fundingWords.amount[lang], num: true, cell: (one) => formatAmount(one.cents, lang) },
          ]}
        />
      )}
    </>
  );
}

/** An award's sections are in tabs. Any other application is short enough for one page. */
async function sectionsOf(
  reading: Reading,
  accounts: Accounts | null,
  orders: readonly Order[],
): Promise<VNode> {
  const { visit, application, reader } = reading;
  const parties = await partiesParts(reading);
  const notes = (
    <>
      {parties.card}
      {await managerNotes(reading)}
    </>
  );
  const decision = (
    <>
      <DecisionFacts {...reading} accounts={accounts} linksMinutes={await mayReadMinutes(reading)} />
      <WithdrawnRefusals {...reading} />
      {await decisionFiles(reading, parties.link)}
    </>
  );
  const request = (
    <>
      <RequestFacts {...reading} />
      {await filingDetails(reading)}
      <p class="no-print">
        <a href={visit.href(`/journal?sujet=${applicationSubject(application.id)}`)}>
          {applicationWords.history[visit.lang]}
        </a>
      </p>
    </>
  );
  if (!isAward(application))
    return (
      <>
        {reader === 'overseer' && <Terms {...reading} />}
        {decision}
        {request}
        {notes}
      </>
    );
  const panels = {
    apercu: (
      <AwardOverview {...reading} award={application} orders={orders} notes={notes}>
        {await missionsSection(visit, application)}
      </AwardOverview>
    ),
    rapports: (
      <Reports
        {...reading}
        reports={reader === 'public' ? acceptedReports(application) : application.reports}
      />
    ),
    comptes: (
      <>
        <AwardLedger {...reading} award={application} />
        <TrancheTable {...reading} />
        {application.recoveries.length === 0 && <Recoveries {...reading} />}
      </>
    ),
    decision: (
      <>
        {!isImported(application) && <AwardThread visit={visit} award={application} />}
        {decision}
        {!pendingAmendment(application) && <Amendments {...reading} />}
      </>
    ),
    demande: request,
  };
  return <AwardPanels visit={visit} panels={panels} />;
}

/** GET /financements/dossiers/:id */
export const showApplication: Screen = async (visit) => {
  const { lang } = visit;
  const reading = await readingOf(visit);
  const { application, reader } = reading;
  const hand = actionContextOf(visit);
  const obstacle = reader === 'overseer' ? await awardObstacle(hand, application) : null;
  const hasConflict =
    isInterested(hand, application) &&
    withAnyMandate(hand, (one) => keepsBooks(one) || manages(one, application.call.envelope));
  const accounts = await accountsFor(reading);
  const allOrders = reader === 'public' ? [] : await readOrders(visit.ctx, [application]);
  const orders = reader === 'overseer' ? allOrders : [];
  // This advice is for deciding. On an award, the amounts come first.
  const scope = reader === 'overseer' && (await scopeNotice(visit, [application]));
  return page(visit, {
    title: application.title,
    heading: {
      kicker: `${instrumentNames[application.instrument][lang]}, ${presentName(application)}`,
      ...(await nextStep(reading, orders)),
    },
    crumbs: callCrumbs(lang, application.call),
    actions: await applicationActions(reading, obstacle === null, orders),
    tabs: awardTabs(visit, application),
    body: (
      <>
        {reader !== 'public' && <DoneNotice visit={visit} messages={stepDone} />}
        {await filingNotice(reading)}
        {await contactNotice(reading)}
        <RecoveryNotice {...reading} />
        {reader === 'overseer' && visit.url.searchParams.has('invitation') && (
          <Notice
            kind="success"
            text={callWords[visit.site.mail === 'none' ? 'accountOpened' : 'invited'][lang]}
          />
        )}
        {hasConflict && <Notice kind="info" text={conflictOfInterest(application.organisationName)[lang]} />}
        {obstacle && <Notice kind="info" text={worded(fundingRefusals[obstacle.code], obstacle, lang)} />}
        <CompanyNotice visit={visit} application={application} isOverseer={reader === 'overseer'} />
        {reader === 'overseer' && closureToReview(application, hand.today) && (
          <StepLinks {...reading} among={['decommit', 'amend', 'notifyRecovery', 'noteInsolvency']} />
        )}
        {await deMinimisNotice(reading)}
        {await countNotice(reading)}
        {!isAward(application) && scope}
        {accounts && <AccountNotice visit={visit} accounts={accounts} award={application} />}
        {await sectionsOf(reading, accounts, allOrders)}
        {isAward(application) && scope}
      </>
    ),
  });
};

async function mayReadMinutes({ visit, reader, application: { call, decision } }: Reading): Promise<boolean> {
  const cited = decision?.vote?.minutesPath;
  if (reader !== 'overseer' || !cited) return false;
  const agendas = (await committeeOf(visit.ctx, call.envelope))?.agendas ?? [];
  return !isKeptOut(
    actionContextOf(visit),
    agendas.filter((one) => minutesPath(call.envelope, one.sitting.id) === cited),
  );
}

/** GET /financements/dossiers/:id/documents/:piece/pdf, or /docx */
export function downloadDocument(format: DocumentFormat): Screen {
  return async (visit) => {
    const { application, reader } = await readingOf(visit);
    const documents = reader === 'public' ? [] : await documentsOf(visit.ctx, application.id);
    const document = found(documents.find((one) => one.id === visit.params['piece']));
    const { id, kind, number, day } = document;
    const name = [documentFileNames[kind], number, day, application.id.slice(-6)].filter(Boolean).join('-');
    const marked = markedFileName(name, documentEnd(application, document, documents));
    return issuedDownload(visit.ctx, awardDocument, { record: id, format }, marked);
  };
}

/** GET /financements/dossiers/:id/avenants/:file */
export const downloadDraftAmendment: Screen = async (visit) => {
  const { application, reader } = await readingOf(visit);
  const draft = found(reader === 'overseer' ? await draftDocument(visit.ctx, application) : null);
  const { name, format } = askedFile(visit);
  const bytes = await renderDraft(visit.ctx, application, found(name === 'projet' ? draft : null), format);
  return download(bytes, `projet.${format}`, mediaTypes[format]);
};

/** GET /financements/dossiers/:id/recouvrements/:file */
export const downloadRecoveryLetter: Screen = async (visit) => {
  const { application, reader } = await readingOf(visit);
  const { name, format } = askedFile(visit);
  const letters = reader === 'public' ? [] : recoveryLetters(application);
  const { record, fileName } = found(letters.find((one) => one.name === name));
  return issuedDownload(visit.ctx, recoveryLetter, { record, format }, fileName);
};

/** GET /financements/dossiers/:id/pieces/:piece: an agreement or a receipt. */
export const downloadPiece: Screen = async (visit) => {
  const { application, pieces, reader } = await readingOf(visit);
  const proposed = reader === 'overseer' ? pieces.filter((one) => one.slot === contractSlot) : [];
  const filed = [...withoutHiddenFiles(application, pieces), ...proposed];
  const piece = found(filed.find((one) => reader !== 'public' && one.id === visit.params['piece']));
  return found(await pieceStream(visit.ctx, piece));
};
