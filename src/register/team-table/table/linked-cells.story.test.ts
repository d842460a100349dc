// The columns whose values are stored outside the organisation: headcount brackets, the main contact, the year's membership.
import assert from 'node:assert/strict';
import { readContacts } from '#register/community/contacts/queries.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { eraseAddress } from '../../../../test/harness/community-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { importStockText } from '../../../../test/harness/import-stock-text.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { stockCsv, unitColumns, unitRow } from '../../../../test/harness/stock-files.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const table = '/territoire/acteurs';
const headcount = 'headcount_2025';

const column = async (reader: Visitor, key: string, query = '') =>
  (await rowsOf(reader, query)).map((row) => row.cells[key]);

/** Imports the table's own export, after this change to its text. */
async function importAgain(lead: Visitor, edit: (text: string) => string): Promise<void> {
  const file = edit((await lead.get(`${table}.csv`)).body);
  await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, file)));
}

onPeople(
  'a bracket, a contact and a membership are cells like the others, with their undo',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = `Nom,Type,SIREN,Effectif 2025\nAlgolab,PME,,10-19\nBioxa,PME,,12\nCobalt,PME,732829320,\nDelta,PME,,\n`;
    await confirmImport(lead, await judgeList(lead, list));
    assert.deepEqual(await column(lead, 'name', `${headcount}-vide=oui`), ['Cobalt', 'Delta']);
    const unit = unitRow({ siren: '732829320', trancheEffectifsUniteLegale: '02' });
    assert.ok((await importStockText(world.ctx, stockCsv(unitColumns, [unit]))).result.ok);
    const shown = ['10 à 19', '12', '3 à 5 (Sirene)', ''];
    assert.deepEqual(await column(lead, headcount), shown);
    assert.deepEqual(
      (await exported(lead, await lead.get(table))).map((row) => [
        row['Effectif 2025'],
        row['Tranche d’effectif'],
      ]),
      [
        ['', '10-19 (2025)'],
        ['12', ''],
        ['', '3-5 (Sirene)'],
        ['', ''],
      ],
    );
    for (const [query, names] of Object.entries({
      [`tri=${headcount}`]: 'Cobalt Algolab Bioxa Delta',
      [`${headcount}-min=10`]: 'Algolab Bioxa',
      [`${headcount}-max=15`]: 'Bioxa Cobalt',
      [`${headcount}-vide=oui`]: 'Delta',
    }))
      assert.equal((await column(lead, 'name', query)).join(' '), names, query);

    const [algolab, bioxa, cobalt, delta] = await rowsOf(lead);
    const typed = await save(
      lead,
      [algolab, { [headcount]: '14' }],
      [bioxa, { [headcount]: 'de 20 à 49 salariés' }],
      [cobalt, { [headcount]: '4' }],
    );
    assert.deepEqual(await column(lead, headcount), ['14', '20 à 49', '4', '']);
    assert.deepEqual(
      (await storedRows(world, 'register.standing_company_fact')).map((row) => row['number']).sort(),
      [14, 4],
    );
    await undo(lead, typed);
    assert.deepEqual(await column(lead, headcount), shown);

    const contacts = async () =>
      (await readContacts(world.ctx, 'all')).map((one) => [one.name, one.email, one.phone].join());
    const reached = await save(
      lead,
      [algolab, { contact_email: 'Zqmark@Exemple.invalid' }],
      [bioxa, { contact_email: 'pas une adresse' }],
    );
    assert.deepEqual(
      reached.rows.map((one) => Object.keys(one.faults)),
      [[], ['contact_email']],
    );
    await save(lead, [reached.rows[0]?.row, { contact_phone: '01 99 00 12 34' }]);
    assert.deepEqual(await column(lead, 'name', 'contact_phone-vide=non'), ['Algolab']);
    const cleared = await save(lead, [(await rowsOf(lead))[0], { contact_email: '', contact_phone: '' }]);
    assert.deepEqual([await contacts(), await column(lead, 'name', 'contact_phone-vide=non')], [[], []]);
    await undo(lead, cleared);
    assert.equal((await storedRows(world, 'register.contact')).length, 1);

    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Delta', dues: '50' });
    const terms = async () =>
      (await readMemberships(world.ctx)).map((one) => `${one.organisation} ${one.duesCents} ${one.paid}`);
    const joined = await save(lead, [bioxa, { dues_2026: '120,50 €' }], [delta, { dues_paid_2026: 'oui' }]);
    assert.deepEqual(await terms(), ['Bioxa 12050 false', 'Delta 5000 true']);
    assert.deepEqual(await column(lead, 'name', 'membership=unpaid'), ['Bioxa']);
    const left = await save(lead, [delta, { member_2026: 'non' }]);
    assert.deepEqual(await column(lead, 'name', 'membership=no'), ['Algolab', 'Cobalt', 'Delta']);
    await undo(lead, left);
    await undo(lead, joined);
    assert.deepEqual(await terms(), ['Delta 5000 false']);

    await importAgain(lead, (text) =>
      text
        .replace('01 99 00 12 34', '01 99 00 56 78')
        .replace(',12,', ',6-9,')
        .replace(/zqmark@exemple\.invalid(?=,01)/, 'zqmark@'),
    );
    assert.deepEqual(await contacts(), [',zqmark@exemple.invalid,01 99 00 56 78']);
    assert.deepEqual(
      [await terms(), await column(lead, headcount)],
      [['Delta 5000 false'], shown.with(1, '6 à 9')],
    );
    await eraseAddress(world, 'zqmark@exemple.invalid');
    assert.deepEqual(await tablesWith(world, 'zqmark', '01 99 00 12 34', '01 99 00 56 78'), []);
  },
);
