import { correctionScreens } from '#evidence/parts.tsx';
import { saidFields } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { placeSaid } from '#label/public.ts';
import { hubsPath } from '../core/access.rules.ts';
import { crumbsOf } from '../core/display.component.tsx';
import { partialDateQuestion, placeQuestion, sourceFields, sourceQuestions } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import {
  correctHubCount,
  correctHubStatus,
  recordHubCount,
  recordHubStatus,
  recordReportedLabel,
} from './actions.ts';
import { hubWords, statusNames } from './messages.ts';
import { readHubActs, readHubCounts } from './queries.ts';

const texts = { ...words, ...hubWords };

function crumbs(lang: Lang): Crumb[] {
  return crumbsOf(lang, { path: hubsPath, label: texts.title[lang] });
}

function statusQuestions(lang: Lang): Question[] {
  const w = inLang(texts, lang);
  const choices = choicesOf(inLang(statusNames, lang), ['project', 'ended']);
  return [
    placeQuestion(lang),
    { kind: 'choice', name: 'status', label: w.status, choices },
    { kind: 'day', name: 'since', label: w.since },
    { kind: 'day', name: 'until', label: w.until, hint: w.untilHint, optional: true },
    ...sourceQuestions(lang),
  ];
}

function labelQuestions(lang: Lang): Question[] {
  return [
    placeQuestion(lang),
    partialDateQuestion('since', texts.since, lang),
    partialDateQuestion('until', texts.until, lang),
    ...sourceQuestions(lang),
  ];
}

function countQuestions(lang: Lang): Question[] {
  return [
    { kind: 'said', name: 'what', label: texts.counted[lang] },
    { kind: 'number', name: 'value', label: texts.number[lang] },
    partialDateQuestion('asOf', texts.date, lang),
    ...sourceQuestions(lang),
  ];
}

export const hubStatusForm = actScreens({
  load: async () => null,
  page: ({ lang }) => ({
    title: texts.record[lang],
    lead: texts.lead[lang],
    crumbs: crumbs(lang),
    questions: statusQuestions(lang),
  }),
  act: (visit, _, sent) => recordHubStatus(actionContextOf(visit), sent),
  refusals,
});

export const reportedLabelForm = actScreens({
  load: async () => null,
  page: ({ lang }) => ({
    title: texts.report[lang],
    lead: texts.reportLead[lang],
    crumbs: crumbs(lang),
    questions: labelQuestions(lang),
  }),
  act: (visit, _, sent) => recordReportedLabel(actionContextOf(visit), sent),
  refusals,
});

export const hubCountForm = actScreens({
  load: async () => null,
  page: ({ lang }) => ({
    title: texts.count[lang],
    lead: texts.countsNote[lang],
    crumbs: crumbs(lang),
    questions: countQuestions(lang),
  }),
  act: (visit, _, sent) => recordHubCount(actionContextOf(visit), sent),
  refusals,
});

export const hubStatusCorrection = correctionScreens({
  load: async ({ ctx, params }) =>
    found((await readHubActs(ctx, { withdrawn: true })).find((one) => one.id === params['id'])),
  page: ({ lang }, act) => ({
    record: {
      kind: 'outreach/hub_status',
      id: act.id,
      title: { fr: placeSaid(act, 'fr'), en: placeSaid(act, 'en') },
      listedOn: hubsPath,
    },
    crumbs: crumbs(lang),
    questions: act.status === 'reported' ? labelQuestions(lang) : statusQuestions(lang),
    saved: {
      place: placeSaid(act, lang),
      status: act.status,
      since: act.since,
      until: act.until,
      ...sourceFields(act.source),
    },
  }),
  act: (visit, act, request) => correctHubStatus(actionContextOf(visit), act, request),
  refusals,
});

export const hubCountCorrection = correctionScreens({
  load: async ({ ctx, params }) =>
    found((await readHubCounts(ctx, { withdrawn: true })).find((one) => one.id === params['id'])),
  page: ({ lang }, { id, what, value, as_of: asOf, source }) => ({
    record: { kind: 'outreach/hub_count', id, title: what, listedOn: hubsPath },
    crumbs: crumbs(lang),
    questions: countQuestions(lang),
    saved: { ...saidFields('what', what), value: `${value}`, asOf, ...sourceFields(source) },
  }),
  act: (visit, _, request) => correctHubCount(actionContextOf(visit), request),
  refusals,
});
