import type { VNode } from 'preact';
import { messageWords } from '#intake/parts.tsx';
import { isMessage } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { afterFiling, documentSlots, type Filed, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { hiddenFromDemo, invitedTeam } from '#people/public.ts';
import { type Application, isImported } from '../model/application.rules.ts';
import { takesRequests } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { callCitation } from '../model/call.rules.ts';
import {
  applicationPath,
  exchangesPath,
  giveSiretPath,
  teamPath,
  versionPath,
} from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { fundingPermissions, isApplicant, mayQuestion, withAnyMandate } from '../model/rights.rules.ts';
import { filingWords } from './drafts.messages.ts';
import { withoutHiddenFiles } from './filling.component.ts';
import { mayCorrect, owesSiret } from './forms.rules.ts';
import { founderWords } from './founder.messages.ts';
import { Pieces, type Reading } from './list.component.tsx';
import { ownApplications } from './queries.ts';

/** With the hour, unless the application was entered for an earlier day. */
export function receivedSaid({ filedAt, filedOn }: Application, lang: Lang): string {
  return civilDay(filedAt) === filedOn ? formatInstant(filedAt, lang) : formatPartialDate(filedOn, lang);
}

/** The page's buttons for messages and corrections. The first list is what this person has to do now. */
export function exchangeActions({ visit, application, reader }: Reading): [urgent: Crumb[], others: Crumb[]] {
  if (reader === 'public') return [[], []];
  const w = inLang(filingWords, visit.lang);
  const hand = actionContextOf(visit);
  const path = exchangesPath(application.id);
  const waits = (state: string): boolean =>
    takesRequests(application) &&
    application.openRequests.some((one) => one.state === state && !isMessage(one));
  if (withAnyMandate(hand, (one) => isApplicant(one, application))) {
    const correction = mayCorrect(application, hand.ctx.now())
      ? [{ path: `${applicationPath(application.id)}/correction`, label: w.correct }]
      : [];
    const siret = owesSiret(application)
      ? [{ path: giveSiretPath(application.id), label: founderWords.giveSiret[visit.lang] }]
      : [];
    const writing = { path: `${path}#ecrire`, label: messageWords.write[visit.lang] };
    return [
      [...(waits('asked') ? [{ path, label: w.answer }] : []), ...siret],
      [...correction, writing],
    ];
  }
  if (
    application.openRequests.some(isMessage) &&
    withAnyMandate(hand, (one) => mayQuestion(one, application))
  )
    return [[{ path, label: messageWords.task[visit.lang] }], []];
  if (!takesRequests(application) || !withAnyMandate(hand, (one) => mayQuestion(one, application)))
    return [[], []];
  return waits('answered') ? [[{ path, label: w.read }], []] : [[], [{ path, label: w.ask }]];
}

/** For the applicant, the confirmation and its receipt; for the manager, a warning about the SIREN. */
export async function filingNotice({ visit, application, reader }: Reading): Promise<VNode | null> {
  const w = inLang(filingWords, visit.lang);
  if (application.decision !== null) return null;
  if (reader === 'applicant')
    return application.openRequests.some((one) => !isMessage(one)) ? null : (
      <Notice kind="success" title={w.submitted} text={visit.site.mail !== 'none' && w.submittedText}>
        <p>
          <a href={visit.href(`${applicationPath(application.id)}/recepisse.pdf`)} data-turbo="false">
            {w.downloadReceipt}
          </a>
        </p>
      </Notice>
    );
  if (owesSiret(application)) return <Notice kind="info" text={founderWords.unknownAid[visit.lang]} />;
  const isShared = (await ownApplications(actionContextOf(visit))).some(
    (one) =>
      legalUnitOf(one) === legalUnitOf(application) && one.organisationId !== application.organisationId,
  );
  return isShared ? <Notice kind="warning" text={w.sameSiren} /> : null;
}

/** What the public does not read of a submission: the call's own questions, the documents, the contacts and the receipt. */
export async function filingDetails(reading: Reading): Promise<VNode | null> {
  const { visit, application, reader } = reading;
  if (reader === 'public') return null;
  const { lang, href } = visit;
  const w = inLang(filingWords, lang);
  const { call, id, organisationId } = application;
  const hidden = await hiddenFromDemo(visit);
  const roles: readonly string[] = fundingPermissions['funding.apply'];
  const team = (await invitedTeam(visit.ctx, organisationId)).filter(
    (one) => roles.includes(one.role) && !hidden.has(one.mandateId),
  );
  return (
    <>
      <Replies {...reading} />
      {!isImported(application) && (
        <p class="no-print">
          <a href={href(`${applicationPath(id)}/demande.pdf`)} data-turbo="false">
            {w.downloadApplication}
          </a>
        </p>
      )}
      <dl class="facts">
        <Fact term={w.contacts}>
          {team.map(({ mandateId, name, email }) => (
            <p key={mandateId}>
              {name} {email && <a href={`mailto:${email}`}>{email}</a>}
            </p>
          ))}
          {withAnyMandate(actionContextOf(visit), (one) => isApplicant(one, application)) && (
            <a href={href(teamPath(call, organisationId))}>{w.team}</a>
          )}
        </Fact>
        {!isImported(application) && (
          <>
            <Fact term={w.callVersion}>
              <a href={href(versionPath(call, call.version))}>{callCitation(call, lang)}</a>
            </Fact>
            <Fact term={w.receipt}>
              <p>
                {w.received} {receivedSaid(application, lang)}
              </p>
              <a href={href(`${applicationPath(id)}/recepisse.pdf`)} data-turbo="false">
                {w.downloadReceipt}
              </a>
            </Fact>
          </>
        )}
        <Fact term={w.exchanges}>
          <a href={href(exchangesPath(id))}>{application.version > 1 ? w.corrected : w.seeExchanges}</a>
        </Fact>
      </dl>
    </>
  );
}

interface RepliesProps extends Reading {
  /** For a reader who may not read every answer. */
  readonly shown?: Pick<Filed, 'questionnaire' | 'answers'>;
}

/** The answers and the documents, under the questionnaire that they were filed with. Not for the public. */
export function Replies({ shown, ...reading }: RepliesProps): VNode | null {
  const { lang } = reading.visit;
  const { call, replies } = reading.application;
  const { questionnaire, answers } = shown ?? {
    questionnaire: questionnaireOf(call.rules),
    answers: replies,
  };
  const pieces = withoutHiddenFiles(reading.application, reading.pieces).filter((one) => !one.withdrawal);
  const slots = documentSlots(questionnaireOf(call.rules), pieces).filter(
    ({ slot }) => filesIn(pieces, slot).length > 0,
  );
  if (slots.length === 0 && Object.keys(answers).length === 0) return null;
  const files = (slot: string): VNode | null =>
    filesIn(pieces, slot).length === 0 ? null : (
      <>
        <Pieces {...reading} pieces={pieces} slot={slot} />
        {pieces.some((one) => one.slot === slot + afterFiling) && <p>{filingWords.attachedLater[lang]}</p>}
        <Pieces {...reading} pieces={pieces} slot={slot + afterFiling} />
      </>
    );
  const others = slots.filter(({ key }) => key === null);
  return (
    <section id="reponses">
      <h2>{filingWords.answers[lang]}</h2>
      <AnswersView
        lang={lang}
        questionnaire={questionnaire}
        answers={answers}
        files={(key) => files(slotOf(key))}
      />
      {others.length > 0 && (
        <dl class="facts">
          {others.map(({ slot, text }) => (
            <Fact key={slot} term={text[lang]}>
              {files(slot)}
            </Fact>
          ))}
        </dl>
      )}
    </section>
  );
}
