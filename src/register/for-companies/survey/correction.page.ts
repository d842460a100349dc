import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { sameValue } from '#kit/fields/field.ts';
import { type Act, type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { allValues, formValues, joinSorted, needsAmong, readValues, sortValues } from './answer.rules.ts';
import { loadCampaign } from './campaign.page.tsx';
import { campaignPath } from './campaign.rules.ts';
import { correctAnswer } from './correction.actions.ts';
import { readHoldings } from './held.queries.ts';
import { answerWords, surveyRefusals } from './messages.ts';
import { type Answer, awaitsDecision, readAnswers } from './queries.ts';
import { profileQuestions, sirenFaults, surveyQuestion } from './questionnaire.page.tsx';
import { type Campaign, surveyFields, tableKeys, type Values } from './questions.rules.ts';

interface Correction {
  readonly campaign: Campaign;
  readonly answer: Answer;
  readonly profile: readonly Field[];
  readonly held: Values;
  readonly shown: Values;
  /** The keys that the company marked confidential, which the team cannot make public. */
  readonly marked: readonly string[];
}

async function load(visit: Visit): Promise<Correction> {
  const { ctx, params } = visit;
  const campaign = await loadCampaign(visit);
  const answer = found((await readAnswers(ctx, campaign.id)).find((one) => one.id === params['answer']));
  const { profile, byActor } = await readHoldings(ctx, campaign, [answer.actorId], 'public');
  const held = found(byActor.get(answer.actorId)).values;
  const unchanged = Object.fromEntries(profile.map(({ key }) => [key, held[key] ?? null]));
  const marked = Object.keys((answer.original ?? answer).confidential);
  return { campaign, answer, profile, held, shown: { ...unchanged, ...allValues(answer) }, marked };
}

function correctionPage({ lang }: Visit, { campaign, answer, profile, shown, marked }: Correction): ActPage {
  const w = inLang(answerWords, lang);
  const asked = surveyFields(campaign);
  const path = campaignPath(campaign, 'reponses');
  const choices = asked
    .filter(({ key }) => !marked.includes(key))
    .map((field) => ({ value: field.key, label: field.label[lang] }));
  const ticks: Question = {
    kind: 'ticks',
    name: 'confidential',
    label: w.makeConfidential,
    choices,
    optional: true,
  };
  return {
    kicker: answer.actorName,
    title: w.correct,
    lead: w.correctLead,
    crumbs: [
      { path, label: campaign.title },
      { path: `${path}/detail/${answer.id}`, label: answer.actorName },
    ],
    closed: awaitsDecision(answer) ? null : surveyRefusals.NOT_CORRECTABLE[lang],
    questions: [
      ...asked
        .filter(({ key }) => !tableKeys(campaign).includes(key))
        .map((field) => surveyQuestion(field, lang, marked.includes(field.key) ? w.markedByCompany : '')),
      ...(choices.length > 0 ? [ticks] : []),
      {
        kind: 'section',
        name: 'profile',
        label: w.changed,
        questions: profileQuestions(profile, lang),
      },
    ],
    saved: {
      ...formValues([...profile, ...asked], shown, lang),
      confidential: Object.keys(answer.confidential).filter((key) => !marked.includes(key)),
    },
    button: w.saveCorrection,
  };
}

const refusals = { ...contactRefusals, ...surveyRefusals };

export const correction: Act<Correction, keyof typeof refusals, string[]> = {
  load,
  page: correctionPage,
  act: async (visit, { campaign, answer, profile, held, shown, marked }, { form }) => {
    const typed = readValues(
      form,
      [...profile, ...surveyFields(campaign).filter(({ key }) => !tableKeys(campaign).includes(key))],
      shown,
      visit.lang,
    );
    if (!typed.ok) return typed;
    const tables = Object.fromEntries(tableKeys(campaign).map((key) => [key, shown[key] ?? null]));
    const sorting = { profile, held, marked: [...marked, ...form.all('confidential')], kept: {} };
    const sorted = sortValues({ ...tables, ...typed.value }, sorting);
    // A change to the profile that the register has received since is still the company's answer.
    const stillGiven = profile
      .filter(
        ({ key }) =>
          key in answer.answers && sameValue(typed.value[key] ?? null, answer.answers[key] ?? null),
      )
      .map(({ key }) => [key, answer.answers[key] ?? null] as const);
    const answers = { ...sorted.answers, ...Object.fromEntries(stillGiven) };
    const faults = await sirenFaults(visit, answers);
    if (faults.length > 0) return refuse(...faults);
    return correctAnswer(visit, campaign.id, answer, joinSorted({ ...sorted, answers }, needsAmong(answer)));
  },
  refusals,
};

/** /territoire/enquetes/:id/reponses/correction/:answer */
export const correctionForm: ActScreens = actScreens(correction);
