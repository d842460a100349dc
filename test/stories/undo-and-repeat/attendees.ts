// The people registered for one event.
import assert from 'node:assert/strict';
import { registrationWords } from '#events/registrations/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { publishEvent } from '../../harness/community-steps.ts';
import { exported } from '../../harness/list-steps.ts';
import { applyPreview, uploadPeople } from '../../harness/subscriber-steps.ts';
import type { SeenPage, Visitor } from '../../harness/visitor.ts';
import type { Subject } from './subject.ts';
import { type Team, teamOn } from './team.ts';

interface Life extends Team {
  readonly event: string;
}

const addressOf = (name: string): string => `${name.toLowerCase()}@courrier.example`;
const writers = ['/territoire/evenements/:id/inscrits/annulation', 'registrations.undone'];

async function importTickets({ team, event }: Life, ...names: string[]): Promise<SeenPage | null> {
  const file = ['Nom;Email', ...names.map((name) => `${name} Fictif;${addressOf(name)}`)].join('\n');
  return applyPreview(team, await uploadPeople(team, `${event}/import`, file));
}

function register({ team, event }: Life, name: string): Promise<SeenPage> {
  return saveForm(team, `${event}/inscrits/nouvelle`, { name: `${name} Fictif`, email: addressOf(name) });
}

async function removeRegistration(team: Visitor, event: string, name: string): Promise<SeenPage> {
  const page = await team.get(`${event}/inscrits/selection/retrait?selection=tout&q=${name}`);
  return team.send(page.form(registrationWords.remove));
}

export const attendees: Subject<Life> = {
  async start(world) {
    const team = await teamOn(world);
    const event = `/territoire/evenements/${await publishEvent(team.team, {})}`;
    for (const name of ['Dan', 'Zoe']) await register({ ...team, event }, name);
    return async (copy) => ({ ...(await teamOn(copy)), event });
  },
  actions: {
    'import tickets': {
      writers,
      async play(life, pick) {
        const done =
          (await importTickets(life, 'Eve', 'Ada', pick('Bob', 'Dan'))) ?? assert.fail('nothing to import');
        return () => life.team.send(done.form(registrationWords.undo));
      },
    },
    'remove a registration': {
      writers,
      async play({ team, event }) {
        const done = await removeRegistration(team, event, 'Zoe');
        return () => team.send(done.form(registrationWords.undo));
      },
    },
  },
  imports: {
    'import tickets': {
      writers: ['/territoire/evenements/:id/import'],
      play: (life, pick) => importTickets(life, 'Eve', 'Ada', pick('Bob', 'Dan')),
    },
  },
  others: {
    'import other tickets': (life, pick) => importTickets(life, 'Flo', 'Ada', pick('Bob', 'Dan')),
    'register somebody': (life, pick) => register(life, pick('Gil', 'Hal')),
    'mark somebody as present': async ({ team, event }) => {
      const page = await team.get(`${event}/inscrits/selection/presence?selection=tout&q=Dan`);
      return team.send(page.form(registrationWords.markPresent));
    },
  },
  corrections: {
    'remove an imported person': ({ team, event }) => removeRegistration(team, event, 'Eve'),
  },
  read: async ({ team, event }) => exported(team, await team.get(`/en${event}/inscrits`), 'csv'),
};
