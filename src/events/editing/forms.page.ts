import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { timeZoneName } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { ownEvent, requireTeam } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { readEvents } from '../core/queries.ts';
import { eventsPath, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { ifMoved, toRegistrants } from '../registrations/mailed.component.ts';
import { saveEvent, takeStep } from './actions.ts';
import { eventChanges, eventFormFields, formValuesOf } from './form.rules.ts';
import { editRefusals, editWords } from './messages.ts';
import { mayTake, type Step } from './rules.ts';

/** /territoire/evenements/nouveau, which copies the event in `?depuis=`, and /territoire/evenements/:id/modifier */
export const eventForm: ActScreens = fieldScreens({
  fields: ({ lang }) =>
    ask.record(eventFormFields, {
      hour: { label: `${eventFormFields.hour.label[lang]} (${timeZoneName(lang)})` },
    }),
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
      saved: event && formValuesOf(event),
      values: model
        ? {
            ...formValuesOf(model),
            own: model.venue === 'own' ? model.place : building,
            day: '',
            endDay: null,
          }
        : { venue: 'own' as const, own: building, takesRegistrations: true },
      button: e.save,
    };
  },
  mails: (visit, { event }) => (event?.state === 'published' ? toRegistrants(visit, event, ifMoved) : null),
  act: async (visit, { event }, { values: changes, once }) => {
    const done = await saveEvent(visit, event?.id ?? null, eventChanges(event, changes), once);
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
    load: ownEvent,
    fields: (visit, event) => ({
      note: ask
        .long(editWords.note, { max: 2000 })
        .or('')
        .askedIf(step === 'cancel' && !isSilent(visit, event)),
    }),
    page: (visit, event) => {
      const { lang } = visit;
      const w = inLang(editWords, lang);
      return {
        kicker: event.title,
        title: w.steps[step],
        lead: isSilent(visit, event) ? eventWords.noMail[lang] : w.leads[step],
        crumbs: [{ path: registrationsPath(event), label: event.title }],
        closed: mayTake(step, event) ? null : editRefusals.STATE_CHANGED[lang],
        button: { label: w.steps[step], kind: step === 'publish' ? undefined : 'danger' },
      };
    },
    mails: (visit, event) => (step === 'delete' ? null : toRegistrants(visit, event)),
    act: (visit, event, { values: { note }, once }) => takeStep(visit, event.id, { step, note, once }),
    refusals: editRefusals,
    next: (_, __, event) =>
      `${step === 'delete' ? eventsPath : registrationsPath(event)}?fait=enregistrement`,
  });
}
