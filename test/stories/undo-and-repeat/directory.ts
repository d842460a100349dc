// Organisations with their contacts and facts. Every action is about Arvelle.
import { contactWords, deletedWords } from '#register/community/contacts/messages.ts';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { addFact, sendFacts } from '../../harness/fact-steps.ts';
import { confirmImport, judgeList, settled } from '../../harness/import-steps.ts';
import { undo as undoImport } from '../../harness/list-versions.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { rowsOf, save, undo } from '../../harness/table-steps.ts';
import type { SeenPage } from '../../harness/visitor.ts';
import type { Action, Pick, Standing, Subject } from './subject.ts';
import { type Team, teamOn } from './team.ts';

/** `own` is only in this list. */
async function importList(
  { team }: Team,
  known: string,
  own: string,
  town: string,
): Promise<SeenPage | null> {
  const rows = [known, own].map((name) => `${name};${name.toLowerCase()}.example;${town}`);
  const source = { title: `Liste ${own}`, url: `https://exemple.invalid/${own}` };
  const preview = await judgeList(team, ['Nom;Site;Ville', ...rows].join('\n'), {
    source,
    name: `${own}.csv`,
  });
  return preview.root.querySelector('form[action$="/application"] button')
    ? confirmImport(team, preview)
    : null;
}

const firstList = (life: Team, pick: Pick) =>
  importList(life, 'Arvelle', 'Belcaire', pick('Grenoble', 'Meylan'));

async function importFacts({ team }: Team, pick: Pick): Promise<SeenPage | null> {
  const rows = [
    `Arvelle;headcount;2025;${pick(12, 14)}`,
    `Corvane;round;2025-03-01;${pick(500_000, 900_000)}`,
  ];
  const preview = await sendFacts(team, ['Company;Type;Date;Value', ...rows].join('\n'), {
    newCompanies: 'no',
    replaces: 'none',
  });
  if (!preview.has('button', factImportWords.apply)) return null;
  return settled(team, await team.send(preview.form(factImportWords.apply)));
}

function undoneImport(writers: string[], send: typeof importFacts): Action<Team> {
  return {
    writers,
    async play(life, pick) {
      const done = await send(life, pick);
      return async () => done && undoImport(life.team, done);
    },
  };
}

async function typeCell({ team }: Team, name: string, column: string, text: string) {
  const [row] = await rowsOf(team, `q=${name}&colonne=${column}`);
  return save(team, [row, { [column]: text }]);
}

const companyOf = (pick: Pick, left?: Standing): string =>
  left ? 'Corvane' : pick('Arvelle', 'Arvelle', 'Corvane');

export const directory: Subject<Team> = {
  async start(world) {
    const { api } = await teamOn(world);
    for (const name of ['Arvelle', 'Corvane', 'Dorlisse']) {
      const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'sme' });
      await api.done('POST', '/contacts', {
        actorId,
        name: 'Ada Fictive',
        email: `ada@${name.toLowerCase()}.example`,
      });
    }
    return teamOn;
  },
  actions: {
    'import a list': undoneImport(['/acteurs/imports/:id/annulation', 'import.undone'], firstList),
    'import facts': undoneImport(
      ['/acteurs/faits-entreprises/import/:id undo', 'company_facts.undone'],
      importFacts,
    ),
    'type in a cell': {
      writers: ['/territoire/acteurs/annulation.json', 'change.undone'],
      async play(life) {
        const saved = await typeCell(life, 'Arvelle', 'commune', 'Voiron');
        return () => undo(life.team, saved);
      },
    },
    archive: {
      writers: ['/acteurs/:slug/restaurer', 'actor.restored'],
      leaves: 'removed',
      async play({ team }) {
        (await team.post('/acteurs/arvelle/archiver', { reason: 'Erreur' })).withStatus(200);
        return () => team.post('/acteurs/arvelle/restaurer', {});
      },
    },
    'merge another profile into it': {
      writers: ['/acteurs/:slug/separation', 'actors.unmerged'],
      async play({ team }) {
        await mergeProfiles(team, ['arvelle', 'dorlisse'], 'Arvelle');
        return () => separateProfile(team, 'dorlisse');
      },
    },
    'delete its contact': {
      writers: ['/territoire/contacts/annulation', 'contacts.restored'],
      async play({ team }) {
        const page = await team.get(
          '/territoire/contacts/selection/suppression?selection=tout&q=ada@arvelle',
        );
        const done = await team.send(page.form(contactWords.delete));
        return () => team.send(done.form(deletedWords.undo));
      },
    },
  },
  imports: {
    'import a list': { writers: ['/acteurs/imports', 'import.applied'], play: firstList },
    'import facts': {
      writers: ['/acteurs/faits-entreprises/import', 'company_facts.imported'],
      play: importFacts,
    },
  },
  others: {
    'type a town': (life, pick, left) =>
      typeCell(life, companyOf(pick, left), 'commune', pick('Gières', 'Crolles')),
    'import another list': (life, pick, left) =>
      importList(life, companyOf(pick, left), 'Estival', pick('Grenoble', 'Vizille')),
    'enter a headcount': ({ team }, pick, left) =>
      addFact(team, companyOf(pick, left).toLowerCase(), 'headcount', {
        date: pick('2024', '2025'),
        value: pick('20', '30'),
      }),
    'add a contact': ({ team }, pick, left) => {
      const slug = companyOf(pick, left).toLowerCase();
      return saveForm(team, `/acteurs/${slug}/contacts/nouveau`, {
        name: 'Bob Fictif',
        email: `bob@${slug}.example`,
        main: 'yes',
      });
    },
  },
  corrections: {
    'type a town': (life) => typeCell(life, 'Arvelle', 'commune', 'Crolles'),
    'type a headcount': (life) => typeCell(life, 'Arvelle', 'headcount_2025', '45'),
  },
  async read({ api }) {
    const actors = await api.all('/actors');
    const owned = [...(await api.all('/contacts')), ...(await api.all('/facts'))];
    const nameOf = (id: string): string => actors.find((one) => one.id === id)?.name;
    return [...actors, ...owned.map((one) => ({ ...one, actorId: nameOf(one.actorId) }))];
  },
};
