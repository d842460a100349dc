import assert from 'node:assert/strict';
import { chipWords, listWords } from '#kit/lists/messages.ts';
import { exported, rowNames } from '../../../../test/harness/list-steps.ts';
import { save as saveRows } from '../../../../test/harness/table-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { listViewRefusals, listViewWords } from '../saved-views/messages.ts';

const table = '/territoire/acteurs';
const organisations: Record<string, string>[] = [
  { name: 'Algolab', kind: 'Start-up', commune: 'Lille', website: 'https://a.example', domains: 'Énergie' },
  { name: 'Bioxa', kind: 'Start-up', commune: 'Roubaix', domains: 'Santé' },
  { name: 'Cobalt', kind: 'PME', commune: 'Lille' },
  { name: 'Delta', kind: 'PME', commune: 'Brest', website: 'https://d.example', domains: 'Santé' },
  { name: 'Eolia', kind: 'Start-up' },
];
const [lille, roubaix] = ['59350', '59512'];

const hrefOf = (page: SeenPage, selector: string): string =>
  page.root.querySelector(selector)?.attributes['href'] ?? assert.fail(`no ${selector} on ${page.path}`);
const tabsOf = (page: SeenPage): string[] =>
  page.root
    .querySelectorAll('.list-views li a[href*=onglet]')
    .map((one) => one.text)
    .sort();

onPeople(
  'without scripts, a team filters, groups, opens a row, and saves views that are its own',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const added = await saveRows(lead, ...organisations.map((cells): [null, typeof cells] => [null, cells]));
    assert.deepEqual(
      added.rows.flatMap((row) => Object.values(row.faults)),
      [],
    );
    const expected = {
      [`kind=startup&commune=${lille}&commune=${roubaix}`]: 'AB',
      [`commune-sauf=${lille}`]: 'BDE',
      [`commune-sauf=${lille}&commune-vide=non`]: 'BD',
      [`commune=${roubaix}&commune-vide=oui`]: 'BE',
      'commune=unknown': 'E',
      'domains-vide=non&website-vide=oui': 'B',
      [`commune=${roubaix}&website-contient=d.ex&filtres=ou`]: 'BD',
      'groupe=commune': 'DACBE',
    };
    for (const [search, kept] of Object.entries(expected)) {
      const page = await lead.get(`${table}?${search}`);
      assert.equal(
        rowNames(page)
          .map((one) => one[0])
          .join(''),
        kept,
        search,
      );
      assert.equal((await exported(lead, page, 'csv')).map((row) => row['Nom']?.[0]).join(''), kept, search);
    }

    const whole = await lead.get(table);
    assert.ok(!whole.body.includes(`value="${roubaix}"`), 'choices come with their editor');
    const editor = (await lead.get(hrefOf(whole, '#edit-commune'))).form(chipWords.apply.fr);
    const filtered = await lead.get(
      `${editor.action}?${new URLSearchParams(editor.fields)}&commune=${lille}`,
    );
    assert.deepEqual(rowNames(filtered), ['Algolab', 'Cobalt']);
    const panel = await lead.get(hrefOf(filtered, '[data-panel-key]'));
    const next = await lead.get(hrefOf(panel, '#list-panel-next'));
    assert.equal(next.root.querySelector('#list-panel-title')?.text, 'Cobalt');
    assert.equal(next.root.querySelector('#list-panel-next'), null);
    const alone = await lead.raw(hrefOf(panel, '#list-panel-next'), {
      headers: { 'turbo-frame': 'list-panel' },
    });
    assert.match(await alone.text(), /^<!doctype html><turbo-frame id="list-panel"/);

    const from = async (page: string, path = table) =>
      (await lead.raw(path, { headers: { referer: `http://localhost:3000${page}` } })).headers.get(
        'location',
      );
    assert.equal(await from('/mon-espace'), `${table}?commune=${lille}`);
    assert.equal(await from('/mon-espace', `${table}.csv`), null);
    assert.equal(await from(`${table}?commune=${lille}`), null);
    assert.equal(await from('/mon-espace'), null, 'the whole list is now the last view');

    const [save, name] = [listWords.saveView.fr, listViewWords.name.fr];
    const saveFrom = async (page: SeenPage, typed: string) =>
      lead.submit(await lead.get(hrefOf(page, '.list-views > a')), save, { [name]: typed });
    await saveFrom(filtered, 'Lille');
    const second = await saveFrom(await lead.get(`${table}?kind=startup`), 'Jeunes');
    const changed = await lead.get(hrefOf(second, `.list-views a[href*="${lille}"]`).replace(lille, roubaix));
    const update = await lead.follow(changed, listWords.updateView.fr);
    const taken = await lead.submit(update, save, { [name]: 'Jeunes' });
    assert.deepEqual(taken.refusals(listViewRefusals), { name: 'VIEW_NAME_TAKEN' });
    const updated = await lead.submit(taken, save, { [name]: 'Roubaix' });
    assert.deepEqual([tabsOf(updated), rowNames(updated)], [['Jeunes', 'Roubaix'], ['Bioxa']]);

    const other = await territoryLead(world, 'Armor', 'armor@exemple.invalid');
    const edit = hrefOf(updated, '.list-view-links a');
    assert.equal((await other.get(edit)).status, 404);
    assert.equal(
      (await other.get(hrefOf(filtered, '[data-panel-key]'))).root.querySelector('.list-panel'),
      null,
    );
    assert.deepEqual(tabsOf(await other.get(table)), []);
    assert.equal((await lead.get(edit.replace('territoire%2Facteurs', 'instruction'))).status, 404);
    assert.deepEqual(tabsOf(await lead.submit(await lead.get(edit), listViewWords.delete.fr)), ['Jeunes']);

    const administrator = await world.enter('mandate/administrator');
    const people = await administrator.get('/mandats?q=fictif');
    const form = await administrator.get(hrefOf(people, '.list-views > a'));
    assert.deepEqual(tabsOf(await administrator.submit(form, save, { [name]: 'Fictifs' })), ['Fictifs']);
    assert.deepEqual(tabsOf(await lead.get(table)), ['Jeunes']);
  },
);
