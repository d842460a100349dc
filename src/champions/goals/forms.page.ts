import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { metrics } from '../metrics/catalogue.rules.ts';
import { operatorNames } from '../metrics/messages.ts';
import { metricNames } from '../rule-sets/fields.component.ts';
import { parseThreshold } from '../rule-sets/threshold.rules.ts';
import { addGoal, withdrawGoal } from './actions.ts';
import { type GoalContent, goalFacts } from './goal.rules.ts';
import { goalWords as w } from './messages.ts';
import { listGoals } from './queries.ts';

const conditionFields: FormField<Pick<GoalContent, 'fact' | 'op' | 'value'>> = ask
  .group({
    fact: ask.choice(w.fact, metricNames, { among: goalFacts }),
    op: ask.choice(w.operator, operatorNames, { among: ['>', '>='] }),
    value: ask.text(w.threshold),
  })
  .resolve(({ fact, op, value }, { lang }) => {
    const threshold = parseThreshold('value', value, metrics[fact].unit, lang);
    return threshold.ok ? ok({ fact, op, value: threshold.value }) : threshold;
  });

const goalFields: FormField<GoalContent> = ask
  .group({
    title: ask.said(w.goal),
    target: ask.integer(w.target, { min: 1, max: 100_000 }),
    condition: conditionFields,
    startYear: ask.year(w.startYear, { min: 1990 }),
    endYear: ask.year(w.endYear, { min: 1990 }),
    source: ask.text(w.source, { hint: w.sourceHint, max: 500 }),
    url: ask
      .text(w.url, { max: 500 })
      .check((url) => !(/^https?:\/\/\S+$/.test(url) && URL.canParse(url)) && 'URL_INVALID')
      .optional(),
  })
  .check(({ startYear, endYear }) => endYear <= startYear && { field: 'endYear', code: 'DEADLINE_TOO_EARLY' })
  .map(({ condition, ...goal }) => ({ ...goal, ...condition }));

export const goalForm: ActScreens = fieldScreens({
  load: ownerOf,
  fields: goalFields,
  page: ({ lang }, owner) => ({
    title: w.addGoal[lang],
    lead: w.goalLead[lang],
    crumbs: [toolCrumb(owner, lang)],
    button: w.save[lang],
  }),
  act: ({ ctx }, owner, sent) => addGoal(ctx, owner, sent),
  refusals,
});

export const goalWithdrawalForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const owner = ownerOf(visit);
    return {
      owner,
      goal: found((await listGoals(visit.ctx, owner.id)).find((one) => one.id === visit.params['id'])),
    };
  },
  page: ({ lang }, { owner, goal }) => ({
    title: w.withdrawGoal[lang],
    lead: goal.title[lang],
    crumbs: [toolCrumb(owner, lang)],
  }),
  act: ({ ctx }, { goal }, { key }) => withdrawGoal(ctx, goal, key),
  refusals,
});
