import assert from 'node:assert/strict';
import { listEntries } from '#journal/public.ts';
import { formWords } from '#kit/forms/messages.ts';
import { findActor } from '#register/actors/actors/actor.queries.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { factFormWords } from '#register/actors/company-facts/messages.ts';
import { figureWords } from '#register/actors/figures/messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import {
  beginImport,
  checkColumns,
  confirmImport,
  judgeList,
  someSource,
} from '../../../../test/harness/import-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const list = 'Nom,Commune,Site,Domaines,Sigle\nAlgolab,Brest,https://algolab.example,energy,ALG\n';
const edit = '/acteurs/algolab/modifier';

onPeople('an actor is added once; bad input is named and kept; a duplicate is questioned', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const refused = await saveForm(lead, '/acteurs/nouveau', {
    name: 'Algolab <b>',
    siren: '123',
    commune: 'Saint-Denis',
    active_from: '2020',
    active_until: '2019',
    inclusion: 'ami',
    url: 'javascript:x',
  });
  assert.equal(refused.status, 422);
  assert.deepEqual(
    refused.root.querySelectorAll('[aria-invalid=true]').map((one) => one.getAttribute('name')),
    ['kind', 'commune', 'siren', 'active_until', 'inclusion', 'url'],
  );
  const { action, fields } = refused.form('Enregistrer');
  assert.equal(fields['name'], 'Algolab <b>');
  const sound = {
    ...fields,
    name: 'Algolab',
    kind: 'startup',
    siren: '',
    postcode: '97400',
    active_until: '',
    inclusion: 'Membre de Cap Mer',
    url: '',
  };
  assert.match((await lead.post(action, sound)).text, /Saisie de l’équipe \(document interne\)/);
  await lead.post(action, sound);
  const actor = (await findActor(world.ctx, 'algolab'))?.actor;
  assert.deepEqual(
    [actor?.communeCode, actor?.inclusion, actor?.source.url],
    ['97411', ['member_of: Cap Mer'], null],
  );
  assert.match((await saveForm(lead, edit, {})).text, /Vous n’avez rien changé/);
  const twin = { name: 'ALGOLAB SAS', kind: 'sme' };
  assert.match((await saveForm(lead, '/acteurs/nouveau', twin)).text, /« Algolab » est déjà dans l’annuaire/);
  await saveForm(lead, '/acteurs/nouveau', { ...twin, distinct: 'yes' });
  assert.deepEqual(await listedNames(lead), ['Algolab', 'ALGOLAB SAS']);
  const fact = (await lead.get('/acteurs/algolab/faits/nouveau?type=headcount')).form(factFormWords.save.fr);
  await lead.post(fact.action, { ...fact.fields, date: '2025', value: '731' });
  const { text } = await lead.get('/acteurs/algolab');
  assert.deepEqual([text.includes('731'), text.includes(figureWords.none.fr)], [true, false]);
});

onPeople(
  'an edit keeps earlier sources, outlasts an import, and can be reversed the same day',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, list));
    const facts = async () => {
      const actor = (await findActor(world.ctx, 'algolab'))?.actor;
      return [actor?.commune, actor?.website, actor?.domains, actor?.otherNames];
    };
    const imported = await facts();
    const opened = (await lead.get(edit)).form('Enregistrer');
    const changes = {
      commune: 'Rennes',
      website: '',
      other_names: '',
      'domain-energy': '',
      'domain-health': 'yes',
    };
    const edited = ['Rennes', null, ['health'], []];
    await saveForm(lead, edit, changes);
    assert.deepEqual(await facts(), edited);
    assert.equal((await findActor(world.ctx, 'algolab'))?.actor.source.title, someSource['title']);
    assert.match((await lead.get('/acteurs/algolab/valeurs')).text, /ALG.*Brest.*algolab\.example/);
    const { _version, ...released } = opened.fields;
    const stale = await lead.post(edit, released);
    assert.equal(stale.status, 422);
    assert.match(stale.text, /L’organisation a été modifiée depuis/);
    await lead.submit(stale, 'Enregistrer');
    assert.deepEqual(await facts(), imported);
    await saveForm(lead, edit, { ...changes, mark: 'I' });
    assert.deepEqual(await facts(), edited, 'even from a weaker source');
    await confirmImport(
      lead,
      await judgeList(lead, 'Nom,Site\nAlgolab,https://other.example\n', {
        source: { title: 'Autre liste' },
      }),
    );
    assert.deepEqual(await facts(), edited);
  },
);

