// A filter that cannot be applied gives no rows and says why.
import assert from 'node:assert/strict';
import { chipWords, listWords, unappliedWords } from '#kit/lists/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { exported, rowNames, saveView, viewAddress } from '../../../../test/harness/list-steps.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import type { Wording } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { columnWords } from '../columns/messages.ts';
import { lostFilterWords, viewWords } from '../saved-views/messages.ts';

const table = '/territoire/acteurs';
const members = '/territoire/adherents';

const why =
  (reason: keyof typeof unappliedWords, head: string, text = ''): Wording =>
  (lang) =>
    unappliedWords[reason][lang](head, text);

/** The page, the grid, the exports and a selection of every row. */
async function assertRefused(lead: Visitor, address: string, reason: Wording): Promise<SeenPage> {
  const [path, query] = address.split('?');
  const page = await lead.get(address);
  assert.deepEqual([page.status, rowNames(page)], [200, []], address);
  page.notice('warning').shows(reason);
  const grid = `${table}/lignes.json?${query}${path === members ? '&liste=adherents' : ''}`;
  const { total, rows, unapplied } = JSON.parse((await lead.get(grid)).body);
  assert.deepEqual([total, rows, unapplied.length], [0, [], 1], address);
  const all = [`${path}/selection/courriel?${query}&selection=tout`, `${path}.csv?${query}`];
  for (const other of [...all, page.link(listWords.exportXlsx)]) {
    const refused = await lead.get(other);
    assert.equal(refused.status, 400, other);
    refused.shows(reason, listWords.blockedTitle);
    assert.equal(refused.link(listWords.returnToList).split('?')[0], path);
  }
  return page;
}

onPeople('a view whose choice or column is removed is empty until its filter is', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const column = '/territoire/colonnes/1';
  const choices = 'À relancer\nÀ jour\nPerdu';
  await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'choice', choices });
  await save(
    lead,
    [null, { name: 'Algolab', kind: 'PME', commune: 'Lille', col_1: 'À relancer' }],
    [null, { name: 'Bioxa', kind: 'PME', commune: 'Brest', col_1: 'À jour' }],
    [null, { name: 'Cobalt', kind: 'Start-up', commune: 'Brest' }],
  );
  await saveForm(lead, `${members}/nouvelle`, { organisation: 'Bioxa' });
  await saveView(lead, `${table}?kind=sme&col_1=choice_1`, 'Relances');
  await saveView(lead, `${table}?col_1-sauf=choice_1`, 'Autres');
  await saveView(lead, `${table}?col_1=choice_1&col_1=choice_2`, 'Suivies');
  await saveView(lead, `${table}?col_1=choice_3`, 'Perdues');
  await saveView(lead, `${members}?col_1=choice_1`, 'Membres');
  const view = (name: string, list = table) => viewAddress(lead, list, name);

  const names = ['Autres', 'Membres', 'Relances', 'Suivies'];
  (await lead.get(column)).shows((lang) => columnWords.choiceViews[lang](names));
  const removed = await saveForm(lead, `${column}?retour=${table}`, { choice_1: '' });
  const notice = removed.notice('warning');
  notice.shows(columnWords.viewsToCorrect, ...names);
  notice.lacks('Perdues');

  const gone = why('choice', 'Suivi', 'À relancer');
  const empty = await assertRefused(lead, await view('Relances'), gone);
  await assertRefused(lead, await view('Autres'), gone);
  await assertRefused(lead, await view('Membres', members), gone);
  const archive = `${table}/selection/archivage`;
  assert.equal(
    (await lead.post(archive, { list: '?col_1=choice_1&selection=tout', reason: 'x' })).status,
    400,
  );
  const without = await lead.follow(empty, (lang) => chipWords.remove[lang]('Suivi'));
  assert.deepEqual(rowNames(without), ['Algolab', 'Bioxa']);

  const partial = await lead.get(await view('Suivies'));
  partial.notice('info').shows(gone);
  assert.deepEqual([rowNames(partial), (await exported(lead, partial)).length], [['Bioxa'], 1]);

  await saveForm(lead, column, { choices: 'À relancer' });
  assert.deepEqual(rowNames(await lead.get(await view('Relances'))), ['Algolab']);

  await lead.submit(await lead.get(`${column}/suppression`), columnWords.remove.fr);
  for (const address of [await view('Relances'), `${table}?col_1=choice_2`, `${table}?col_1-vide=non`])
    await assertRefused(lead, address, why('column', 'Suivi'));

  await assertRefused(lead, `${table}?dues_paid_2019-sauf=yes`, why('column', 'Paiement 2019'));
  await assertRefused(lead, `${table}?name-commence=A`, why('operator', 'Nom', 'name-commence=A'));
  await assertRefused(lead, `${members}?annee=20x6`, why('value', 'Année', '20x6'));
  const roubaix = await lead.get(`${table}?commune=59512`);
  roubaix.notice('info').shows(why('absent', 'Commune', 'Roubaix'));
  assert.deepEqual([await exported(lead, roubaix), await rowsOf(lead, 'commune=59512')], [[], []]);
});

