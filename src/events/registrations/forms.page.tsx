import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Person } from '#kit/imports/person-columns.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { isEmail } from '#people/public.ts';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { registrationsPath } from '../core/rules.ts';
import { changeRegistrations, saveRegistration } from './actions.ts';
import { personName, registrationList } from './list.page.tsx';
import { registrationRefusals, registrationWords } from './messages.ts';
import { readRegistrations } from './queries.ts';
import { isActive, type Registration, type RegistrationValues, withAttendance } from './rules.ts';

/** Visitors give their own details, and must give an address. */
export function personQuestions(lang: Lang, by: 'visitor' | 'team'): Question[] {
  const w = inLang(registrationWords, lang);
  const own = (autocomplete: string): string => (by === 'visitor' ? autocomplete : 'off');
  return [
    { kind: 'text', name: 'name', label: w.name, autocomplete: own('name') },
    { kind: 'email', name: 'email', label: w.email, autocomplete: own('email'), optional: by === 'team' },
    {
      kind: 'text',
      name: 'organisation',
      label: w.organisation,
      autocomplete: own('organization'),
      optional: true,
    },
  ];
}

export function readPerson(read: FormReader<'EMAIL_INVALID'>): Person {
  const name = read.text('name');
  const email = read.optional('text', 'email')?.toLowerCase() ?? null;
  if (email !== null && !isEmail(email)) read.object('email', 'EMAIL_INVALID');
  return { name, email, organisation: read.optional('text', 'organisation') };
}

/** …/inscrits/nouvelle and …/inscrits/:registration */
export const registrationForm: ActScreens = actScreens({
  load: async (visit) => {
    const [event, id] = [await ownEvent(visit), visit.params['registration']];
    const held = id === undefined ? null : await readRegistrations(visit.ctx, event.id);
    return { event, row: held && found(held.find((one) => one.id === id && one.state !== 'removed')) };
  },
  page: ({ lang, site }, { event, row }) => {
    const w = inLang(registrationWords, lang);
    const hint = site.mail === 'none' ? eventWords.noMail[lang] : w.stateHint;
    return {
      title: row ? w.edit : w.add,
      crumbs: [{ path: registrationsPath(event), label: event.title }],
      questions: [
        ...personQuestions(lang, 'team'),
        { kind: 'radio', name: 'state', label: w.state, hint, choices: choicesOf(w.states) },
        {
          kind: 'tick',
          name: 'attended',
          label: w.present,
          optional: true,
          when: { name: 'state', is: ['registered'] },
        },
      ],
      values: { state: 'registered' },
      saved: row
        ? {
            name: row.name,
            email: row.email,
            organisation: row.organisation,
            state: row.state,
            attended: row.attended ? 'yes' : '',
          }
        : undefined,
      button: eventWords.save[lang],
    };
  },
  act: async (visit, { event, row }, { form, once }) => {
    const read = new FormReader<'EMAIL_INVALID'>(form);
    const person = readPerson(read);
    const state = read.choice('state', ['registered', 'waiting', 'cancelled']);
    const values = read.result({
      ...person,
      id: row?.id ?? newId(visit.ctx.now()),
      state,
      attended: state === 'registered' && read.has('attended'),
      lang: row?.lang ?? visit.lang,
    });
    return values.ok ? saveRegistration(visit, event.id, values.value, once) : values;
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
  return actScreens({
    load: async (request: Visit) => {
      const event = await ownEvent(request);
      const visit = await withSelection(request);
      const selected = await selectedRows(visit, await registrationList(visit, event));
      const rows = selected.filter((row) => action === 'remove' || isActive(row));
      return { event, rows, list: visit.url.search, seen: sha256(rows.map((row) => row.id).join()) };
    },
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
    act: async (visit, { event, rows, seen }, { form, once }) => {
      if (rows.length === 0) return refuse('ALREADY_DONE' as const);
      if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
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
