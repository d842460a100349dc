import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { sideNames, visitWords as w } from './messages.ts';
import { attendeeLines, attendeesOf, linesOf, type PlanDraft } from './planning.rules.ts';
import type { WholeVisit } from './queries.ts';

const people = { lines: 2, max: 2000 } as const;

function withOneLineAtLeast(field: FormField<string>, code: string): FormField<string> {
  return field.codes({ REQUIRED: code }).check((text) => linesOf(text).length === 0 && code);
}

/** When, where, with whom and what for: the same questions for a new visit and for one that changes. */
export function planField({ criteria: offered }: CallContent): FormField<PlanDraft> {
  return ask
    .group({
      day: ask.day(w.day).codes({ default: 'DAY_REQUIRED' }),
      hour: ask.hour(w.hour, { hint: w.hourHint }).codes({ default: 'HOUR_REQUIRED' }),
      places: withOneLineAtLeast(ask.long(w.places, { hint: w.placesHint, max: 2000 }), 'PLACES_REQUIRED'),
      criteria: ask
        .several(w.criteria, offered, ({ key, name }, lang) => ({
          value: key,
          label: `${key}. ${name[lang]}`,
        }))
        .asText()
        .check((keys) => (keys === '' ? 'CRITERIA_REQUIRED' : keys.length > 2000 && 'TOO_LONG')),
      mission: withOneLineAtLeast(
        ask.long(sideNames.mission, { ...people, hint: w.rolesHint }),
        'MISSION_REQUIRED',
      ),
      team: withOneLineAtLeast(ask.long(sideNames.team, people), 'TEAM_REQUIRED'),
      others: ask.long(sideNames.others, people).or(''),
      names: ask.long(w.names, { ...people, hint: w.namesHint }).or(''),
    })
    .map<PlanDraft>(
      ({ day, hour, names, places, criteria, ...sides }) => ({
        day,
        hour,
        names,
        plan: { places: linesOf(places), attendees: attendeesOf(sides), criteria: criteria.split(/\s+/) },
      }),
      ({ plan: { places, attendees, criteria }, ...draft }) => ({
        ...draft,
        places: places.join('\n'),
        criteria: criteria.join('\n'),
        mission: attendeeLines(attendees, 'mission'),
        team: attendeeLines(attendees, 'team'),
        others: attendeeLines(attendees, 'others'),
      }),
    );
}

export function savedPlan({ plan, names }: WholeVisit): PlanDraft {
  return { day: civilDay(plan.startsAt), hour: formatHour(plan.startsAt, 'fr'), names: names ?? '', plan };
}

export const planFaultFields = { HOUR_REQUIRED: 'hour', DAY_PAST: 'day', CRITERION_UNKNOWN: 'criteria' };
