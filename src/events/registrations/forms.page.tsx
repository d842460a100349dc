import { inLang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { registrationsPath } from '../core/rules.ts';
import { answersField, openAnswering } from '../questions/answering.component.ts';
import { changeRegistrations, saveRegistration } from './actions.ts';
import { registrationFields } from './fields.rules.ts';
import { personName, registrationList } from './list.page.tsx';
import { toRegistrant, toWaitingList } from './mailed.component.ts';
import { registrationRefusals, registrationWords } from './messages.ts';
import { readRegistrations } from './queries.ts';
import {
  enteredValues,
  isActive,
  type Registration,
  type RegistrationValues,
  withAttendance,
} from './rules.ts';

/** …/inscrits/nouvelle and …/inscrits/:registration */
export const registrationForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    const [event, id] = [await ownEvent(visit), visit.params['registration']];
    const held = id === undefined ? null : await readRegistrations(visit.ctx, event.id);
    const row = held && found(held.find((one) => one.id === id && one.state !== 'removed'));
    return { event, row, answering: await openAnswering(visit, event.id, { id, isTeam: true }) };
  },
  revise: ({ answering }) => answering.filling.revision,
  fields: ({ lang, site }, { answering }) => ({
    person: ask.record(registrationFields, {
      state: site.mail === 'none' ? {} : { hint: registrationWords.stateHint[lang] },
    }),
    answered: answersField(answering),
  }),
  page: (visit, { event, row, answering }) => {
    const { lang } = visit;
    const w = inLang(registrationWords, lang);
    return {
      title: row ? w.edit : w.add,
      before: <MissingMail visit={visit} />,
      crumbs: [{ path: registrationsPath(event), label: event.title }],
      values: { person: { state: 'registered' as const } },
      saved: row && { person: enteredValues(row), answered: answering.stored },
      button: eventWords.save[lang],
    };
  },
  mails: (visit, loaded) => toRegistrant(visit, loaded),
  act: (visit, { event, row }, { values, once }) => {
    const id = row?.id ?? newId(visit.ctx.now());
    return saveRegistration(
      visit,
      { eventId: event.id, id, lang: row?.lang ?? visit.lang, answered: values.answered },
      values.person,
      once,
    );
  },
  refusals: registrationRefusals,
  faultFields: { ALREADY_REGISTERED: 'email' },
  next: (_, __, { event }) => `${registrationsPath(event)}?fait=enregistrement`,
});

const changes = {
  markPresent: (rows) =>
    rows.filter((row) => isActive(row) && !row.attended).map((row) => withAttendance(row, true)),
  remove: (rows) => rows.map((row) => ({ ...row, state: 'removed' })),
} satisfies Record<string, (rows: readonly Registration[]) => RegistrationValues[]>;

/** …/inscrits/selection/… */
export function bulkForm(action: keyof typeof changes): ActScreens {
  return fieldScreens({
    load: async (request: Visit) => {
      const event = await ownEvent(request);
      const visit = await withSelection(request);
      const selected = await selectedRows(visit, await registrationList(visit, event));
      const rows = selected.filter((row) => action === 'remove' || isActive(row));
      return { event, rows, list: visit.url.search, seen: sha256(rows.map((row) => row.id).join()) };
    },
    fields: { seen: ask.hidden() },
    page: ({ lang }, { event, rows, list, seen }) => {
      const w = inLang(registrationWords, lang);
      return {
        title: w[action],
        lead: w.leads[action],
        crumbs: [{ path: registrationsPath(event), label: event.title }],
        before: <p>{rows.map((row) => personName(row, lang)).join(', ')}</p>,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        button: { label: w[action], kind: action === 'remove' ? 'danger' : undefined },
      };
    },
    mails: (visit, { event, rows }) => toWaitingList(visit, event, rows.length),
    act: async (visit, { event, rows, seen }, { values, once }) => {
      if (rows.length === 0) return refuse('ALREADY_DONE' as const);
      if (values.seen !== seen) return refuse('SELECTION_CHANGED' as const);
      const ids = new Set(rows.map((row) => row.id));
      return changeRegistrations(
        visit,
        event.id,
        (held) => changes[action](held.filter((row) => ids.has(row.id))),
        once,
      );
    },
    refusals: registrationRefusals,
    next: (changeId, _, { event }) => `${registrationsPath(event)}?modification=${changeId}`,
  });
}
