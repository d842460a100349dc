import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { timeZoneName } from '#kit/dates/instant.ts';
import { timeZoneChoices } from '#kit/dates/time-zones.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { newPhotoField, photoLimits } from '#kit/fields/image-fields.ts';
import type { Changes } from '#kit/fields/record.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storePhoto } from '#kit/files/stored-image.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { publishButtons } from '#kit/forms/publish-buttons.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownEvent, requireTeam } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { readEvents } from '../core/queries.ts';
import { eventsPath, isOver, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { countGuests, tellGuestsField, withGuests } from '../invitations/guests.component.ts';
import { pictureSize } from '../pictures/actions.ts';
import { ifMoved, toRegistrants } from '../registrations/mailed.component.ts';
import { type NewEventOptions, saveEvent, takeStep } from './actions.ts';
import { type EventFormValues, eventChanges, eventFormFields, formValuesOf } from './form.rules.ts';
import { editRefusals, editWords } from './messages.ts';
import { concernsGuests, mayTake, type Step } from './rules.ts';

/** A reminder that is proposed stays in view, since it sends mail. */
function rareFields(sendsReminder: boolean): string[] {
  return [
    'endHour',
    'endDay',
    'timeZone',
    'price',
    'capacity',
    'registrationUrl',
    'membersOnly',
    ...(sendsReminder ? [] : ['sendsReminder']),
  ];
}

function eventField(
  { lang, site }: Visit,
  shown: TerritoryEvent | undefined,
): FormField<Changes<EventFormValues>> {
  const zone = shown?.timeZone;
  const isTranslated = lang === 'en' || Boolean(shown?.titleEn ?? shown?.descriptionEn);
  const choices = timeZoneChoices(lang);
  if (zone && !choices.some((one) => one.value === zone)) choices.push({ value: zone, label: zone });
  return ask
    .record(eventFormFields, {
      hour: {
        hint: `${editWords.hourZone[lang](timeZoneName(lang, zone))} ${eventFormFields.hour.hint?.[lang] ?? ''}`,
      },
      timeZone: { choices },
      sendsReminder: site.mail === 'none' ? { hint: eventWords.noReminder[lang] } : {},
    })
    .folding(formWords.englishVersion, isTranslated ? [] : ['titleEn', 'descriptionEn']);
}

interface TypedEvent {
  readonly event: Changes<EventFormValues>;
  readonly tellGuests?: boolean;
}

/** Saves the form, and puts each refusal beside the field that the form has for it. */
async function saveTyped(
  { ctx, site }: Visit,
  before: TerritoryEvent | null,
  { values, once }: Submitted<TypedEvent>,
  options?: NewEventOptions,
): ReturnType<typeof saveEvent> {
  const changes = values.event;
  const editor = { ctx, site, tellsGuests: values.tellGuests };
  const done = await saveEvent(editor, before?.id ?? null, eventChanges(before, changes), once, options);
  if (done.ok) return done;
  // A start is missing only when its day or hour has a fault of its own.
  const shown = done.refusals.filter((one) => typeof one === 'string' || one.field !== 'startsAt');
  const field = changes.values.venue ?? before?.venue ?? 'venue';
  return refuse(
    ...shown.map((one) => (typeof one !== 'string' && one.field === 'place' ? { ...one, field } : one)),
  );
}

function savedPath(id: string): string {
  return `${registrationsPath({ id })}?fait=enregistrement`;
}

/** /territoire/evenements/nouveau, which copies the event in `?depuis=` */
export const newEventForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    requireTeam(visit);
    const all = await readEvents(visit.ctx);
    const modelId = await hiddenField(visit, 'model', 'depuis');
    return {
      model: all.find((one) => one.id === modelId),
      building: all.findLast((one) => one.venue === 'own')?.place,
      sendsReminder: all.at(-1)?.sendsReminder ?? false,
    };
  },
  // Makes an upload load again once its hidden `model` is read.
  revise: () => null,
  // A copy shows all that it takes over.
  fields: (visit, { model, sendsReminder }) => ({
    event: eventField(visit, model).folding(editWords.moreOptions, model ? [] : rareFields(sendsReminder)),
    photo: newPhotoField(),
    publish: ask.hidden(),
  }),
  page: ({ lang }, { model, building, sendsReminder }) => ({
    title: editWords.add[lang],
    path: `${eventsPath}/nouveau${model ? `?depuis=${model.id}` : ''}`,
    crumbs: [{ path: eventsPath, label: eventWords.events[lang] }],
    ...(model && { hidden: { model: model.id } }),
    values: {
      event: model
        ? {
            ...formValuesOf(model),
            own: model.venue === 'own' ? model.place : building,
            day: '',
            endDay: null,
          }
        : { venue: 'own' as const, own: building, takesRegistrations: true, sendsReminder },
    },
    button: publishButtons(lang),
  }),
  act: async (visit, { model }, sent) => {
    const { photo, publish } = sent.values;
    const picture = photo ? await storePhoto(visit.ctx.files, photo, pictureSize) : ok(null);
    if (!picture.ok) return picture;
    return saveTyped(visit, null, sent, { model, picture: picture.value, publishes: publish !== '' });
  },
  refusals: { ...editRefusals, ...imageRefusals, ...photoRefusals },
  files: photoLimits,
  takesPlainPost: true,
  next: savedPath,
});

/** /territoire/evenements/:id/modifier */
export const editEventForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    requireTeam(visit);
    const event = await ownEvent(visit);
    return { event, guests: await countGuests(visit, event.state === 'published' ? event : null) };
  },
  fields: (visit, { event, guests }) => ({
    event: eventField(visit, event),
    tellGuests: tellGuestsField(guests, visit.lang, 'replaced'),
  }),
  page: (visit, { event }) => {
    const { lang, site } = visit;
    const [w, e] = [inLang(editWords, lang), inLang(eventWords, lang)];
    const told = site.mail === 'none' ? undefined : w.willBeTold;
    return {
      title: w.editTitle,
      lead: event.state === 'draft' ? w.savedAsDraft : told,
      before: event.state !== 'draft' && MissingMail({ visit }),
      crumbs: [{ path: registrationsPath(event), label: event.title }],
      saved: { event: formValuesOf(event) },
      values: { tellGuests: true },
      button: e.save,
    };
  },
  mails: async (visit, { event, guests }) =>
    event.state === 'published' ? withGuests(await toRegistrants(visit, event, ifMoved), guests) : null,
  act: (visit, { event }, sent) => saveTyped(visit, event, sent),
  refusals: editRefusals,
  next: savedPath,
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
        lead: isSilent(visit, event) ? undefined : w.leads[step],
        before:
          step === 'delete'
            ? visit.site.LinksTo?.({ visit, ids: [event.id] })
            : isSilent(visit, event) && MissingMail({ visit }),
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
