// The forms of a company's list of people. All are sent to the address that shows them.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CompanyPerson, personName } from '#register/public.ts';
import { type Departure, removePerson } from './departure.actions.ts';
import { answerRequest, setApplicantLink } from './links.actions.ts';
import { accessChoices, peopleWords, peopleRefusals as refusals } from './messages.ts';
import { savePerson } from './person.actions.ts';
import { loadPeople, ownApplicants, type PeopleList } from './queries.ts';
import {
  isSelf,
  leavesUnread,
  manages,
  mayChangeAddress,
  mayEditDetails,
  mayShareWith,
  type PersonValues,
  passedOn,
  successorsOf,
  valuesOf,
} from './rules.ts';

/** Stands for a key in the address of the form that adds a person. */
export const newPerson = 'nouvelle';

export interface OnePerson {
  readonly list: PeopleList;
  readonly key: string;
  /** Null for a new one, or one who has just left. */
  readonly person: CompanyPerson | null;
}

/** The person whom this parameter of the address names. Ends with a 403 for an editor who may do nothing there. */
export function personAt(list: PeopleList, parameter: 'personne' | 'depart'): OnePerson {
  const key = list.visit.url.searchParams.get(parameter) ?? '';
  const person = list.people.find((one) => one.key === key) ?? null;
  const mayShare = parameter === 'personne' && person !== null && mayShareWith(list.editor, person);
  if (!mayEditDetails(list.editor, person) && !mayShare) throw new Stop('FORBIDDEN');
  return { list, key, person };
}

const newcomer: PersonValues = {
  name: null,
  jobTitle: null,
  email: null,
  phone: null,
  access: 'company_member',
  main: false,
  billing: false,
  shares: false,
};

/** What this editor may not change is not asked, and keeps its value whatever is posted. */
function personFields(_: Visit, { list: { editor }, person }: OnePerson): FormField<PersonValues> {
  const w = peopleWords;
  const held = person ? valuesOf(editor, person) : newcomer;
  const asked = <Key extends keyof PersonValues>(
    key: Key,
    isAllowed: boolean,
    field: FormField<PersonValues[Key]>,
  ): FormField<PersonValues[Key]> => (isAllowed ? field : ask.fixed(held[key]));
  const off = { autocomplete: 'off' };
  const [details, roles] = [mayEditDetails(editor, person), manages(editor)];
  const address = ask.email(w.email, { ...off, hint: person?.role ? w.emailHint : undefined });
  const phone = ask.text(w.phone, {
    ...off,
    max: 200,
    width: 'medium',
    hint: held.phone ? w.phoneHint : undefined,
  });
  return ask
    .group({
      name: asked('name', details, ask.text(w.name, { ...off, max: 200 }).ifBlank(null)),
      email: asked('email', mayChangeAddress(editor, person), address.ifBlank(null)),
      jobTitle: asked('jobTitle', details, ask.text(w.jobTitle, { ...off, max: 200 }).optional()),
      phone: asked('phone', details, phone.optional()),
      access: asked('access', roles, ask.choice(w.access, accessChoices, { kind: 'radio' })),
      main: asked('main', roles, ask.tick(w.main, { hint: w.mainHint })),
      billing: asked('billing', roles, ask.tick(w.billing, { hint: w.billingHint })),
      shares: asked('shares', mayShareWith(editor, person), ask.tick(w.shares, { hint: w.sharesHint })),
    })
    .check(({ name }) => details && name === null && { field: 'name', code: 'REQUIRED' });
}

/** The newcomer, and the other managers. */
function countTold({ people, editor }: PeopleList): number {
  return 1 + people.filter((one) => one.role === 'company_manager' && one.email !== editor?.email).length;
}

function cancelLink({ visit, path }: PeopleList): VNode {
  return <a href={visit.href(path())}>{peopleWords.cancel[visit.lang]}</a>;
}

