import assert from 'node:assert/strict';
import { publicationWords } from '#register/imports/visibility/messages.ts';
import {
  beginImport,
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { undo } from '../../../../test/harness/list-versions.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

const source = { url: 'https://annuaire.example/liste' };
const list = `Nom;Description;Secteur;mots_clé_4;mot_clé_5
Algolab;Des algues;Santé;deep tech;hardware
Brume;Des brumisateurs;Santé;subscription;DeepTech
Corail;Des récifs;Énergie;Deep-Tech;
Dune;Deep learning for legal tech;Énergie;commission;saas
`;

function namesOn(page: SeenPage): string[] {
  return page.root
    .querySelectorAll('#resultats > .cards h3')
    .map((one) => one.text)
    .sort();
}

async function found(world: World, query: string): Promise<string[]> {
  return namesOn(await world.visitor().get(`/acteurs?${query}`));
}

onPeople(
  'a public list’s tags are public: deep tech is a filter and a word, in each spelling',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const preview = await judgeList(lead, list, { source });
    assert.match(
      preview.root.querySelector('#publication')?.text.split(';')[0] ?? '',
      /mots_clé_4.*mot_clé_5/,
    );
    await confirmImport(lead, preview);
    const tagged = ['Algolab', 'Brume', 'Corail'];
    for (const query of [
      'q=deep+tech',
      'q=deeptech',
      'q=Deep-Tech',
      'q=entreprises+deeptech',
      'tag=deeptech',
    ])
      assert.deepEqual(await found(world, query), tagged, query);
    assert.deepEqual(await found(world, 'q=deep+tech+algues'), ['Algolab']);
    assert.deepEqual(await found(world, 'tag=saas'), ['Dune']);
    const visitor = world.visitor();
    const all = await visitor.get('/acteurs');
    assert.deepEqual(namesOn(await visitor.follow(all, 'Deep tech')), tagged);
    all.lacks('mots_clé_4');
    (await visitor.get('/acteurs/algolab')).shows('deep tech, hardware').lacks('mots_clé_4');
    assert.equal(JSON.parse((await visitor.get('/acteurs.json?tag=deeptech')).body).total, 3);

    const own = await sendOwnFile(
      lead,
      'Nom;Secteur;mots_clé_4\nDune;Énergie;impayés\nEstive;Santé;deep tech\n',
    );
    await confirmImport(lead, await checkColumns(lead, own, { kind: 'sme', replaces: 'none' }));
    assert.deepEqual(await found(world, 'q=estive'), ['Estive']);
    assert.deepEqual(await found(world, 'tag=deeptech'), tagged, 'a private file’s tags stay private');
    for (const path of ['/acteurs', '/acteurs/dune', '/acteurs.csv'])
      assert.doesNotMatch((await visitor.get(path)).body, /impay/, path);
  },
);

for (const origin of ['a private file', 'a public list whose tags the team keeps'])
  onPeople(`the tags of ${origin} find nobody`, async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const isOwn = origin === 'a private file';
    const columns = await (isOwn ? sendOwnFile(lead, list) : beginImport(lead, list, { source }));
    await confirmImport(
      lead,
      await checkColumns(lead, columns, { kind: 'sme', tags: isOwn ? 'public' : 'team' }),
    );
    assert.equal((await found(world, '')).length, 4);
    for (const query of ['q=deeptech', 'q=subscription', 'tag=deeptech'])
      assert.deepEqual(await found(world, query), [], query);
  });

async function importOwn(
  lead: Visitor,
  text: string,
  fields: Record<string, string> = {},
): Promise<SeenPage> {
  const answers = { kind: 'sme', replaces: 'none', ...fields };
  return confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, text), answers));
}

for (const isUndone of [false, true])
  onPeople(
    `a private list${isUndone ? ' that was undone' : ''} publishes its tags once it cites its source`,
    async (world) => {
      const lead = await world.enter('mandate/territory-lead');
      const own = await importOwn(lead, list, { c4: 'column:choice:new' });
      if (isUndone) await undo(lead, own);
      const columns = await beginImport(lead, list, { source });
      assert.equal(columns.form('Aperçu').fields['tags'], 'public');
      const preview = await checkColumns(lead, columns, { kind: 'sme', replaces: 'none' });
      assert.match(
        preview.root.querySelector('#publication')?.text.split(';')[0] ?? '',
        /mots_clé_4.*mot_clé_5/,
      );
      const cited = await confirmImport(lead, preview);
      assert.deepEqual(await found(world, 'tag=deeptech'), ['Algolab', 'Brume', 'Corail']);
      const later = await importOwn(lead, 'Nom;mots_clé_4\nEstive;deep tech\n');
      assert.deepEqual(await found(world, 'tag=deeptech'), ['Algolab', 'Brume', 'Corail']);
      await undo(lead, later);
      await undo(lead, cited);
      await storedRow(world, 'register.own_column', { name_fr: 'mots_clé_4', public: false });
    },
  );

onPeople(
  'tags that the team typed, or that another file brought, keep their column private',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await importOwn(lead, list, { c3: 'column:text:new', c4: 'column:text:new' });
    await importOwn(lead, 'Nom;mots_clé_4\nEstive;impayés\n');
    const columns = await beginImport(lead, list, { source });
    columns.shows(publicationWords.tagsStayPrivate.fr('mots_clé_4'));
    columns.lacks(publicationWords.tagsStayPrivate.fr('mot_clé_5'));
    const preview = await checkColumns(lead, columns, { kind: 'sme', replaces: 'none' });
    const { key } = await storedRow(world, 'register.own_column', { name_fr: 'mot_clé_5' });
    await save(lead, [(await rowsOf(lead, 'q=Estive'))[0], { [String(key)]: 'litige' }]);
    await confirmImport(lead, preview);
    for (const name of ['mots_clé_4', 'mot_clé_5'])
      await storedRow(world, 'register.own_column', { name_fr: name, public: false });
  },
);
