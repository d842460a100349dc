// The event form asks for the schedule as days and hours, and has a field for the place of each venue.
import { faultOf } from '#kit/fields/faults.ts';
import {
  applyChanges,
  type Changes,
  declareFields,
  type FaultAt,
  type ValuesOf,
} from '#kit/fields/record.ts';
import { type EventValues, eventFields } from '../core/fields.rules.ts';
import { daysAndHours, type Schedule, scheduleOf } from '../core/schedule.rules.ts';

const scheduleFaults = {
  HOUR_INVALID: faultOf('HOUR_INVALID'),
  END_BEFORE_START: {
    code: 'END_BEFORE_START',
    message: {
      fr: 'La fin doit être après le début. Si l’événement finit un autre jour, saisissez sa date de fin.',
      en: 'The end must be after the start. If the event ends on another day, enter its end date.',
    },
  },
  START_HOUR_MISSING: {
    code: 'REQUIRED',
    message: {
      fr: 'Saisissez l’heure de début, ou effacez l’heure de fin pour un événement sur la journée.',
      en: 'Enter the start time, or clear the end time for an all-day event.',
    },
  },
} as const;

const scheduleFields = declareFields({
  day: { type: 'day', label: { fr: 'Date', en: 'Date' }, required: true },
  hour: {
    type: 'hour',
    label: { fr: 'Heure de début', en: 'Start time' },
    hint: { fr: 'Laissez vide pour un événement sur la journée.', en: 'Leave blank for an all-day event.' },
  },
  endHour: { type: 'hour', label: { fr: 'Heure de fin', en: 'End time' } },
  endDay: {
    type: 'day',
    label: { fr: 'Date de fin', en: 'End date' },
    hint: { fr: 'Si l’événement dure plusieurs jours.', en: 'If the event lasts several days.' },
  },
});

const placeOptions = { type: 'text', blank: '', max: eventFields.place.max } as const;

const placeFields = declareFields({
  own: {
    ...placeOptions,
    label: { fr: 'Nom et adresse de vos locaux', en: 'Name and address of your building' },
    question: { when: { name: 'venue', is: ['own'] }, optional: false },
  },
  elsewhere: {
    ...placeOptions,
    label: eventFields.place.label,
    question: { when: { name: 'venue', is: ['elsewhere'] }, optional: false },
  },
  online: {
    ...placeOptions,
    label: { fr: 'Lien de connexion', en: 'Joining link' },
    hint: {
      fr: 'Réservé aux inscrits. Si l’événement n’a ni inscriptions en ligne ni inscrits, le lien est public.',
      en: 'Shown only to registered attendees. If online registration is off and nobody is registered, the link is public.',
    },
    question: { when: { name: 'venue', is: ['online'] }, kind: 'url' },
  },
});

const { title, startsAt, endsAt, allDay, timeZone, venue, place, ...others } = eventFields;

export const eventFormFields = { title, ...scheduleFields, timeZone, venue, ...placeFields, ...others };
export type EventFormValues = ValuesOf<typeof eventFormFields>;

export function formValuesOf(event: EventValues): EventFormValues {
  return { ...event, ...daysAndHours(event), own: '', elsewhere: '', online: '', [event.venue]: event.place };
}

/** The form's changes as an event's. The places of the other venues are sent too, and ignored. */
export function eventChanges(
  before: EventValues | null,
  sent: Changes<EventFormValues>,
): Changes<EventValues> {
  const chosen = sent.values.venue ?? before?.venue;
  const schedule = readSchedule(before, sent);
  const faults = sent.faults
    .filter(({ field }) => !(field in scheduleFields) && (field === chosen || !(field in placeFields)))
    .map((fault) => (fault.field === chosen ? { ...fault, field: 'place' } : fault));
  return {
    values: { ...sent.values, ...schedule.values, place: chosen && sent.values[chosen] },
    faults: [...faults, ...schedule.faults],
    unread: { ...sent.unread, place: (chosen && sent.unread?.[chosen]) ?? '' },
  };
}

function readSchedule(before: EventValues | null, sent: Changes<EventFormValues>): Changes<Schedule> {
  const faults = sent.faults.filter(({ field }) => field in scheduleFields);
  const typed = applyChanges(scheduleFields, before && daysAndHours(before), { values: sent.values, faults });
  const { timeZone: zone = before?.timeZone } = sent.values;
  const read = typed.ok ? scheduleOf(typed.value, zone) : typed;
  if (read.ok) return { values: read.value, faults: [] };
  const placed = read.refusals.map(
    (one): FaultAt => ('message' in one ? one : { ...scheduleFaults[one.code], field: one.field ?? 'day' }),
  );
  return { values: {}, faults: placed };
}
