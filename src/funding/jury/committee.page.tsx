import { type Piece, pieceStream, piecesOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { AmendmentCard } from '../amendments/section.component.tsx';
import { filingWords } from '../applications/drafts.messages.ts';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import { filedRequest } from '../applications/forms.rules.ts';
import { renderDraft } from '../applications/issued.queries.ts';
import { Pieces } from '../applications/list.component.tsx';
import { applicationWords } from '../applications/messages.ts';
import { readingOf } from '../awards/detail.page.tsx';
import { Terms } from '../awards/summary.component.tsx';
import { committeeCrumbs } from '../committee/detail.page.tsx';
import {
  applicationBlocks,
  committeeDocuments,
  juryView,
  requestedDocuments,
} from '../committee/files.component.ts';
import { memberApplications } from '../committee/members.queries.ts';
import { committeeWords } from '../committee/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { type Application, isAward, isImported, presentName } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { callCitation } from '../model/call.rules.ts';
import { applicationPath, applicationSubject } from '../model/paths.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import { oversees } from '../model/rights.rules.ts';
import { filedApplication } from './application.component.tsx';

/** The application at this address as this person's committee may read it. A draft amendment is left out until it is on an agenda. */
async function memberApplication(visit: Visit): Promise<Application | undefined> {
  const own = (await memberApplications(actionContextOf(visit))).find(
    (one) => one.application.id === visit.params['id'],
  );
  if (!own) return undefined;
  const { application, places } = own;
  const isUnreferred = pendingAmendment(application) && places.length === 0;
  return isUnreferred ? { ...application, amendments: application.amendments.slice(0, -1) } : application;
}

/** Those that the present terms and their draft amendment cite. */
async function contractsOf({ ctx }: Visit, application: Application): Promise<Piece[]> {
  const cited = [application.proposal, pendingAmendment(application)?.terms].map(
    (one) => one?.repayment?.contract?.sha256,
  );
  const pieces = await piecesOf(ctx, applicationSubject(application.id));
  return pieces.filter((one) => one.slot === contractSlot && cited.includes(one.sha256));
}

/**
 * Until the award, which is public, a committee member reads the submission and the terms at the application's own address.
 * The same holds while an amendment is before the committee.
 */
export function orForCommittee(usual: Screen): Screen {
  return async (visit) => {
    const { lang } = visit;
    const application = await memberApplication(visit);
    if (!application || oversees(actionContextOf(visit), application.call.envelope)) return usual(visit);
    const draft = pendingAmendment(application);
    if (isAward(application) && !draft) return usual(visit);
    const path = applicationPath(application.id);
    const filePath = (id: string): string => `${path}/comite/${id}`;
    const requested = await requestedDocuments(visit.ctx, application);
    const pieces = [...requested, ...(await contractsOf(visit, application))];
    const reading = { visit, application, pieces, filePath, reader: 'overseer' } as const;
    return page(visit, {
      title: application.title,
      heading: { kicker: application.call.title[lang], lead: presentName(application) },
      crumbs: committeeCrumbs(application.call.envelope, lang),
      body: (
        <>
          <p>
            <a href={visit.href(`${path}/demande.pdf`)} data-turbo="false">
              {filingWords.downloadApplication[lang]}
            </a>
          </p>
          {draft && <AmendmentCard {...reading} amendment={draft} heading="h2" />}
          <Terms {...reading} />
          {await filedApplication(visit, application, filePath)}
          {requested.length > 0 && <h2>{committeeWords.requested[lang]}</h2>}
          {[...new Set(requested.map((one) => one.slot))].map((slot) => (
            <Pieces key={slot} {...reading} slot={slot} />
          ))}
        </>
      ),
    });
  };
}

/** GET /financements/dossiers/:id/comite/:piece */
export const downloadForCommittee: Screen = async (visit) => {
  const application = found(await memberApplication(visit));
  const pieces = [
    ...(await committeeDocuments(visit.ctx, application)),
    ...(await contractsOf(visit, application)),
  ];
  return found(await pieceStream(visit.ctx, found(pieces.find((one) => one.id === visit.params['piece']))));
};

/** A committee member gets no contact or bank details. */
async function readableApplication(
  visit: Visit,
): Promise<{ application: Application; blocks: PdfDocument['blocks'] }> {
  const { ctx, lang } = visit;
  const referred = await memberApplication(visit);
  if (referred && !oversees(actionContextOf(visit), referred.call.envelope)) {
    const documents = await committeeDocuments(ctx, referred);
    return {
      application: referred,
      blocks: applicationBlocks(referred, juryView(referred), documents, lang),
    };
  }
  const { application, reader, pieces } = await readingOf(visit);
  if (reader === 'public' || isImported(application)) throw new Stop('NOT_FOUND');
  const filed = withoutHiddenFiles(application, pieces).filter(
    (one) => !one.withdrawal && one.slot.startsWith('document-'),
  );
  const documents = [...filed, ...(await requestedDocuments(ctx, application))];
  return {
    application,
    blocks: applicationBlocks(application, filedRequest(application.call, application), documents, lang),
  };
}

/** GET /financements/dossiers/:id/demande.pdf: the application as it stands, with its corrections. */
export const downloadApplication: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang({ ...fundingWords, ...applicationWords, ...filingWords }, lang);
  const { application, blocks } = await readableApplication(visit);
  const { id, call, title, filedOn, filedAt, correctedAt } = application;
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: w.request,
    subtitle: title,
    at: correctedAt ?? filedAt,
    meta: [
      { label: w.beneficiary, value: `${application.beneficiary}, ${formatIdentity(application, lang)}` },
      { label: w.callVersion, value: callCitation(call, lang) },
      { label: w.filedOn, value: formatPartialDate(filedOn, lang) },
      ...(correctedAt ? [{ label: w.correctedOn, value: formatDay(correctedAt, lang) }] : []),
    ],
    blocks,
    footer: call.envelope.standing === 'rehearsal' ? w.rehearsalInDocument : title,
  };
  const response = download(
    await renderDraft(visit.ctx, application, document, 'pdf'),
    `demande-${id}.pdf`,
    mediaTypes.pdf,
  );
  response.headers.set('cache-control', 'private, no-store');
  return response;
};
