import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { publicPages } from '#app/public-pages.ts';
import { inLang } from '#kit/base/i18n.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { sectorListWords, taxonomyWords } from '#register/observatory/settings/taxonomy.messages.ts';
import { previewSubject } from '#site/sharing/queries.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { companiesTab, publishCohort, writeRules } from '../../../../test/harness/champions-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { columnRefusals, columnWords } from './messages.ts';

const w = inLang(columnWords, 'fr');
const columns = '/territoire/colonnes';

async function leadWithActors(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  const list =
    'Nom;Type;Commune;Secteur\nAlpha;Start-up;Sète;IA\nBeta;Start-up;Sète;Santé\nGamma;Start-up;Mèze;Santé\n';
  await confirmImport(lead, await judgeList(lead, list));
  return lead;
}

async function save(lead: Visitor, path: string, changes: Record<string, string>): Promise<SeenPage> {
  const page = await saveForm(lead, path, changes);
  assert.equal(page.status, 200, page.text.slice(0, 900));
  return page;
}

function shows(page: SeenPage, text: string): void {
  const plain = (words: string) => words.replace(/\s+/g, ' ').replaceAll(` ${panelWords.private.fr} `, ' ');
  assert.ok(plain(page.text).includes(plain(text)), `« ${text} » in ${page.text.slice(0, 2500)}`);
}

function onField(rank: number, key: string, value: string) {
  return {
    [`criterion-${rank}-fact`]: `field:${key}`,
    [`criterion-${rank}-op`]: '=',
    [`criterion-${rank}-value`]: value,
  };
}

onPeople('a column is added, filled, published, filtered, retyped, removed and restored', async (world) => {
  const lead = await leadWithActors(world);
  const visitor = world.visitor();
  await save(lead, `${columns}/nouvelle`, { nameFr: 'Surface', type: 'text' });
  await save(lead, `${columns}/nouvelle`, {
    nameFr: 'Collège',
    type: 'choices',
    choices: 'Or\nArgent',
    public: 'yes',
  });
  const refused = await saveForm(lead, `${columns}/nouvelle`, { nameFr: 'commune', type: 'choice' });
  shows(refused, columnRefusals.NAME_TAKEN.fr);
  shows(refused, columnRefusals.CHOICES_REQUIRED.fr);
  const moved = await lead.post(`${columns}/2/ordre`, { direction: 'up', once: 'move-the-second-column' });
  assert.match(moved.text, /Collège.*Surface/);

  shows(
    await save(lead, '/acteurs/alpha/modifier', { col_1: '1 200,5', col_2: 'choice_1' }),
    'Surface 1 200,5',
  );
  await save(lead, '/acteurs/beta/modifier', { col_1: 'grande', col_2: 'choice_2' });
  await save(lead, `${columns}/2`, { choice_1: 'Platine <b>', choices: 'Bronze' });
  shows(await visitor.get('/acteurs/alpha'), 'Collège Platine <b>');
  shows(await visitor.get('/acteurs?col_2=choice_1'), 'Platine <b> 1 Argent 1');
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?col_2=choice_2'), ['Beta']);
  assert.match(
    (await visitor.get('/acteurs.csv')).body,
    /,profile,col_2,other_links,city_abroad,country\r?\n.*alpha,Platine <b>,,,\r?\n/,
  );
  await lead.post('/vues/nouvelle', {
    nameFr: 'Platine',
    picture: 'list',
    query: 'col_2=choice_1',
    once: 'save-the-platinum-view',
  });

  const retype = await lead.get(`${columns}/1/type?type=number`);
  shows(retype, w.lost(1));
  shows(retype, 'Beta grande');
  await save(lead, '/acteurs/gamma/modifier', { col_1: 'petite' });
  const stale = await lead.submit(retype, w.retype);
  shows(stale, w.lost(2));
  await lead.submit(stale, w.retype);
  const wrong = await saveForm(lead, '/acteurs/beta/modifier', { col_1: 'trois' });
  assert.deepEqual([wrong.status, wrong.form('Enregistrer').fields['col_1']], [422, 'trois']);
  shows(wrong, 'Saisissez un nombre');
  const publish = await lead.get(`${columns}/1/visibilite`);
  shows(publish, w.values(1));
  await lead.submit(publish, w.makePublic);
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?col_1.min=1200&col_1.max=1300'), ['Alpha']);
  await save(lead, '/acteurs/gamma/modifier', { col_1: '9000' });
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?sort=col_1'), ['Gamma', 'Alpha', 'Beta']);
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?sort=col_2'), ['Beta', 'Alpha', 'Gamma']);

  const removal = await lead.get(`${columns}/2/suppression`);
  shows(removal, `${w.views} Platine`);
  const removed = await lead.submit(removal, w.remove);
  assert.doesNotMatch((await lead.get('/acteurs/alpha')).text, /Collège/);
  await lead.submit(removed, w.undo);
  shows(await lead.get('/acteurs/alpha'), 'Collège Platine <b>');
  assert.doesNotMatch((await visitor.get('/acteurs/alpha')).text, /Collège/);

  const other = await territoryLead(world, 'Brest', 'brest@example.org');
  assert.equal((await other.get(`${columns}/1`)).status, 404);
});

