// The forms of an application's page, which share its address.

import { threadWords } from '#intake/parts.tsx';
import type { AskedRequest } from '#intake/public.ts';
import { saidMax } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { kinds } from '#register/public.ts';
import { sirenOf } from '../calls/application.rules.ts';
import { applicationPath, callPath } from '../calls/call.rules.ts';
import type { AddActor } from '../winners/actions.ts';
import type { Candidate } from '../winners/links.rules.ts';
import { readMatcher } from '../winners/queries.ts';
import { examinedApplication, type Reading, readApplication } from './access.page.ts';
import { answerRequest, closeRequest, leaveCall, linkApplication, reopenApplication } from './actions.ts';
import { deleteDraft } from './files.actions.ts';
import { applicationRefusals, applicationWords } from './messages.ts';
import { stateOnLeaving } from './rules.ts';

const pathOf = ({ call, application }: Reading): string => applicationPath(call, application.id);
const shared = {
  refusals: applicationRefusals,
  back: (_: Visit, reading: Reading): string => pathOf(reading),
};

export const leaveForm: DeclaredForm<Reading> = declareForm<Reading, string, unknown>({
  ...shared,
  load: (visit) => readApplication(visit),
  form: ({ lang }, reading) => {
    const w = inLang(applicationWords, lang);
    const becomes = stateOnLeaving(reading.application) ?? 'withdrawn';
    const [label, intro] =
      becomes === 'renounced' ? [w.renounce, w.renounceLead] : [w.withdraw, w.withdrawLead];
    return {
      path: pathOf(reading),
      hidden: { act: 'leave', becomes },
      folded: label,
      intro,
      button: { label, kind: 'danger' },
    };
  },
  act: (visit, reading, sent) => leaveCall(actionContextOf(visit), reading, sent),
});

export const reopenForm: DeclaredForm<Reading> = declareForm<Reading, string, unknown>({
  ...shared,
  load: examinedApplication,
  form: ({ lang }, reading) => ({
    path: pathOf(reading),
    hidden: { act: 'reopen' },
    folded: applicationWords.reopen[lang],
    intro: applicationWords.reopenLead[lang],
    button: { label: applicationWords.reopen[lang], kind: 'secondary' },
  }),
  act: (visit, reading, sent) => reopenApplication(actionContextOf(visit), reading, sent),
});

export const deleteForm: DeclaredForm<Reading> = declareForm<Reading, string, unknown>({
  ...shared,
  load: (visit) => readApplication(visit),
  form: ({ lang }, reading) => ({
    path: pathOf(reading),
    hidden: { act: 'delete' },
    folded: applicationWords.deleteDraft[lang],
    button: { label: applicationWords.deleteDraft[lang], kind: 'danger' },
  }),
  act: (visit, reading, sent) => deleteDraft(actionContextOf(visit), reading, sent),
  back: (_, { call }) => callPath(call),
});

type OnRequest = Reading & { readonly request: Pick<AskedRequest, 'id'> };

async function withRequest(visit: Visit): Promise<OnRequest> {
  return { ...(await readApplication(visit)), request: { id: (await visit.form()).text('request') } };
}

export const answerForm: DeclaredForm<OnRequest> = declareForm<OnRequest, string, unknown>({
  ...shared,
  load: withRequest,
  form: ({ lang }, thing) => ({
    path: pathOf(thing),
    hidden: { act: 'answer', request: thing.request.id },
    questions: [
      { kind: 'long', name: 'said', label: threadWords.yourAnswer[lang], lines: 3, maxlength: saidMax },
    ],
    button: { label: threadWords.answer[lang], kind: 'secondary' },
  }),
  act: (visit, thing, sent) => answerRequest(actionContextOf(visit), thing, sent),
});

export const closeForm: DeclaredForm<OnRequest> = declareForm<OnRequest, string, unknown>({
  ...shared,
  load: withRequest,
  form: ({ lang }, thing) => ({
    path: pathOf(thing),
    hidden: { act: 'close', request: thing.request.id },
    button: { label: threadWords.close[lang], kind: 'secondary' },
  }),
  act: (visit, thing, sent) => closeRequest(actionContextOf(visit), thing, sent),
});

export type Linking = Reading & { readonly offered: readonly Candidate[] };

/** With the organisation that it is linked to, and those that have its SIREN or its name. */
export async function withCandidates({ ctx }: Visit, reading: Reading): Promise<Linking> {
  const { call, application } = reading;
  const { candidates } = (await readMatcher(ctx, call))({
    name: application.name,
    siren: sirenOf(application),
  });
  const { actor } = application;
  return {
    ...reading,
    offered: [...(actor ? [actor] : []), ...candidates.filter(({ id }) => id !== actor?.id)],
  };
}

/** Asks as what to add applicants to the register. Left blank, it adds nobody. */
export function kindQuestion(lang: Lang, label: string, prompt: string): Question {
  return {
    kind: 'choice',
    name: 'kind',
    label,
    prompt,
    optional: true,
    choices: choicesOf(inLang(kinds, lang)),
  };
}

export function linkForm(addActor: AddActor): DeclaredForm<Linking> {
  return declareForm<Linking, string, unknown>({
    ...shared,
    load: async (visit) => withCandidates(visit, await examinedApplication(visit)),
    form: (visit, linking) => {
      const { call, application, offered } = linking;
      const w = inLang(applicationWords, visit.lang);
      const isInDoubt = !application.actor && !application.isOutside && offered.length > 0;
      const choices = [
        ...offered.map(({ id, name, slug }) => ({ value: id, label: `${name} (/acteurs/${slug})` })),
        { value: 'other', label: w.another },
        { value: 'none', label: w.outside },
      ];
      const adding = {
        ...kindQuestion(visit.lang, w.addAs, w.doNotAdd),
        when: { name: 'link', is: ['none'] },
      };
      return {
        path: pathOf(linking),
        hidden: { act: 'link' },
        folded: isInDoubt ? undefined : application.actor ? w.changeLink : w.link,
        saved: { link: application.actor?.id ?? (isInDoubt ? null : 'none') },
        questions: [
          { kind: 'radio', name: 'link', label: w.whichOne, choices },
          {
            kind: 'text',
            name: 'actor',
            label: w.actor,
            hint: w.actorHint,
            data: actorSuggestions(visit),
            when: { name: 'link', is: ['other'] },
          },
          ...(call.owner.kind === 'territory' ? [adding] : []),
        ],
        button: { label: w.saveLink, kind: 'secondary' },
      };
    },
    act: (visit, linking, sent) =>
      linkApplication(actionContextOf(visit), linking, { ...linking, addActor }, sent),
  });
}
