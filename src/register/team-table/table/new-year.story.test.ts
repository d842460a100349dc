// What the team sees on 31 December is what it sees on 1 January.
import assert from 'node:assert/strict';
import { newId } from '#kit/base/ids.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { exported, openMail, rowNames, saveView, viewAddress } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';

const table = '/territoire/acteurs';
const members = '/territoire/adherents';
// An hour apart, on each side of midnight in Paris.
const [december, january] = ['2026-12-31T22:30:00Z', '2026-12-31T23:30:00Z'];

const list = `Nom,Type,Effectif 2023,Effectif 2025,Effectif 2026,CA 2025,CA 2026
Algolab,PME,,12,,1000000,
Bioxa,PME,,30,35,2000000,2500000
Cobalt,PME,,4,,300000,
Delta,PME,8,,,,
Eolia,Start-up,,2,,,
Fluvia,Start-up,,,,,
Givre,Start-up,,,,,
`;

const views = {
  Impayés: [`${table}?dues_paid_2026=no`, 'Algolab Bioxa Cobalt'],
  'À relancer': [`${table}?membership=unpaid`, 'Algolab Bioxa Cobalt'],
  'Non adhérents': [`${table}?membership=no`, 'Fluvia Givre'],
  'Gros CA': [`${table}?turnover-min=500000&tri=-turnover&colonne=turnover`, 'Bioxa Algolab'],
  'Sans 2024': [`${table}?kind=startup&headcount_2024-vide=oui&groupe=membership`, 'Eolia Fluvia Givre'],
  Cotisations: [`${members}?paiement=non`, 'Algolab Bioxa Cobalt'],
};

/** As earlier releases stored them, without a year. */
const releasedViews = {
  'Ancienne relance': [table, 'membership=unpaid', 'Algolab Bioxa Cobalt'],
  'Ancien CA': [table, 'turnover-max=500000', 'Cobalt'],
  'Anciens membres': [members, 'paiement=oui', 'Delta Eolia'],
};

async function start(world: World): Promise<Visitor> {
  world.at(december);
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, list));
  const rows = (await rowsOf(lead)).slice(0, 5);
  await save(
    lead,
    ...rows.map((row, rank): Parameters<typeof save>[1] => [
      row,
      {
        dues_2026: '100',
        dues_paid_2026: rank < 3 ? 'non' : 'oui',
        contact_email: `c${rank}@exemple.invalid`,
      },
    ]),
  );
  return lead;
}

/** A list's rows, count, totals and sums as the page shows them, and its export. */
async function read(reader: Visitor, address: string) {
  const page = await reader.get(address);
  assert.equal(page.status, 200, address);
  const shown = page.root.querySelectorAll('#list-count, #member-totals, .list table').map((one) => one.text);
  assert.ok(shown.length > 1, `${address} has rows`);
  return { names: rowNames(page).join(' '), shown, file: await exported(reader, page, 'csv') };
}

/** January's export may have more columns, for the new year. */
function assertSame(now: Awaited<ReturnType<typeof read>>, before: typeof now, address: string): void {
  assert.deepEqual([now.shown, now.file.length], [before.shown, before.file.length], address);
  for (const [rank, { 'Version (ne pas modifier)': _, ...cells }] of before.file.entries())
    assert.partialDeepStrictEqual(now.file[rank], cells, address);
}

