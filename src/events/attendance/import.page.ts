import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { MailNote } from '#kit/forms/mail-note.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { notifies, notifyQuestion } from '#kit/forms/notify-question.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { readErasedPeople } from '#people/public.ts';
import { actorFinder, askWhichName } from '#register/public.ts';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { eventsPath, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { importRegistrations, storeImported } from '../registrations/actions.ts';
import { toWaitingList } from '../registrations/mailed.component.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { storeRepeats } from '../registrations/repeats.actions.ts';
import type { Sender } from '../registrations/seats.actions.ts';
import { newPrefix, planImport } from './import.rules.ts';
import { attendeesTarget } from './import-target.rules.ts';
import { importedRefusals, importedSubscribers } from './mail-refusals.actions.ts';
import { attendanceWords } from './messages.ts';
import { type Attendee, withSubscriptions } from './subscriptions.page.ts';

interface Place {
  readonly event: TerritoryEvent;
  /** For the mail to those who get a seat that the import frees. */
  readonly site: Sender['site'];
}

export const attendeesImport: UnstoredImportSpec<Place, Attendee, never> = {
  names: { file: 'files', post: 'apercu' },
  refusals: registrationRefusals,
  mailRefusals: importedRefusals,
  words: { apply: attendanceWords.importCount },
  load: async (visit) => ({ event: await ownEvent(visit), site: visit.site }),
  path: ({ event }) => `${eventsPath}/${event.id}/import`,
  page: ({ lang }, { event }) => {
    const w = inLang(attendanceWords, lang);
    const { registered, attended } = inLang(eventWords, lang);
    const choices = choicesOf({ registered, attended });
    return {
      title: registrationWords.import[lang],
      crumbs: [{ path: registrationsPath(event), label: event.title }],
      questions: [
        { kind: 'choice', name: 'as', label: w.importAs, hint: w.importHint, prompt: false, choices },
        notifyQuestion(attendanceWords.notify, lang),
      ],
    };
  },
  owner: ({ ctx }) => found(ctx.territory).id,
  target: () => attendeesTarget,
  plan: async ({ ctx }, { place }, file) => {
    const find = await actorFinder(ctx);
    const plan = planImport(
      await readRegistrations(ctx, place.event.id),
      file,
      await readErasedPeople(ctx),
      (name) => askWhichName(file.ask, name, find({ name, withDoubts: true })),
    );
    return withSubscriptions(ctx, plan, file, place.event.title);
  },
  preview: (visit, rows, { event }) => {
    const freed = rows.filter((row) => row.state === 'cancelled').length;
    const mails = toWaitingList(visit, event, freed);
    return MailNote({ visit, mails: mails && { ...mails, when: mailConditions.notified } });
  },
  write: ({ ctx }, write, { event }) => importRegistrations(ctx, event.id, write),
  apply: async (tx, { ctx }, { id, sent, place: { event, site } }, items, repeated) => {
    await importedSubscribers.store(
      tx,
      ctx,
      id,
      items.flatMap((row) => row.subscriber ?? []),
    );
    const rows = items.map(({ subscriber: _stored, ...row }) =>
      row.id.startsWith(newPrefix) ? { ...row, id: newId(ctx.now()) } : row,
    );
    await storeRepeats(tx, id, repeated);
    await storeImported(
      { ctx, site, isSilent: !notifies(sent) },
      tx,
      { eventId: event.id, changeId: id },
      rows,
    );
    return ok({ added: [], events: [] });
  },
  next: ({ id, place }) => `${registrationsPath(place.event)}?modification=${id}`,
};