onPeople('a private column selects champions and appears in nothing public', async (world) => {
  const lead = await leadWithActors(world);
  await save(lead, `${columns}/nouvelle`, { nameFr: 'Zqxadherent', type: 'boolean' });
  await save(lead, `${columns}/nouvelle`, { nameFr: 'Zqxnote', type: 'text' });
  await save(lead, `${columns}/nouvelle`, { nameFr: 'Zqxrang', type: 'choice', choices: 'Zqxchoix' });
  // An image is drawn from its text alone, so the same bytes mean that nothing private went in.
  const preview = async () => (await world.visitor().raw('/apercu.png?page=/acteurs/alpha')).arrayBuffer();
  const blankPreview = await preview();
  for (const slug of ['alpha', 'gamma'])
    await save(lead, `/acteurs/${slug}/modifier`, { col_1: 'yes', col_2: 'Zqxsecret', col_3: 'choice_1' });
  assert.deepEqual(await preview(), blankPreview);
  await lead.submit(await lead.get(`${columns}/2/visibilite`), w.makePublic);
  await lead.post('/vues/nouvelle', {
    nameFr: 'Alpha',
    picture: 'map',
    query: 'col_2=Zqxsecret',
    once: 'save-a-view-of-a-text',
  });
  assert.match((await lead.get('/vues/alpha')).body, /col_2=Zqxsecret/);
  await lead.submit(await lead.get(`${columns}/2/visibilite`), w.makePrivate);
  const rules = await writeRules(lead, 'Adhérents', {
    ...onField(1, 'col_1', 'oui'),
    ...onField(2, 'commune', 'sete'),
    ...onField(3, 'col_2', 'zqxsecret'),
  });
  assert.match(
    (await companiesTab(lead, rules)).text,
    /Alpha Retenue.*Beta En suspens Donnée manquante.:.Zqxadherent.:.Oui.*Gamma Non retenue.*Commune.:.Sète/,
  );
  const again = await save(lead, `${rules.path}/voies/track-2`, { 'criterion-1-blankFails': 'yes' });
  assert.match((await companiesTab(lead, again)).text, /Beta Non retenue/);
  const cohort = await publishCohort(lead, again);
  shows(await world.visitor().get(cohort.path), 'Critère interne au territoire Commune : Sète');
  shows(await lead.get(`${columns}/1/suppression`), `${w.ruleSets} Adhérents`);
  const versions = await lead.get('/donnees/registre');
  const { action, fields } = versions.form('Publier la version du jour');
  await lead.post(action, fields);

  const siteMap = readFileSync(new URL('../../../../test/house/site-map.txt', import.meta.url), 'utf8');
  const routes = [...siteMap.matchAll(/^GET +(\S+) +public/gm)].map(([, path = '']) => path);
  const paths = routes
    .filter((path) =>
      /acteurs|champions|vues|journal|recherche|donnees|api|territoire|partage|apercu|sitemap/.test(path),
    )
    .filter((path) => !path.includes('verification'))
    .map((path) => path.replace(':slug', 'alpha').replace(':number', '1'))
    .filter((path) => !path.includes(':'));
  const files = ['json', 'csv'].map((type) => `/donnees/registre/1/acteurs.${type}`);
  const visitor = world.visitor();
  let read = 0;
  for (const path of [...paths, ...files, '/acteurs/alpha.json', cohort.path, `/en${cohort.path}`]) {
    const answer = await visitor.raw(path, {});
    assert.doesNotMatch(await answer.text(), /zqx/i, path);
    if (answer.status === 200) read += 1;
  }
  for (const path of ['/acteurs/alpha', '/vues/alpha', cohort.path])
    assert.doesNotMatch(JSON.stringify([await previewSubject(publicPages, world.ctx, path)]), /zqx/i, path);
  assert.ok(read > 40, `${read} public addresses answered`);
  for (const path of ['/acteurs', '/acteurs/suggestions', '/recherche'])
    assert.doesNotMatch((await visitor.get(`${path}?q=zqxsecret`)).body, /acteurs\/alpha/, path);
  assert.equal((await listedNames(visitor, '/acteurs.json?col_1=yes')).length, 3);
  assert.doesNotMatch(
    JSON.stringify(await sqlOn(world, 'select data, subject from journal.entry', [])),
    /zqx/i,
  );

  await lead.submit(await lead.get(`${columns}/1/visibilite`), w.makePublic);
  shows(await visitor.get(cohort.path), 'Zqxadherent : Oui');
  await lead.submit(await lead.get(`${columns}/1/suppression`), w.remove);
  assert.doesNotMatch((await visitor.get(cohort.path)).body, /zqx/i);
  const verification = await visitor.get(`${cohort.path}/verification`);
  assert.equal(verification.root.querySelectorAll('main .notice[data-kind=success]').length > 0, true);
  assert.equal(verification.root.querySelector('main .notice[data-kind=error]'), null);
});

