// Every way for a team to replace a contact's name and address, or to bring a person into its lists.
import assert from 'node:assert/strict';
import { saveForm } from '../../harness/actor-steps.ts';
import type { apiAs } from '../../harness/api-client.ts';
import { previewList } from '../../harness/community-steps.ts';
import { confirmImport, judgeList } from '../../harness/import-steps.ts';
import { editContact, mergeAsProposed } from '../../harness/person-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import { rowsOf, save, undo } from '../../harness/table-steps.ts';
import type { Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';

export interface Person {
  readonly name: string;
  readonly email: string;
}

export interface Office {
  readonly world: World;
  readonly team: Visitor;
  readonly api: Awaited<ReturnType<typeof apiAs>>;
  readonly company: { readonly id: string; readonly slug: string; readonly name: string };
  readonly eventId: string;
}

type Cells = Record<string, string>;

async function paste({ team, company }: Office, cells: Cells): ReturnType<typeof save> {
  const row = (await rowsOf(team)).find((one) => one.id === company.id) ?? assert.fail('no row');
  const answer = await save(team, [{ ...row, cells: {} }, cells]);
  assert.deepEqual(answer.rows[0]?.faults, {});
  return answer;
}

async function type(office: Office, ...steps: Cells[]): Promise<void> {
  for (const cells of steps) await paste(office, cells);
}

async function patch({ world, api }: Office, { email }: Person, ...steps: object[]): Promise<void> {
  const { id } = await storedRow(world, 'register.contact', { email, deleted_at: null });
  for (const changes of steps) await api.done('PATCH', `/contacts/${id}`, changes);
}

async function importContact({ team, company }: Office, { name, email }: Person): Promise<void> {
  const page = await judgeList(
    team,
    `Nom;Nom du contact;E-mail du contact\n${company.name};${name};${email}\n`,
  );
  if (page.root.querySelector('form[action$="/application"] button')) await confirmImport(team, page);
}

async function importList(team: Visitor, path: string, text: string, answers = {}): Promise<void> {
  const page = await previewList(team, path, text, answers);
  const button = page.root.querySelectorAll('main form button').find((one) => /\d/.test(one.text));
  if (button) await team.send(page.form(button.text.trim()));
}

export const changes: Record<string, (office: Office, from: Person, to: Person) => Promise<unknown>> = {
  form: ({ world, team }, from, { name, email }) => editContact(world, team, from.email, { name, email }),
  'name cell, then address cell': (office, _, to) =>
    type(office, { contact: to.name }, { contact_email: to.email }),
  'address cell, then name cell': (office, _, to) =>
    type(office, { contact_email: to.email }, { contact: to.name }),
  'address cell cleared first': (office, _, to) =>
    type(office, { contact_email: '' }, { contact: to.name }, { contact_email: to.email }),
  'both cells cleared first': (office, _, to) =>
    type(office, { contact_email: '' }, { contact: '' }, { contact_email: to.email }, { contact: to.name }),
  paste: (office, _, to) => paste(office, { contact: to.name, contact_email: to.email }),
  'paste, undone and done again': async (office, _, to) => {
    const cells = { contact: to.name, contact_email: to.email };
    await undo(office.team, await paste(office, cells));
    await paste(office, cells);
  },
  'one PATCH': (office, from, { name, email }) => patch(office, from, { name, email }),
  'two PATCHes': (office, from, { name, email }) => patch(office, from, { email }, { name }),
  'cells, then an import for the address': async (office, _, to) => {
    await type(office, { contact: to.name }, { contact_email: '' });
    await importContact(office, to);
  },
  'a merge between the two cells': async (office, _, to) => {
    const { api, team, company } = office;
    await type(office, { contact: to.name });
    const twin = await api.done('POST', '/actors', {
      name: `Atelier ${to.email.split('@')[0]}`,
      kind: 'startup',
    });
    await mergeAsProposed(team, [company.slug, twin.slug], company.name);
    await type(office, { contact_email: to.email });
  },
};

type Addition = (office: Office, person: Person) => Promise<unknown>;

export const imports: Record<string, Addition> = {
  'import of organisations': importContact,
  'import of members': ({ team }, { name, email }) =>
    importList(
      team,
      '/territoire/adherents/import',
      `Nom;Email;Année;Cotisation;Payée\n${name};${email};2026;50;oui\n`,
    ),
  'import of people': ({ team }, { name, email }) =>
    importList(team, '/territoire/personnes/import', `Nom;Email\n${name};${email}\n`, { agreed: 'site' }),
  'import of attendees': ({ team, eventId }, { name, email }) =>
    importList(team, `/territoire/evenements/${eventId}/import`, `Nom;Email\n${name};${email}\n`),
};

export const entries: Record<string, Addition> = {
  form: ({ team, company }, person) =>
    saveForm(team, `/acteurs/${company.slug}/contacts/nouveau`, { ...person }),
  paste: ({ team }, { name, email }) =>
    save(team, [
      null,
      { kind: 'startup', name: `Studio ${name.split(' ')[1]}`, contact: name, contact_email: email },
    ]),
  'form, subscriber': ({ team }, { name, email }) =>
    saveForm(
      team,
      '/territoire/personnes/nouvelle',
      { lastName: name, email, consentText: 'Forum' },
      'Ajouter une personne',
    ),
  'API, contact': ({ api, company }, person) =>
    api.done('POST', '/contacts', { actorId: company.id, ...person }),
  'API, member': ({ api }, person) => api.done('POST', '/memberships', { year: 2026, ...person }),
  'API, registrant': ({ api, eventId }, person) => api.done('POST', '/registrations', { eventId, ...person }),
};
