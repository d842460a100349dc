// The forms of an application's page, which share its address.

import { replyForm, threadWords, writingForm } from '#intake/parts.tsx';
import type { AskedRequest } from '#intake/public.ts';
import { saidMax } from '#intake/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { kinds } from '#register/public.ts';
import { sirenOf } from '../calls/application.rules.ts';
import { applicationPath, callPath, type PlaceCall } from '../calls/call.rules.ts';
import { mailedOnLeaving, toApplicants, toOrganisers, withVisitors } from '../calls/mailed.component.ts';
import { tellField } from '../missions/news.component.ts';
import { newsWords } from '../missions/news.messages.ts';
import type { AddActor } from '../winners/actions.ts';
import type { Candidate } from '../winners/links.rules.ts';
import { winnerOffers } from '../winners/profiles.queries.ts';
import { namedCandidate, readMatcher } from '../winners/queries.ts';
import { authoredApplication, examinedApplication, type Reading, readApplication } from './access.page.ts';
import {
  answerRequest,
  closeRequest,
  leaveCall,
  linkApplication,
  type NewLink,
  reopenApplication,
} from './actions.ts';
import { replyToApplicant, writeToTeam } from './applicant-messages.actions.ts';
import { deleteDraft } from './files.actions.ts';
import { applicationRefusals, applicationWords } from './messages.ts';
import { stateOnLeaving, takesMessages } from './rules.ts';

const pathOf = ({ call, application }: Reading): string => applicationPath(call, application.id);
const shared = {
  refusals: applicationRefusals as Readonly<Record<string, Said>>,
  back: (_: Visit, reading: Reading): string => pathOf(reading),
};

function tellVisitorsField(visit: Visit, { call, application }: Reading): FormField<boolean> {
  return tellField(visit, newsWords.tellVisitors, call.mission !== null && application.seat !== null);
}

export const leaveForm: DeclaredForm<Reading> = fieldForm({
  ...shared,
  load: (visit) => readApplication(visit),
  fields: (visit: Visit, reading: Reading) => ({
    becomes: ask.hidden(),
    tell: tellVisitorsField(visit, reading),
  }),
  form: ({ lang }, reading) => {
    const w = inLang(applicationWords, lang);
    const becomes = stateOnLeaving(reading.application) ?? 'withdrawn';
    const [label, intro] =
      becomes === 'renounced' ? [w.renounce, w.renounceLead] : [w.withdraw, w.withdrawLead];
    return {
      path: pathOf(reading),
      hidden: { act: 'leave', becomes },
      values: { tell: true },
      folded: label,
      intro,
      button: { label, kind: 'danger' },
    };
  },
  mails: (visit, reading) =>
    withVisitors(visit, reading.call, [reading.application], mailedOnLeaving(visit, reading)),
  act: (visit, reading, sent) => leaveCall(actionContextOf(visit), reading, sent),
});

export const reopenForm: DeclaredForm<Reading> = fieldForm({
  ...shared,
  load: examinedApplication,
  fields: (visit: Visit, reading: Reading) => ({ tell: tellVisitorsField(visit, reading) }),
  form: ({ lang }, reading) => ({
    path: pathOf(reading),
    hidden: { act: 'reopen' },
    values: { tell: true },
    folded: applicationWords.reopen[lang],
    intro: applicationWords.reopenLead[lang],
    button: { label: applicationWords.reopen[lang], kind: 'secondary' },
  }),
  mails: (visit, { call, application }) =>
    withVisitors(visit, call, [application], toApplicants(visit, [application])),
  act: (visit, reading, { values, key }) =>
    reopenApplication(actionContextOf(visit), reading, key, values.tell),
});

export const deleteForm: DeclaredForm<Reading> = fieldForm({
  ...shared,
  load: authoredApplication,
  form: ({ lang }, reading) => ({
    path: pathOf(reading),
    hidden: { act: 'delete' },
    folded: applicationWords.deleteDraft[lang],
    button: { label: applicationWords.deleteDraft[lang], kind: 'danger' },
  }),
  act: (visit, reading, { key }) => deleteDraft(actionContextOf(visit), reading, key),
  back: (_, { call }) => callPath(call),
});

type OnRequest = Reading & { readonly request: Pick<AskedRequest, 'id'> };

async function withRequest(visit: Visit, reading: Reading): Promise<OnRequest> {
  return { ...reading, request: { id: await hiddenField(visit, 'request') } };
}

const onRequest = { ...shared, back: (_: Visit, loaded: OnRequest): string => pathOf(loaded) };