onPeople('own sectors and kinds are renamed and merged; own values survive a merge', async (world) => {
  const lead = await leadWithActors(world);
  const taxonomy = '/territoire/taxonomie';
  const t = inLang(taxonomyWords, 'fr');
  const actor = async (slug: string) =>
    JSON.parse((await world.visitor().get(`/acteurs/${slug}.json`)).body).actor;
  const pageOf = async (name: string) => {
    const links = (await lead.get(taxonomy)).root.querySelectorAll('main a');
    return links.find((link) => link.text === name)?.getAttribute('href') ?? assert.fail(name);
  };
  await save(lead, `${taxonomy}/types/nouveau`, { nameFr: 'Deeptech', kind: 'startup' });
  const form = (await lead.get(taxonomy)).form(t.save);
  shows(await lead.post(form.action, { ...form.fields, nameFr: 'Biotech', domain: 'health' }), 'Biotech');
  await save(lead, `${columns}/nouvelle`, { nameFr: 'Adhérent', type: 'boolean' });
  await save(lead, '/acteurs/beta/modifier', {
    kind: 'startup.deeptech',
    'domain-health-biotech': 'yes',
    col_1: 'yes',
  });
  await save(lead, await pageOf('Deeptech'), { nameFr: 'Deep tech' });
  await save(lead, await pageOf('Biotech'), { nameFr: 'Biotechnologies' });
  const beta = await actor('beta');
  assert.deepEqual(
    [beta.kind, beta.ownKind.name.fr, beta.domains, beta.subdomains[0]],
    [
      'startup',
      'Deep tech',
      ['health'],
      { code: 'health.biotech', name: { fr: 'Biotechnologies', en: 'Biotechnologies' } },
    ],
  );
  assert.deepEqual(await listedNames(lead, '/acteurs.json?ownKind=startup.deeptech'), ['Beta']);
  shows(await lead.get('/acteurs/paysage'), 'Santé 2');
  shows(await lead.get('/acteurs/paysage?domain=health.biotech'), 'Biotechnologies 1');
  assert.doesNotMatch((await lead.get('/acteurs/paysage.csv')).body, /biotech/i);
  shows(await lead.get('/recherche?q=beta'), 'Deep tech');
  const alpha = await actor('alpha');
  assert.deepEqual([alpha.domains, alpha.sectors], [[], ['ai']]);

  const merge = async (name: string, into: string, warning: string) => {
    const page = await lead.get(await pageOf(name));
    shows(page, warning);
    const { action, fields } = page.form(t.mergeButton);
    const after = await lead.post(action, { ...fields, into });
    assert.deepEqual([after.status, after.has('link', name)], [200, false]);
  };
  await merge('Biotechnologies', 'agriculture', sectorListWords.mergeLead.fr(1));
  await merge('Deep tech', 'sme', t.mergeLead(1));
  const moved = await actor('beta');
  assert.deepEqual([moved.kind, moved.ownKind, moved.sectors], ['sme', undefined, ['agriculture']]);

  await mergeProfiles(lead, ['beta', 'gamma'], 'Gamma');
  shows(await lead.get('/acteurs/gamma'), 'Adhérent Oui');
  const cleared = await save(lead, '/acteurs/gamma/modifier', { col_1: '' });
  assert.ok(!cleared.text.includes(`Adhérent ${panelWords.private.fr} Oui`));
});
