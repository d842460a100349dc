// One application, for its company and for the call's team.

import type { VNode } from 'preact';
import {
  Examination,
  messageWords,
  notesSection,
  RequestSigns,
  RequestTurns,
  threadWords,
} from '#intake/parts.tsx';
import { type AskedRequest, isMessage, isOpenMessage, storedCompleteness } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { redirect } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { ClosedTag } from '#register/parts.tsx';
import { callCrumbs } from '../calls/access.page.ts';
import { addressesOfApplicants } from '../calls/addresses.queries.ts';
import { type Application, isUndecided, presentName, shownActor } from '../calls/application.rules.ts';
import { applicationPath, applicationsPath, applyPath } from '../calls/call.rules.ts';
import { callWords, stateNames, stateTones } from '../calls/messages.ts';
import { seatLink } from '../calls/trip.component.tsx';
import { ProfilesNotice } from '../winners/profiles.component.tsx';
import { profileWords } from '../winners/profiles.messages.ts';
import { profilesPath } from '../winners/profiles.queries.ts';
import { type Reading, readApplication } from './access.page.ts';
import { filedAnswers, lastCorrection, notedOf } from './answers.component.tsx';
import { examinedOf, placeContactForm } from './contact.page.ts';
import { downloadFile, downloadReceipt } from './downloads.page.ts';
import { showFiles } from './files.page.tsx';
import {
  answerForm,
  closeForm,
  type Linking,
  leaveForm,
  messageForm,
  messageReplyForm,
  reopenForm,
  withCandidates,
} from './forms.page.ts';
import { applicationWords, threadWording } from './messages.ts';
import { ownProfileForm, withOwnOffer } from './own-profile.page.ts';
import { positionsFor, requestsOf } from './queries.ts';
import { filesPath, stateOnLeaving, takesMessages, takesRequests, whyNotFiled } from './rules.ts';

const all = { ...callWords, ...applicationWords };

interface RequestsProps {
  readonly visit: Visit;
  readonly reading: Reading;
  readonly requests: readonly AskedRequest[];
}

function Requests({ visit, reading, requests }: RequestsProps): VNode | null {
  if (requests.length === 0) return null;
  const { lang } = visit;
  const path = applicationPath(reading.call, reading.application.id);
  return (
    <section aria-labelledby="demandes">
      <h2 id="demandes">{applicationWords.requests[lang]}</h2>
      {requests.map((request) => {
        const about = (isMessage(request) ? messageWords.thread : threadWords.request)[lang](request.number);
        const isOpen = request.state !== 'resolved' && !isMessage(request);
        const form = { visit, about, thing: { ...reading, request } };
        return (
          <article key={request.id} class="panel stack" data-gap="small">
            <h3>{about}</h3>
            <RequestSigns visit={visit} request={request} wording={threadWording} />
            <RequestTurns visit={visit} request={request} wording={threadWording} versionPath={() => path} />
            {isOpen && reading.isAuthor && <answerForm.Form {...form} />}
            {isOpen && reading.isTeam && <closeForm.Form {...form} />}
            {isOpenMessage(request) && reading.isTeam && <messageReplyForm.Form {...form} />}
          </article>
        );
      })}
    </section>
  );
}

/** Who it is in the directory, how to reach it, and its check. */
async function teamPart(visit: Visit, reading: Reading, link: DeclaredForm<Linking>): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(all, lang);
  const { call, application } = reading;
  const { actor } = application;
  const linking = await withCandidates(visit, reading);
  const unlinked = !application.isOutside && linking.offered.length > 0 ? w.toConfirm : w.outside;
  const addresses = (await addressesOfApplicants(ctx, [application]))(application);
  return (
    <>
      {await placeContactForm.notice(visit, examinedOf(reading))}
      <dl class="facts">
        {addresses.length > 0 && <Fact term={w.contact}>{addresses.join(', ')}</Fact>}
        <Fact term={w.actor}>
          {actor?.isListed ? (
            <a href={visit.href(`/acteurs/${actor.slug}`)}>{actor.name}</a>
          ) : (
            (actor?.name ?? unlinked)
          )}
        </Fact>
      </dl>
      <link.Form visit={visit} thing={linking} />
      {linking.hasOffer && <ProfilesNotice visit={visit} path={profilesPath(call, application.id)} />}
      <Examination
        visit={visit}
        listPath={applicationsPath(call)}
        rowKey={application.id}
        completeness={(await storedCompleteness(ctx))(application)}
        position={(await positionsFor(ctx, call, visit.viewer.personId)).get(application.id)}
        steps={takesRequests(call, application) ? ['completude', 'demande'] : []}
      />
    </>
  );
}

