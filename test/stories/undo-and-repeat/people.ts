// Files of people and of refusals, among people who also subscribe and refuse by themselves.
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { personsPath, refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { peopleImportWords } from '#register/directory/persons/people-import.messages.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { exported } from '../../harness/list-steps.ts';
import { storedRow, storedRows } from '../../harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../../harness/subscriber-steps.ts';
import type { SeenPage } from '../../harness/visitor.ts';
import type { Pick, Subject } from './subject.ts';
import { type Team, teamOn } from './team.ts';

const names = ['Ada', 'Bob', 'Cleo', 'Dan'];
const addressOf = (name: string): string => `${name.toLowerCase()}@courrier.example`;

/** Every file has Ada, so that any two overlap. `own` is only in this one. */
async function importPeople({ team }: Team, pick: Pick, own: string): Promise<SeenPage | null> {
  const rows = ['Ada', pick('Bob', 'Cleo', 'Dan'), own].map((name) => [
    addressOf(name),
    pick(`${name} Fictif`, `${name} Fictif`, ''),
    name === own || (name === 'Ada' && own !== 'Gil') ? 'subscribed' : pick('subscribed', 'unsubscribed', ''),
    pick('', 'Mentor', 'Jury'),
  ]);
  const file = ['Email;Nom;Statut;Tags', ...rows.map((row) => row.join(';'))].join('\n');
  return applyPreview(
    team,
    await uploadPeople(team, personPaths.import, file, {
      agreed: pick('site', 'event'),
      laterRefusals: 'yes',
    }),
  );
}

async function importRefusals({ team }: Team, pick: Pick): Promise<void> {
  const file = `Email;Statut\n${addressOf('Dan')};${pick('unsubscribed', 'cleaned')}\n`;
  const preview = await uploadPeople(team, refusalsImportPath, file, { laterRefusals: 'yes' });
  if (preview.has('button', refusalWords.record)) await team.send(preview.form(refusalWords.record));
}

export const people: Subject<Team> = {
  async start(world) {
    await join(world, { email: addressOf('Dan'), lastName: 'Dan Fictif' });
    return teamOn;
  },
  actions: {
    'import a file of people': {
      writers: ['subscribers.import_undone'],
      async play(life, pick) {
        const done = await importPeople(life, pick, 'Eve');
        const form = done?.form(peopleImportWords.confirmUndo);
        const lifts = done?.root.querySelector('[name=liftsRefusals]') ? { liftsRefusals: true } : {};
        return async () => form && (await life.team.send(form, lifts)).withStatus(200);
      },
    },
  },
  imports: {
    'import a file of people': {
      writers: ['/territoire/personnes/import', 'subscribers.imported'],
      play: (life, pick) => importPeople(life, pick, 'Eve'),
    },
    'import a file of refusals': {
      writers: ['/territoire/personnes/refus/apercu import'],
      play: importRefusals,
    },
  },
  others: {
    'import another file': (life, pick) => importPeople(life, pick, 'Flo'),
    'import a third file': (life, pick) => importPeople(life, pick, 'Gil'),
    'somebody subscribes': ({ world }, pick) => {
      const name = pick(...names);
      return join(world, { email: addressOf(name), lastName: `${name} Fictif` });
    },
  },
  corrections: {
    'import another file': (life, pick) => importPeople(life, pick, 'Flo'),
    'correct a name': async ({ team, world }) => {
      const { id } = await storedRow(world, 'register.subscriber', { email: addressOf('Dan') });
      return saveForm(team, `${personsPath}/${id}/modifier`, { name: 'Daniel Fictif' });
    },
  },
  async read({ team, world }) {
    const listed = await exported(team, await team.get(`/en${personsPath}`), 'csv');
    const refusals = await storedRows(world, 'people.mail_refusal');
    return [
      ...listed.map((row) => ({ ...row, Tags: row['Tags'].split(' ; ').sort() })),
      ...refusals.map((row) => [row['address_hash'], row['status']]),
    ];
  },
};
