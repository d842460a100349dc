import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { listWords } from '#kit/lists/messages.ts';
import { findActor } from '#register/actors/actors/actor.queries.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { createColumn } from '#register/actors/fields/create.actions.ts';
import { versionHeading } from '#register/actors/fields/version.rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { askLink } from '../../../../test/harness/claim-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import {
  exported,
  mailedTo,
  openMail,
  rowNames,
  saveView,
  sendMail,
} from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { listViewWords } from '../saved-views/messages.ts';
import { cellFaults, tableRefusals, tableWords as words } from './messages.ts';

const table = '/territoire/acteurs';
const list = `Nom,Type,Commune,Site,Domaines
Algolab,PME,Brest,https://algolab.example,energy
Bioxa,Start-up,Rennes,https://bioxa.example,health
Cobalt,Start-up,Brest,,
`;

/** Three imported organisations, and a private column `col_1`. */
async function start(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, list));
  const column = { label: { fr: 'Cotisation secrète', en: '' }, type: 'number' } as const;
  await record(
    { ...world.ctx, author: { kind: 'system', id: 'test', mandateId: null } },
    { event: 'column.added', subject: 'register/column' },
    (tx) => createColumn(tx, world.ctx, column, { at: world.ctx.now() }),
  );
  return lead;
}

const column = async (reader: Visitor, key: string) => (await rowsOf(reader)).map((row) => row.cells[key]);

onPeople(
  'a paste saves the right cells as one change, and its undo brings the sources back',
  async (world) => {
    const lead = await start(world);
    const before = await rowsOf(lead);
    const profile = await findActor(world.ctx, 'algolab');
    const headcount = Object.keys(before[0]?.cells ?? {}).find((key) => key.startsWith('headcount')) ?? '';
    const entries = async () => JSON.stringify(await sqlOn(world, 'select event, data from journal.entry'));
    const count = JSON.parse(await entries()).length;
    world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
    const pasted = await save(
      lead,
      [
        before[0],
        { name: 'Algo <b>', commune: 'Sète', domains: 'Santé', col_1: '987654', [headcount]: '42' },
      ],
      [before[1], { commune: 'Nulle part', [headcount]: '4,5', website: '', turnover: '1' }],
      [null, { name: 'Dynamo', kind: 'PME', commune: 'Mèze', col_1: 'beaucoup' }],
      [null, { name: 'Éole' }],
      [null, { name: 'COBALT SAS', kind: 'PME' }],
    );
    assert.equal(
      pasted.message,
      '6 cellules modifiées, 1 organisation ajoutée. 6 cellules non enregistrées.',
    );
    assert.deepEqual(
      pasted.rows.map(({ row, faults }) => [row !== null, ...Object.keys(faults)]),
      [[true], [true, 'commune', headcount, 'turnover'], [true, 'col_1'], [false, 'kind'], [false, 'name']],
    );
    assert.deepEqual(await column(lead, 'commune'), ['Sète', 'Rennes', 'Brest', 'Mèze']);
    assert.deepEqual(await column(lead, headcount), ['42', '', '', '']);
    assert.equal(JSON.parse(await entries()).length, count + 1);
    assert.doesNotMatch(await entries(), /987654|Cotisation/);
    assert.match((await world.visitor().get('/acteurs/dynamo')).text, /Saisie de l’équipe/);
    assert.equal((await save(lead, [before[2], { commune: 'Brest' }])).undo, null);
    assert.equal(JSON.parse(await entries()).length, count + 1);

    assert.equal((await undo(lead, pasted)).removed?.length, 1);
    assert.deepEqual(await rowsOf(lead), before);
    assert.deepEqual(await findActor(world.ctx, 'algolab'), profile);
    assert.deepEqual((await undo(lead, pasted)).rows, []);
    assert.equal((await lead.post(`${table}/cellules.json`, { rows: '[1]' })).status, 400);
  },
);