/** GET /places/:slug/dossiers/:id. `?piece=<id>` gives one of its files, `?vue=pieces` their page, and `?recepisse=pdf` its receipt. */
export async function showApplication(visit: Visit, link: DeclaredForm<Linking>): Promise<Response> {
  const reading = await readApplication(visit);
  const query = visit.url.searchParams;
  const { call, application } = reading;
  if (query.has('piece')) return downloadFile(visit, reading, query.get('piece') ?? '');
  if (query.get('vue') === 'pieces') return showFiles(visit);
  if (application.state === 'draft') return redirect(visit, `${applyPath(call)}?dossier=${application.id}`);
  return query.has('recepisse') ? downloadReceipt(visit, reading) : drawApplication(visit, reading, link);
}

function HeadingDetails({ visit, application }: { visit: Visit; application: Application }): VNode {
  const { name, state } = application;
  return (
    <>
      <span class="badge" data-tone={stateTones[state]}>
        {stateNames[state][visit.lang]}
      </span>
      <ClosedTag visit={visit} of={shownActor(application)} />
      {presentName(application) !== name && (
        <p class="muted">{worded(all.filedAs, { text: name }, visit.lang)}</p>
      )}
    </>
  );
}

export async function drawApplication(
  visit: Visit,
  reading: Reading,
  link: DeclaredForm<Linking>,
): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(all, lang);
  const { call, application, isAuthor, isTeam } = reading;
  const { id, state, filedAt, reason } = application;
  const requests = await requestsOf(ctx, id);
  const isByTeam = application.organisationId === null;
  const mayFile = isAuthor && !whyNotFiled(call, { state, isByTeam }, requests, visit.ctx.now());
  const form = { visit, thing: reading };
  const offering = await withOwnOffer(visit, reading);
  const seat = await seatLink(visit, call);
  const done = visit.url.searchParams.get('fait');
  return page(visit, {
    title: presentName(application),
    heading: {
      kicker: call.title[lang],
      state: <HeadingDetails visit={visit} application={application} />,
    },
    crumbs: callCrumbs(
      lang,
      call,
      ...(isTeam ? [{ path: applicationsPath(call), label: w.applications }] : []),
    ),
    actions: [
      mayFile && {
        path: `${applyPath(call)}?dossier=${id}`,
        label: state === 'withdrawn' ? w.submitAgain : w.correct,
        main: true,
      },
      mayFile && { path: filesPath(call, id), label: w.files },
      { path: `${applicationPath(call, id)}?recepisse=pdf`, label: w.receiptPdf },
    ],
    notice: done !== null && {
      kind: 'success',
      text: done === 'fiche' ? profileWords.ownSent[lang] : w.received,
    },
    body: (
      <>
        <dl class="facts">
          {seat && <Fact term={w.prize}>{seat}</Fact>}
          <Fact term={w.number}>{application.number}</Fact>
          <Fact term={isByTeam ? w.filedByTeam : w.filedAt}>{filedAt && formatInstant(filedAt, lang)}</Fact>
          {reason !== '' && (
            <Fact term={w.reason}>
              <TypedText text={reason} />
            </Fact>
          )}
        </dl>
        {offering.offer && <ownProfileForm.Form visit={visit} thing={offering} />}
        {isTeam && (await teamPart(visit, reading, link))}
        <Requests visit={visit} reading={reading} requests={requests} />
        <h2>{w.answers}</h2>
        {await filedAnswers(visit, call, application)}
        {await lastCorrection(visit, call, application)}
        {isTeam && (await notesSection(visit, notedOf(call, application)))}
        <div class="stack no-print" data-gap="small">
          {isAuthor && takesMessages(application) && (
            <messageForm.Form {...form} folded={messageWords.write[lang]} />
          )}
          {stateOnLeaving(application) && <leaveForm.Form {...form} />}
          {isTeam && call.state === 'published' && !isUndecided(application) && <reopenForm.Form {...form} />}
        </div>
      </>
    ),
  });
}
