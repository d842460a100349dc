import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { type Fault, type Form, readForm } from '#kit/http/form.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import { visitSides } from '../model/site-visit.rules.ts';
import { sideNames, visitWords } from './messages.ts';
import { attendeeLines, type PlanDraft, visitPlanForm } from './planning.rules.ts';
import type { WholeVisit } from './queries.ts';

/** When, where, with whom and what for: the same questions for a new visit and for one that changes. */
export function planQuestions(lang: Lang, call: CallContent): Question[] {
  const w = inLang(visitWords, lang);
  const criteria = call.criteria.map(({ key, name }) => ({ value: key, label: `${key}. ${name[lang]}` }));
  const people = { kind: 'long', lines: 2, maxlength: 2000 } as const;
  return [
    { kind: 'day', name: 'day', label: w.day },
    { kind: 'hour', name: 'hour', label: w.hour, hint: w.hourHint },
    { kind: 'long', name: 'places', label: w.places, hint: w.placesHint, maxlength: 2000 },
    { kind: 'ticks', name: 'criteria', label: w.criteria, choices: criteria },
    { ...people, name: 'mission', label: sideNames.mission[lang], hint: w.rolesHint },
    { ...people, name: 'team', label: sideNames.team[lang] },
    { ...people, name: 'others', label: sideNames.others[lang], optional: true },
    { ...people, name: 'names', label: w.names, hint: w.namesHint, optional: true },
  ];
}

export function planValues({ plan, names }: WholeVisit): FormValues {
  return {
    day: civilDay(plan.startsAt),
    hour: formatHour(plan.startsAt, 'fr'),
    places: plan.places,
    criteria: plan.criteria,
    names,
    ...Object.fromEntries(visitSides.map((side) => [side, attendeeLines(plan.attendees, side)])),
  };
}

/** The rule takes the ticked criteria as one text. */
export function readPlan(form: Form): Result<PlanDraft, Fault> {
  const values = { ...form.values, criteria: form.all('criteria').join(' ') };
  return readForm({ ...form, values }, visitPlanForm);
}

export const planFaultFields = { HOUR_REQUIRED: 'hour', DAY_PAST: 'day', CRITERION_UNKNOWN: 'criteria' };