onPeople('the second of two edits shows what changed, and saving again keeps both', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, list));
  const { 'domain-energy': _, ...opened } = (await lead.get(edit)).form('Enregistrer').fields;
  await saveForm(lead, edit, {
    commune: 'Rennes',
    website: '',
    'domain-health': 'yes',
    summary_fr: 'Texte de Claire',
  });
  const told = await lead.post(edit, { ...opened, summary_fr: 'Texte de Bruno', siren: '123' });
  assert.equal(told.status, 409);
  assert.deepEqual(
    told.root.querySelectorAll('.error-summary a').map((one) => one.getAttribute('href')),
    ['#f-summary_fr', '#f-commune', '#f-website', '#f-domain-health', '#f-siren'],
  );
  assert.ok(told.text.includes(formWords.theirsIs.fr('Texte de Claire')));
  assert.doesNotMatch(told.text, /L’organisation a été modifiée depuis/);

  await saveForm(lead, edit, { other_names: 'ALGO' });
  const again = await lead.post(edit, { ...told.form('Enregistrer').fields, siren: '' });
  assert.equal(again.status, 409, 'a third edit came meanwhile');
  assert.equal((await lead.submit(again, 'Enregistrer')).status, 200);
  const actor = (await findActor(world.ctx, 'algolab'))?.actor;
  assert.deepEqual(
    [actor?.commune, actor?.website, actor?.domains, actor?.otherNames],
    ['Rennes', null, ['health'], ['ALGO']],
  );
  assert.equal((await lead.get(edit)).form('Enregistrer').fields['summary_fr'], 'Texte de Bruno');
});

onPeople(
  'an archived actor leaves the public site, resists imports, and is restored whole',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const imported = await confirmImport(lead, await judgeList(lead, list));
    const before = await findActor(world.ctx, 'algolab');
    const archives = await lead.post('/acteurs/algolab/archiver', { reason: 'Partie à Nantes' });
    assert.match(archives.text, /Algolab.*Partie à Nantes/);
    assert.deepEqual(await listedNames(lead), []);
    const gone = await world.visitor().get('/acteurs/algolab');
    assert.equal(gone.status, 410);
    assert.doesNotMatch(gone.text, /Nantes/);
    assert.match((await judgeList(lead, list)).text, /cette organisation est archivée/);
    await lead.submit(archives, 'Restaurer, Algolab');
    assert.deepEqual(await findActor(world.ctx, 'algolab'), before);
    assert.deepEqual(await listedNames(lead), ['Algolab']);
    const entries = await listEntries(world.ctx, { subject: 'register/actor', limit: 5 });
    assert.deepEqual(
      entries.map((one) => one.event),
      ['actor.restored', 'actor.archived'],
    );

    await saveForm(lead, edit, { commune: 'Rennes' });
    assert.equal((await lead.post(`${imported.path}/annulation`, {})).status, 422);
    await lead.post('/acteurs/algolab/archiver', {});
    assert.equal((await lead.post(`${imported.path}/annulation`, {})).status, 200);
    assert.deepEqual(await listedNames(lead), []);
    await lead.post('/acteurs/algolab/restaurer', {});
    assert.deepEqual(await listedNames(lead), ['Algolab'], 'undoing its import left it in the archives');
  },
);

