import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { timeZoneName } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { ownEvent, requireTeam } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { readEvents } from '../core/queries.ts';
import { eventsPath, isOver, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { countGuests, tellGuestsField, withGuests } from '../invitations/guests.component.ts';
import { ifMoved, toRegistrants } from '../registrations/mailed.component.ts';
import { saveEvent, takeStep } from './actions.ts';
import { eventChanges, eventFormFields, formValuesOf, withoutUntickedOptions } from './form.rules.ts';
import { editRefusals, editWords } from './messages.ts';
import { concernsGuests, mayTake, type Step } from './rules.ts';

/** /territoire/evenements/nouveau, which copies the event in `?depuis=`, and /territoire/evenements/:id/modifier */
export const eventForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    requireTeam(visit);
    const all = await readEvents(visit.ctx);
    const event = 'id' in visit.params ? await ownEvent(visit) : null;
    const modelId = await hiddenField(visit, 'model', 'depuis');
    return {
      event,
      guests: await countGuests(visit, event?.state === 'published' ? event : null),
      model: all.find((one) => one.id === modelId),
      building: all.findLast((one) => one.venue === 'own')?.place,
      sendsReminder: all.at(-1)?.sendsReminder ?? false,
    };
  },
  fields: ({ lang, site }, { guests }) => ({
    event: ask.record(eventFormFields, {
      hour: { label: `${eventFormFields.hour.label[lang]} (${timeZoneName(lang)})` },
      sendsReminder: site.mail === 'none' ? { hint: eventWords.noMail[lang] } : {},
    }),
    tellGuests: tellGuestsField(guests, lang, 'replaced'),
    optionsAsked: ask.hidden(),
  }),
  page: ({ lang, site }, { event, model, building, sendsReminder }) => {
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
      hidden: { optionsAsked: 'yes', ...(model && { model: model.id }) },
      saved: event && { event: formValuesOf(event) },
      values: {
        event: model
          ? {
              ...formValuesOf(model),
              own: model.venue === 'own' ? model.place : building,
              day: '',
              endDay: null,
            }
          : { venue: 'own' as const, own: building, takesRegistrations: true, sendsReminder },
        tellGuests: true,
      },
      button: e.save,
    };
  },
  mails: async (visit, { event, guests }) =>
    event?.state === 'published' ? withGuests(await toRegistrants(visit, event, ifMoved), guests) : null,
  act: async ({ ctx, site }, { event, model }, { values, once }) => {
    const changes = values.optionsAsked ? values.event : withoutUntickedOptions(values.event);
    const editor = { ctx, site, tellsGuests: values.tellGuests };
    const done = await saveEvent(editor, event?.id ?? null, eventChanges(event, changes), once, model);
    if (done.ok) return done;
    // A start is missing only when its day or hour has a fault of its own.
    const shown = done.refusals.filter((one) => typeof one === 'string' || one.field !== 'startsAt');
    const field = changes.values.venue ?? event?.venue ?? 'venue';
    return refuse(
      ...shown.map((one) => (typeof one !== 'string' && one.field === 'place' ? { ...one, field } : one)),
    );
  },
  refusals: editRefusals,
  next: (id) => `${registrationsPath({ id })}?fait=enregistrement`,
});

export function stepForm(step: Step): ActScreens {
  const isSilent = ({ site }: Visit, { state }: TerritoryEvent): boolean =>
    site.mail === 'none' && state !== 'draft' && step !== 'delete';
  return fieldScreens({
    load: async (visit: Visit) => {
      const event = await ownEvent(visit);
      const tells = concernsGuests(step, event) && !isOver(event, visit.ctx.now());
      return { ...event, guests: await countGuests(visit, tells ? event : null) };
    },
    fields: (visit, event) => ({
      note: ask
        .long(editWords.note, { max: 2000, ...(event.guests.mailed > 0 && { hint: editWords.noteToGuests }) })
        .or('')
        .askedIf(step === 'cancel' && !isSilent(visit, event)),
      tellGuests: tellGuestsField(event.guests, visit.lang, step === 'publish' ? null : 'dropped'),
    }),
    page: (visit, event) => {
      const { lang } = visit;
      const w = inLang(editWords, lang);
      return {
        kicker: event.title,
        title: w.steps[step],
        lead: isSilent(visit, event) ? eventWords.noMail[lang] : w.leads[step],
        crumbs: [{ path: registrationsPath(event), label: event.title }],
        values: { tellGuests: true },
        closed: mayTake(step, event) ? null : editRefusals.STATE_CHANGED[lang],
        button: { label: w.steps[step], kind: step === 'publish' ? undefined : 'danger' },
      };
    },
    mails: async (visit, event) =>
      step === 'delete' && event.guests.mailed === 0
        ? null
        : withGuests(await toRegistrants(visit, event), event.guests),
    act: ({ ctx, site }, event, { values: { note, tellGuests }, once }) =>
      takeStep({ ctx, site, tellsGuests: tellGuests }, event.id, { step, note, once }),
    refusals: editRefusals,
    next: (_, __, event) =>
      `${step === 'delete' ? eventsPath : registrationsPath(event)}?fait=enregistrement`,
  });
}