onPeople('only an empty text clears a cell: a formula’s error or « NC » is marked', async (world) => {
  const lead = await start(world);
  const [empty] = await rowsOf(lead);
  const headcount = Object.keys(empty?.cells ?? {}).find((key) => key.startsWith('headcount')) ?? '';
  await save(lead, [empty, { col_1: '5', [headcount]: '12' }]);
  const before = await rowsOf(lead);
  const keys = ['col_1', headcount, 'website', 'domains', 'commune'];
  const all = (text: string) => Object.fromEntries(keys.map((key) => [key, text]));
  for (const text of ['#N/A', '#REF!', '#VALEUR!', '?', 'NA', 'NC']) {
    const { rows } = await save(lead, [before[0], all(text)], [before[2], all(text)]);
    const marked = all(cellFaults.NO_VALUE.fr(text));
    assert.deepEqual(
      rows.map((row) => row.faults),
      [marked, marked],
    );
  }
  const form = await lead.get(`${table}/selection/valeur?selection=lignes&ligne=${empty?.key}&champ=col_1`);
  const { action, fields } = form.form(words.save.fr);
  const bulk = await lead.post(action, { ...fields, value: '#N/A' });
  assert.deepEqual([bulk.status, bulk.form(words.save.fr).fields['value']], [422, '#N/A']);
  assert.match(bulk.text, /#N\/A\s» n’est pas accepté/);
  assert.deepEqual(await rowsOf(lead), before);
  await save(lead, [before[0], all(' \u200b')]);
  const [cleared] = await rowsOf(lead);
  assert.deepEqual(
    keys.map((key) => cleared?.cells[key]),
    ['', '', '', '', ''],
  );
});

onPeople('the second to change a cell is told; an undo names what changed since', async (world) => {
  const lead = await start(world);
  const editor = await world.enter('mandate/territory-editor');
  const [algolab, bioxa] = await rowsOf(lead);
  const first = await save(
    editor,
    [algolab, { commune: 'Sète', col_1: '5' }],
    [null, { name: 'Dynamo', kind: 'PME' }],
  );
  await saveForm(editor, '/acteurs/bioxa/modifier', { website: '' });
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  const second = await save(
    lead,
    [algolab, { commune: 'Mèze', kind: 'Start-up' }],
    [bioxa, { website: 'b.example' }],
  );
  assert.deepEqual(
    second.rows.map((one) => one.faults),
    [
      { commune: cellFaults.CHANGED.fr('Contributeur 1 (fictif)', 'Sète') },
      { website: cellFaults.CHANGED.fr('Contributeur 1 (fictif)', '') },
    ],
  );
  const blind = JSON.stringify([{ id: algolab?.id, cells: [{ column: 'commune', text: 'Mèze' }] }]);
  assert.deepEqual(
    JSON.parse((await lead.post(`${table}/cellules.json`, { rows: blind })).body).rows[0].faults,
    {
      commune: cellFaults.CHANGED.fr('Contributeur 1 (fictif)', 'Sète'),
    },
  );
  await save(lead, [second.rows[0]?.row, { commune: 'Mèze' }], [first.rows[1]?.row, { col_1: '1' }]);
  const undone = await undo(editor, first);
  assert.equal(undone.message, `${words.undone.fr} ${words.skipped.fr('Dynamo, Algolab (Commune)')}`);
  assert.deepEqual(await column(lead, 'commune'), ['Mèze', 'Rennes', 'Brest', '']);
  assert.deepEqual(await column(lead, 'col_1'), ['', '', '', '1']);
  const history = await lead.get(`${table}/historique`);
  assert.match(history.text, /Algolab \(Commune\) : Sète → Mèze.*Annulée par Contributeur 1/s);

  const stranger = await territoryLead(world, 'Armor', 'armor@example.org');
  assert.equal((await save(stranger, [algolab, { name: 'Pris' }])).rows[0]?.row, null);
  assert.equal((await stranger.post(second.undo ?? '', {})).status, 404);
  assert.deepEqual(await rowsOf(stranger), []);
});

onPeople('without scripts: filters, columns, views, exports, bulk actions and their undo', async (world) => {
  const lead = await start(world);
  const [algolab, bioxa, cobalt] = await rowsOf(lead);
  await save(lead, [algolab, { col_1: '10' }], [bioxa, { col_1: '9' }]);
  const names = async (query: string) => rowNames(await lead.get(`${table}?${query}`));
  assert.deepEqual(await names('tri=col_1'), ['Bioxa', 'Algolab', 'Cobalt']);
  assert.deepEqual(await names('kind=startup&tri=-name'), ['Cobalt', 'Bioxa']);
  assert.deepEqual(await names('commune=29019&col_1-min=10'), ['Algolab']);
  assert.deepEqual(await names('domains=unknown'), ['Cobalt']);
  assert.deepEqual(await names('q=biox'), ['Bioxa']);
  const headcount = Object.keys(cobalt?.cells ?? {}).find((key) => key.startsWith('headcount')) ?? '';
  assert.deepEqual(await names(`${headcount}-min=1`), []);
  await save(lead, [cobalt, { col_1: '2' }]);
  await save(lead, [bioxa, { [headcount]: '3' }]);
  assert.deepEqual(await names('tri=col_1'), ['Cobalt', 'Bioxa', 'Algolab']);
  assert.deepEqual(await names(`${headcount}-min=1`), ['Bioxa']);
  assert.deepEqual(await names('tri=-commune'), ['Bioxa', 'Algolab', 'Cobalt']);

  const query = 'col_1-min=10&colonne=name&colonne=col_1';
  const view = await saveView(lead, `${table}?${query}`, 'Gros cotisants');
  assert.equal(view.root.querySelector('.view-tabs [aria-current]')?.text, 'Gros cotisants');
  for (const format of ['xlsx', 'csv'] as const)
    assert.deepEqual(
      (await exported(lead, view, format)).map(({ [versionHeading.fr]: _, ...row }) => row),
      [{ [words.id.fr]: 'algolab', Nom: 'Algolab', 'Cotisation secrète': '10' }],
    );
  assert.doesNotMatch((await world.visitor().get('/vues')).text, /cotisants/);
  assert.doesNotMatch(JSON.stringify(await sqlOn(world, 'select data from journal.entry')), /cotisants|-min/);
  const left = await lead.send((await lead.follow(view, listWords.editView)).form(listViewWords.delete));
  assert.deepEqual([left.status, left.root.querySelectorAll('.view-tabs a[href*=onglet]').length], [200, 0]);

  const open = (action: string, more = '') =>
    lead.get(`${table}/selection/${action}?selection=lignes&ligne=${algolab?.key}_${cobalt?.key}${more}`);
  const send = (form: SeenPage, fields: Record<string, string>) => {
    const { action, fields: held } = form.form(words.save.fr);
    return lead.post(action, { ...held, ...fields });
  };
  const sectors = async () => (await column(lead, 'domains')).join('|');
  const stale = await open('valeur');
  await send(await open('valeur'), { value: 'health', mode: 'add' });
  assert.equal(await sectors(), 'Énergie ; Santé|Santé|Santé');
  assert.ok((await send(stale, { value: 'energy' })).text.includes(tableRefusals.SELECTION_CHANGED.fr));
  await send(await open('valeur'), { value: 'health', mode: 'remove' });
  assert.equal(await sectors(), 'Énergie|Santé|');
  const replaced = await send(await open('valeur'), { value: 'health', mode: 'replace' });
  assert.equal(await sectors(), 'Santé|Santé|Santé');
  assert.ok((await lead.submit(replaced, words.undo.fr)).text.includes(words.undone.fr));
  assert.equal(await sectors(), 'Énergie|Santé|');
  const wrong = await send(await open('valeur', '&champ=col_1'), { value: 'beaucoup' });
  assert.deepEqual([wrong.status, wrong.form(words.save.fr).fields['value']], [422, 'beaucoup']);

  const confirmations = async () =>
    (await sqlOn(world, 'select id from register.standing_confirmation')).length;
  const confirmed = await lead.submit(await open('confirmation'), words.confirm.fr);
  assert.equal(await confirmations(), 2);
  await lead.submit(confirmed, words.undo.fr);
  assert.equal(await confirmations(), 0);

  const form = await open('archivage');
  await lead.submit(form, words.archive.fr, { [editWords.reason.fr]: 'Parties' });
  assert.deepEqual(rowNames(await lead.submit(form, words.archive.fr)), ['Bioxa']);
  const restoring = await lead.get('/territoire/archives/selection/restauration?selection=tout');
  const restored = await lead.submit(restoring, words.restore.fr);
  assert.equal(rowNames(restored).length, 3);
  assert.deepEqual(rowNames(await lead.submit(restored, words.undo.fr)), ['Bioxa']);
  assert.match((await lead.get('/territoire/archives')).text, /Algolab.*Parties.*Cobalt/s);

  await askLink(world.visitor(), 'bioxa', 'anne@bioxa.example');
  await askLink(world.visitor(), 'bioxa', 'inconnu@ailleurs.example');
  await sendMail(lead, await openMail(lead, await lead.get(table), 'tout'));
  assert.deepEqual(await mailedTo(world), ['anne@bioxa.example']);
});