onPeople(
  'an import keeps the chosen rows of an internal document, and nothing mentions the example',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const file =
      'Nom,Région,Titre de la source,Éditeur de la source\nAlgolab,BRETAGNE,,\nGarrigo,Occitanie,,\nVanillo,La Réunion,Note de visite,Agence\n';
    const columns = await beginImport(lead, file, { source: { url: '' } });
    assert.match((await lead.get('/mon-espace')).text, /Terminer l’import/);
    const filter = (filterValues: string) =>
      checkColumns(lead, columns, { kind: 'sme', filterColumn: '1', filterValues });
    assert.match((await filter('')).text, /indiquez la colonne et les valeurs/);
    assert.match((await filter('Corse')).text, /Aucune ligne n’a l’une de ces valeurs/);
    await confirmImport(lead, await filter('Bretagne; la reunion'));
    assert.deepEqual(await listedNames(lead), ['Algolab', 'Vanillo']);
    assert.equal((await findActor(world.ctx, 'vanillo'))?.actor.source.title, 'Note de visite');
    await lead.post('/donnees/registre', {});
    for (const path of [
      '/acteurs.json',
      '/acteurs.csv',
      '/en/acteurs-lisezmoi.txt',
      '/donnees/registre/1/datapackage.json',
    ]) {
      const { status, body } = await lead.get(path);
      assert.equal(status, 200, path);
      assert.doesNotMatch(body, /grenobl|minalogic|\b2014\b|\(null\)|, null$|"path": null/im, path);
    }
  },
);

onPeople('the perimeter, the description and the contours are set in forms', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const perimeter = (text: string) => saveForm(lead, '/territoire/perimetre/modifier', { perimeter: text });
  assert.match((await perimeter('Saint-Denis')).text, /Plusieurs lieux portent ce nom/);
  assert.match((await perimeter('brest metropole')).text, /Lieux couverts Brest Métropole/);
  await saveForm(lead, '/territoire/registre', { leadFr: 'Face <b>au large</b>', notesFr: 'Une\n\nDeux' });
  assert.match((await lead.get('/en/acteurs')).body, /Face &lt;b/);
  assert.deepEqual(JSON.parse((await lead.get('/en/acteurs.json')).body).about, ['Une', 'Deux']);
  const upload = (coordinates: number[]) => {
    const features = [{ properties: { code: '29019' }, geometry: { type: 'Point', coordinates } }];
    const body = new FormData();
    body.append('source', 'Relevé maison');
    body.append(
      'files',
      new Blob([JSON.stringify({ type: 'FeatureCollection', features })]),
      'communes.geojson',
    );
    return lead.raw('/territoire/contours', { method: 'POST', body });
  };
  assert.match(await (await upload([146000, 6836000])).text(), /ne sont pas en degrés/);
  assert.equal((await upload([-4.49, 48.39])).status, 303);
  assert.match((await lead.get('/acteurs/carte.geojson')).body, /Relevé maison/);
  const other = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  await saveForm(other, '/acteurs/nouveau', { name: 'Algolab', kind: 'sme', commune: 'Brest' });
  assert.doesNotMatch((await other.get('/territoires/armor/acteurs/carte.geojson')).body, /Relevé maison/);
});

onPeople('« N/A » erases no value in the form or the API', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const api = await apiAs(world, 'territory-lead');
  await confirmImport(lead, await judgeList(lead, list));
  await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'text' });
  await saveForm(lead, edit, { col_1: 'À relancer', siren: 'N/A' });
  const stored = () => api.done('GET', '/actors/algolab');
  const before = await stored();
  assert.deepEqual([before.columns, before.siren], [{ col_1: 'À relancer' }, null]);
  for (const text of ['N/A', '#REF!', '?']) {
    const refused = await saveForm(lead, edit, {
      commune: text,
      website: text,
      col_1: text,
      other_names: `AL\n${text}`,
    });
    assert.deepEqual(
      refused.root.querySelectorAll('[aria-invalid=true]').map((one) => one.getAttribute('name')),
      ['commune', 'website', 'col_1', 'other_names'],
    );
    assert.ok(refused.text.includes(editWords.noValue.fr(text).replace(/\s/g, ' ')));
    const patch = { commune: text, website: text, otherNames: [text], columns: { col_1: text } };
    assert.deepEqual(faultyFields(await api.send('PATCH', '/actors/algolab', patch)), [
      'columns.col_1',
      'commune',
      'otherNames',
      'website',
    ]);
  }
  assert.deepEqual(await stored(), before);
});