onPeople('every saved view keeps its rows in January, and once the new year has data', async (world) => {
  const lead = await start(world);
  for (const [name, [address = '']] of Object.entries(views)) await saveView(lead, address, name);
  for (const [name, [path, query]] of Object.entries(releasedViews)) {
    const id = newId(world.ctx.now());
    await sqlOn(
      world,
      `insert into register.saved_view (id, slug, name_fr, name_en, picture, query, saved_at, author_id, territory_id, list_path)
       select '${id}', 'table-${id}', '${name}', '${name}', 'table', '${query}', saved_at, author_id, territory_id,
         nullif('${path}', '${table}') from register.saved_view limit 1`,
    );
  }
  const open = async () => {
    const opened = new Map<string, Awaited<ReturnType<typeof read>>>();
    for (const [name, [address = '', ...rest]] of Object.entries({ ...views, ...releasedViews })) {
      const view = await read(lead, await viewAddress(lead, address.replace(/\?.*/, ''), name));
      assert.equal(view.names, rest.at(-1), name);
      opened.set(name, view);
    }
    return opened;
  };
  const addresses = [table, `${table}?groupe=kind`, `${table}?membership=no`, members];
  const before = await open();
  for (const address of addresses) before.set(address, await read(lead, address));

  world.at(january);
  const after = await open();
  for (const address of addresses) after.set(address, await read(lead, address));
  for (const [name, one] of before) assertSame(after.get(name) ?? assert.fail(name), one, name);
  const mail = await openMail(lead, await lead.get(await viewAddress(lead, table, 'Impayés')), 'tout');
  mail.shows('Algolab', 'Bioxa', 'Cobalt');
  mail.lacks('Delta', 'Eolia');

  await saveForm(lead, `${members}/nouvelle`, { organisation: 'Givre', year: '2027' });
  await save(lead, [(await rowsOf(lead))[0], { headcount_2026: '14' }]);
  await open();
  assert.deepEqual(rowNames(await lead.get(`${table}?membership=unpaid`)), ['Givre']);
  assert.partialDeepStrictEqual((await exported(lead, await lead.get(table)))[1], {
    'Effectif 2025': '30',
    'Chiffre d’affaires 2025': '2000000',
    'Chiffre d’affaires 2026': '2500000',
  });
});

onPeople(
  'December’s export keeps its edits in January, and the panel has the latest figures',
  async (world) => {
    const lead = await start(world);
    const file = (await lead.get(`${table}.csv`)).body;
    world.at(january);
    const edited = file
      .replace(/^(algolab,.*,)Non payée,/m, '$1Payée,')
      .replace(/^(cobalt,.*?),4,/m, '$1,5,');
    const figures = () => sqlOn(world, 'select count(*)::int from register.actor_figure');
    const figuresBefore = await figures();
    await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, edited)));
    assert.deepEqual(
      (await readMemberships(world.ctx))
        .filter((one) => one.paid)
        .map((one) => `${one.organisation} ${one.year}`),
      ['Algolab 2026', 'Delta 2026', 'Eolia 2026'],
    );
    const [algolab, bioxa, cobalt, delta] = await rowsOf(lead);
    assert.deepEqual([cobalt?.cells['headcount_2025'], await figures()], ['5', figuresBefore]);

    const panel = async (key = '') => {
      const page = await lead.get(`${table}?fiche=${key}`);
      const values = page.root
        .querySelectorAll('.list-panel .record-value')
        .map((one) => one.text.replace(/\s/g, ''));
      return values.filter((text) => /20\d\d./.test(text));
    };
    assert.deepEqual(await panel(algolab?.key), ['Effectif202512', 'Chiffred’affaires20251000000€']);
    assert.deepEqual(await panel(bioxa?.key), ['Effectif202635', 'Chiffred’affaires20262500000€']);
    assert.deepEqual(await panel(delta?.key), ['Effectif20238']);
  },
);

story('the example’s lists and totals are the same on 1 January', async (world) => {
  const pages = {
    'territory-lead': ['/', '/acteurs/comparaison', '/acteurs/faits-entreprises', '/territoire/a-traiter'],
    'fund-manager': ['/financements/dossiers', '/financements/de-minimis'],
  };
  const look = async (moment: string) => {
    world.at(moment);
    const texts: Record<string, string | undefined> = {};
    for (const [mandate, addresses] of Object.entries(pages)) {
      const reader = await world.enter(`mandate/${mandate}`);
      for (const address of addresses) {
        const page = await reader.get(address);
        assert.equal(page.status, 200, address);
        texts[address] = page.root.querySelector('main')?.text;
      }
    }
    return { texts, groups: await read(await world.enter('mandate/territory-lead'), `${table}?groupe=kind`) };
  };
  const [before, after] = [await look(december), await look(january)];
  assert.deepEqual(after.texts, before.texts);
  assertSame(after.groups, before.groups, table);
});