export const answerForm: DeclaredForm<OnRequest> = fieldForm({
  ...onRequest,
  load: async (visit) => withRequest(visit, await authoredApplication(visit)),
  fields: { said: ask.long(threadWords.yourAnswer, { lines: 3, max: saidMax }) },
  form: ({ lang }, thing) => ({
    path: pathOf(thing),
    hidden: { act: 'answer', request: thing.request.id },
    button: { label: threadWords.answer[lang], kind: 'secondary' },
  }),
  act: (visit, thing, sent) => answerRequest(actionContextOf(visit), thing, thing.request.id, sent),
});

export const closeForm: DeclaredForm<OnRequest> = fieldForm({
  ...onRequest,
  load: async (visit) => withRequest(visit, await examinedApplication(visit)),
  form: ({ lang }, thing) => ({
    path: pathOf(thing),
    hidden: { act: 'close', request: thing.request.id },
    button: { label: threadWords.close[lang], kind: 'secondary' },
  }),
  act: (visit, thing, { key }) => closeRequest(actionContextOf(visit), thing, thing.request.id, key),
});

export const messageForm: DeclaredForm<Reading> = writingForm<Reading>({
  load: async (visit) => {
    const reading = await authoredApplication(visit);
    return found(takesMessages(reading.application) ? reading : null);
  },
  target: (reading) => ({ path: pathOf(reading), hidden: { act: 'write' } }),
  mails: toOrganisers,
  act: (visit, reading, sent) => writeToTeam(actionContextOf(visit), reading, sent),
  back: pathOf,
});

export const messageReplyForm: DeclaredForm<OnRequest> = replyForm<OnRequest>({
  load: async (visit) => withRequest(visit, await examinedApplication(visit)),
  target: (loaded) => ({ path: pathOf(loaded), hidden: { act: 'reply', request: loaded.request.id } }),
  mails: (visit, { application }) => toApplicants(visit, [application]),
  act: (visit, loaded, sent) => replyToApplicant(actionContextOf(visit), loaded, loaded.request.id, sent),
  back: pathOf,
});

export type Linking = Reading & { readonly offered: readonly Candidate[]; readonly hasOffer: boolean };

/** With the organisation that it is linked to, and those that have its SIREN or its name. */
export async function withCandidates(visit: Visit, reading: Reading): Promise<Linking> {
  const { call, application } = reading;
  const { candidates } = (await readMatcher(visit.ctx, call))({
    name: application.name,
    siren: sirenOf(application),
  });
  const { actor } = application;
  return {
    ...reading,
    hasOffer: (await winnerOffers(visit, call, [application])).length > 0,
    offered: [...(actor ? [actor] : []), ...candidates.filter(({ id }) => id !== actor?.id)],
  };
}

/** Asks a territory as what to add applicants to its register. Left blank, it adds nobody. */
export function kindField(
  { owner }: PlaceCall,
  label: Said,
  look: { prompt: Said; hint?: Said },
): FormField<string | null> {
  return owner.kind === 'territory' ? ask.choice(label, kinds, look).optional() : ask.fixed(null);
}

function linkFields(visit: Visit, { call, offered }: Linking): FormField<NewLink> {
  const w = applicationWords;
  const names = Object.fromEntries(offered.map(({ id, name, slug }) => [id, `${name} (/acteurs/${slug})`]));
  return ask.group<NewLink>({
    link: ask.choice(w.whichOne, { ...names, other: w.another, none: w.outside }, { kind: 'radio' }),
    actor: ask
      .text(w.actor, { hint: w.actorHint, data: actorSuggestions(visit) })
      .resolve((text) => namedCandidate(visit.ctx, call, text))
      .when('link', ['other']),
    kind: kindField(call, w.addAs, { prompt: w.doNotAdd }).when('link', ['none']),
  });
}

export function linkForm(addActor: AddActor): DeclaredForm<Linking> {
  return fieldForm({
    ...shared,
    load: async (visit) => withCandidates(visit, await examinedApplication(visit)),
    fields: linkFields,
    form: ({ lang }, linking) => {
      const { application, offered } = linking;
      const w = inLang(applicationWords, lang);
      const isInDoubt = !application.actor && !application.isOutside && offered.length > 0;
      return {
        path: pathOf(linking),
        hidden: { act: 'link' },
        folded: isInDoubt ? undefined : application.actor ? w.changeLink : w.link,
        saved: { link: application.actor?.id ?? (isInDoubt ? null : 'none') },
        button: { label: w.saveLink, kind: 'secondary' },
      };
    },
    act: (visit, linking, sent) => linkApplication(actionContextOf(visit), linking, addActor, sent),
  });
}