onPeople('a public view that lost a filter gives no rows and says why', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom;Type;Commune\nAlpha;Start-up;Meylan\n'));
  const column = { nameFr: 'Prix', type: 'choice', choices: 'Or\nArgent', public: 'yes' };
  await saveForm(lead, '/territoire/colonnes/nouvelle', column);
  const views = {
    or: 'col_1=choice_1',
    primees: 'col_1=choice_1&col_1=choice_2',
    roubaix: 'commune=59512',
    villes: 'commune=59512&commune=38229',
  };
  for (const [nameFr, query] of Object.entries(views))
    await lead.send((await lead.get(`/vues/nouvelle?vue=map&${query}`)).form(viewWords.save), { nameFr });
  const visitor = world.visitor();
  const isOpen = async (slug: string) => (await visitor.get(`/vues/${slug}`)).has('link', viewWords.open);
  const assertBlocked = async (slug: string, reason: Wording) => {
    const page = await visitor.get(`/vues/${slug}`);
    page.notice('warning').shows(viewWords.blocked, reason);
    assert.doesNotMatch(page.root.querySelector('main')?.innerHTML ?? '', /\/integrer\/|\/acteurs\/\w/);
    (await visitor.get('/vues')).shows(reason);
  };
  assert.deepEqual([await isOpen('or'), await isOpen('villes')], [true, true]);
  await assertBlocked('roubaix', lostFilterWords.commune);

  (await saveForm(lead, '/territoire/colonnes/1', { choice_1: '' })).notice('warning').shows('or');
  await assertBlocked('or', lostFilterWords.choice);
  assert.ok(await isOpen('primees'), 'its other choice still applies');
  await lead.submit(await lead.get('/territoire/colonnes/1/visibilite'), columnWords.makePrivate.fr);
  await assertBlocked('primees', lostFilterWords.column);
  await lead.submit(await lead.get('/territoire/colonnes/1/visibilite'), columnWords.makePublic.fr);
  assert.ok(await isOpen('primees'));
});

story('no working list ignores a filter', async (world) => {
  const lists = {
    'programme-office': ['/instruction?etat'],
    administrator: ['/mandats?etat'],
    'territory-lead': [
      '/territoire/contacts?principal',
      '/reglages/webhooks/envois?etat',
      '/territoire/evenements?etat',
    ],
    'fund-manager': ['/financements/dossiers?etat', '/financements/paiements?etat'],
    'council-secretariat': ['/conseil/membres?groupe'],
  };
  for (const [mandate, addresses] of Object.entries(lists)) {
    const reader = await world.enter(`mandate/${mandate}`);
    for (const address of addresses)
      for (const filter of [`${address}-sauf=gone`, `${address.split('?')[0]}?gone-min=1`]) {
        const page = await reader.get(filter);
        assert.deepEqual([page.status, rowNames(page)], [200, []], filter);
        page.shows(listWords.blocked);
        assert.equal((await reader.get(page.link(listWords.exportCsv))).status, 400, filter);
      }
  }
});
