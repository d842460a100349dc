import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay, formatHour, timeZoneName } from '#kit/dates/instant.ts';
import { isWebAddress } from '#kit/formats/markdown.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { ownEvent, requireTeam } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { readEvents } from '../core/queries.ts';
import { type EventValues, eventsPath, registrationsPath, venues } from '../core/rules.ts';
import { saveEvent, takeStep } from './actions.ts';
import { editRefusals, editWords } from './messages.ts';
import { mayTake, type Step } from './rules.ts';

type Code = keyof typeof editRefusals;

/** Each venue has its own field for the place, named after it. */
function questions(lang: Lang): Question[] {
  const [w, e] = [inLang(editWords, lang), inLang(eventWords, lang)];
  const at = (venue: string): Pick<Question, 'name' | 'when'> => ({
    name: venue,
    when: { name: 'venue', is: [venue] },
  });
  return [
    { kind: 'text', name: 'title', label: w.title, maxlength: 150 },
    { kind: 'day', name: 'day', label: e.date },
    { kind: 'hour', name: 'hour', label: `${w.startHour} (${timeZoneName(lang)})` },
    { kind: 'hour', name: 'endHour', label: w.endHour, optional: true },
    { kind: 'day', name: 'endDay', label: w.endDay, hint: w.endDayHint, optional: true },
    { kind: 'radio', name: 'venue', label: e.place, choices: choicesOf(w.venues) },
    { ...at('own'), kind: 'text', label: w.ownPlace },
    { ...at('elsewhere'), kind: 'text', label: w.otherPlace },
    { ...at('online'), kind: 'url', label: e.link, hint: w.linkHint, optional: true },
    {
      kind: 'long',
      name: 'description',
      label: w.description,
      markdown: true,
      optional: true,
      maxlength: 10_000,
    },
    { kind: 'tick', name: 'registration', label: w.takesRegistrations, optional: true },
    {
      kind: 'number',
      name: 'capacity',
      label: w.capacity,
      hint: w.capacityHint,
      optional: true,
      width: 'short',
    },
  ];
}

function valuesOf(event: EventValues): FormValues {
  const { startsAt, endsAt } = event;
  return {
    title: event.title,
    day: civilDay(startsAt),
    hour: formatHour(startsAt, 'fr'),
    endHour: endsAt && formatHour(endsAt, 'fr'),
    endDay: endsAt && civilDay(endsAt) !== civilDay(startsAt) ? civilDay(endsAt) : null,
    venue: event.venue,
    [event.venue]: event.place,
    description: event.description,
    registration: event.takesRegistrations ? 'yes' : '',
    capacity: event.capacity?.toString(),
  };
}

export function readEvent(form: Form): Result<EventValues, Objection<Code | FieldRefusal>> {
  const read = new FormReader<Code>(form);
  const title = read.text('title', 150).replace(/\s+/g, ' ');
  const moment = (dayField: string, hourField: string): Date | null => {
    const at = momentOf(read.day(dayField), read.text(hourField));
    if (!at && read.sound(dayField)) read.object(hourField, 'HOUR_INVALID');
    return at;
  };
  const startsAt = moment('day', 'hour');
  const endsAt =
    read.has('endHour') || read.has('endDay')
      ? moment(read.has('endDay') ? 'endDay' : 'day', 'endHour')
      : null;
  if (startsAt && endsAt && endsAt <= startsAt) read.object('endHour', 'END_BEFORE_START');
  const venue = read.choice('venue', venues);
  const place = read.sound('venue') && (venue !== 'online' || read.has(venue)) ? read.text(venue, 1000) : '';
  if (venue === 'online' && place !== '' && !isWebAddress(place)) read.object(venue, 'LINK_INVALID');
  return read.result({
    title,
    description: read.has('description') ? read.text('description', 10_000) : '',
    startsAt: startsAt ?? new Date(0),
    endsAt,
    venue,
    place,
    takesRegistrations: read.has('registration'),
    capacity: read.has('capacity') ? read.count('capacity', 1, 100_000) : null,
  });
}

/** /territoire/evenements/nouveau, which copies the event in `?depuis=`, and /territoire/evenements/:id/modifier */
export const eventForm: ActScreens = actScreens({
  load: async (visit) => {
    requireTeam(visit);
    const all = await readEvents(visit.ctx);
    return {
      event: 'id' in visit.params ? await ownEvent(visit) : null,
      model: all.find((one) => one.id === visit.url.searchParams.get('depuis')),
      building: all.findLast((one) => one.venue === 'own')?.place,
    };
  },
  page: ({ lang, site }, { event, model, building }) => {
    const [w, e] = [inLang(editWords, lang), inLang(eventWords, lang)];
    const told = site.mail === 'none' ? e.noMail : w.willBeTold;
    return {
      title: event ? w.editTitle : w.add,
      lead: event && event.state !== 'draft' ? told : w.savedAsDraft,
      crumbs: [
        event
          ? { path: registrationsPath(event), label: event.title }
          : { path: eventsPath, label: e.events },
      ],
      questions: questions(lang),
      values: event
        ? {}
        : {
            venue: 'own',
            own: building,
            registration: 'yes',
            ...(model && valuesOf(model)),
            day: '',
            endDay: '',
          },
      saved: event ? valuesOf(event) : undefined,
      button: e.save,
    };
  },
  act: async (visit, { event }, { form, once }) => {
    const values = readEvent(form);
    return values.ok ? saveEvent(visit, event?.id ?? null, values.value, once) : values;
  },
  refusals: editRefusals,
  next: (id) => `${registrationsPath({ id })}?fait=enregistrement`,
});

export function stepForm(step: Step): ActScreens {
  return actScreens({
    load: ownEvent,
    page: ({ lang, site }, event) => {
      const w = inLang(editWords, lang);
      const isSilent = site.mail === 'none' && event.state !== 'draft' && step !== 'delete';
      return {
        kicker: event.title,
        title: w.steps[step],
        lead: isSilent ? eventWords.noMail[lang] : w.leads[step],
        crumbs: [{ path: registrationsPath(event), label: event.title }],
        closed: mayTake(step, event) ? null : editRefusals.STATE_CHANGED[lang],
        questions:
          step === 'cancel' && !isSilent
            ? [{ kind: 'long', name: 'note', label: w.note, optional: true, maxlength: 2000 }]
            : [],
        button: { label: w.steps[step], kind: step === 'publish' ? undefined : 'danger' },
      };
    },
    act: async (visit, event, { form, once }) => {
      const read = new FormReader(form);
      const note = read.result(read.has('note') ? read.text('note', 2000) : '');
      return note.ok ? takeStep(visit, event.id, { step, note: note.value, once }) : note;
    },
    refusals: editRefusals,
    next: (_, __, event) =>
      `${step === 'delete' ? eventsPath : registrationsPath(event)}?fait=enregistrement`,
  });
}