export const personForm: DeclaredForm<OnePerson> = fieldForm({
  load: async (visit: Visit) => personAt(await loadPeople(visit), 'personne'),
  fields: personFields,
  form: ({ lang }, { list, key, person }) => ({
    path: list.path({ personne: key }),
    hidden: { act: 'save' },
    ...(person ? { saved: valuesOf(list.editor, person) } : { values: { access: newcomer.access } }),
    button: peopleWords[person ? 'save' : 'add'][lang],
    beside: cancelLink(list),
  }),
  mails: (_, { list }) => ({ to: countTold(list), when: mailConditions.accessGiven }),
  act: (_, { list, key }, sent) => savePerson(list, key === newPerson ? null : key, sent),
  refusals,
  back: (_, { list }) => list.path(),
});

function departureFields(_: Visit, { list: { editor, people }, person }: OnePerson): FormField<Departure> {
  const w = peopleWords;
  const successors = person ? successorsOf(editor, people, person) : [];
  const names = Object.fromEntries(successors.map((one) => [one.key, `${personName(one)} (${one.email})`]));
  const successor: FormField<string | null> = ask.choice(w.successor, names, {
    kind: 'radio',
    hint: w.successorHint,
  });
  const tickIf = (isAsked: boolean, field: FormField<boolean>): FormField<boolean> =>
    isAsked ? field : ask.fixed(false);
  return ask.group({
    successor: successors.length > 0 ? successor : ask.fixed<string | null>(null),
    shares: tickIf(
      person !== null && passedOn(editor, person).length > 0,
      ask.tick(w.passOn, { hint: w.sharesHint }),
    ),
    anyway: tickIf(
      person !== null && leavesUnread(editor, people, person),
      ask.tick(w.unread, { hint: w.unreadHint }),
    ),
  });
}

export const departureForm: DeclaredForm<OnePerson> = fieldForm({
  load: async (visit: Visit) => personAt(await loadPeople(visit), 'depart'),
  fields: departureFields,
  form: ({ lang }, { list, key, person }) => ({
    path: list.path({ depart: key }),
    hidden: { act: 'leave' },
    values: { shares: true },
    button: {
      label: peopleWords[isSelf(list.editor, person) ? 'leave' : 'remove'][lang],
      kind: 'danger' as const,
    },
    beside: cancelLink(list),
  }),
  mails: (_, { list }) => ({ to: countTold(list), when: mailConditions.accessGiven, atMost: true }),
  act: (_, { list, key }, sent) => removePerson(list, key, sent),
  refusals,
  back: (_, { list, person }) => (isSelf(list.editor, person) ? '/mon-espace' : list.path()),
});

interface OneRow {
  readonly list: PeopleList;
  readonly id: string;
}

async function managedRow(visit: Visit): Promise<OneRow> {
  const list = await loadPeople(visit);
  if (!list.editor?.isManager) throw new Stop('FORBIDDEN');
  return { list, id: await hiddenField(visit, 'id') };
}

const answer = { answer: ask.hidden().map((pressed) => pressed === 'yes', String) };

export const requestForm: DeclaredForm<OneRow> = fieldForm({
  load: managedRow,
  fields: answer,
  form: ({ lang }, { list, id }) => {
    const w = inLang(peopleWords, lang);
    return {
      path: list.path(),
      hidden: { act: 'request', id },
      button: [
        { label: w.accept, kind: 'secondary' as const, name: 'answer', value: 'yes' },
        { label: w.decline, kind: 'quiet' as const, name: 'answer', value: 'no' },
      ],
    };
  },
  mails: (_, { list }) => ({ to: countTold(list), when: mailConditions.accepted }),
  act: (_, { list, id }, { values, key }) => answerRequest(list, id, values.answer, key),
  refusals,
  back: (_, { list }) => list.path(),
});

/** The page gives the button, which links or unlinks. */
export const applicantForm: DeclaredForm<OneRow> = fieldForm({
  load: async (visit: Visit) => {
    const row = await managedRow(visit);
    found((await ownApplicants(found(row.list.own))).find((one) => one.id === row.id));
    return row;
  },
  fields: answer,
  form: (_, { list, id }) => ({ path: list.path(), hidden: { act: 'link', id }, button: '' }),
  act: (_, { list, id }, { values, key }) => setApplicantLink(list, id, values.answer, key),
  refusals,
  back: (_, { list }) => list.path(),
});
