import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { declaredSeals, journalHead, listEntries, verifyJournal, verifyTable } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId, newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { importStockText } from '../../../../test/harness/import-stock-text.ts';
import { decideAll, itemKeys } from '../../../../test/harness/inbox-steps.ts';
import {
  establishmentColumns,
  establishmentRow,
  siretOf,
  stockCsv,
  unitColumns,
  unitRow,
} from '../../../../test/harness/stock-files.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { foldStoredDistricts } from '../actors/districts.actions.ts';
import { enterFacts } from '../actors/values.actions.ts';
import { editionSource } from '../sources/reference.rules.ts';
import { storeDecisions } from './proposals.actions.ts';
import { listProposals } from './proposals.queries.ts';

// An actor of the example; its moves are invented.
const siren = '200040715';
const profile = '/acteurs/grenoble-alpes-metropole';
const name = 'Grenoble-Alpes Métropole';
const path = '/territoire/a-traiter?origine=sirene';
const team = (world: World) => world.enter('mandate/territory-editor');

async function headOfficeIn(world: World, code: string, town: string, publishedOn: string) {
  const siret = siretOf(siren, 1);
  const head = {
    siren,
    nic: siret.slice(9),
    siret,
    codeCommuneEtablissement: code,
    libelleCommuneEtablissement: town,
  };
  for (const file of [
    stockCsv(unitColumns, [unitRow({ siren, sigleUniteLegale: publishedOn })]),
    stockCsv(establishmentColumns, [establishmentRow(head)]),
  ])
    assert.ok((await importStockText(world.ctx, file, { publishedOn })).result.ok);
}

async function storedCommune({ ctx }: World) {
  const { rows } = await sql`select commune, commune_code from register.actor where siren = ${siren}`.execute(
    ctx.db,
  );
  return Object.values(rows[0] ?? {});
}

/** Writes what version bd009a60 wrote for an answer to a move to « PARIS 12 »: the district's code, sealed. */
async function answerAsReleased(world: World, answer: 'accepted' | 'refused') {
  await headOfficeIn(world, '75112', 'PARIS 12', '2026-11-01');
  const [move] = await listProposals(world.ctx.db);
  assert.equal(move?.kind, 'moved');
  const by = { mandateId: exampleId('mandate/territory-editor'), at: world.ctx.now() };
  const { actorId, edition } = move;
  const valueId = answer === 'accepted' ? newId(by.at) : null;
  const event = { event: 'reference.answered', subject: `register/actor/${actorId}` };
  await record(world.ctx, event, async (tx) => {
    await sql`update sirene.establishment set commune_code = '75112'`.execute(tx);
    if (valueId !== null) {
      const content = { name: 'PARIS 12', code: '75112' };
      const fact = {
        id: valueId,
        actorId,
        field: 'commune',
        content,
        source: editionSource(edition),
      } as const;
      await enterFacts(tx, [fact], { ...by, shown: 'chosen' });
      await sql`update register.actor set commune = 'PARIS 12', commune_code = '75112' where id = ${actorId}`.execute(
        tx,
      );
    }
    await storeDecisions(
      tx,
      [{ id: newId(by.at), proposal: { ...move, said: '75112' }, valueId }],
      answer,
      by,
    );
    return ok(null);
  });
}

story('a move to a district enters its commune, and another district of it is no move', async (world) => {
  const editor = await team(world);
  for (const [month, district, next, town, code, epci] of [
    [1, '75112', '75120', 'Paris', '75056', '200054781'],
    [2, '69383', '69381', 'Lyon', '69123', '200046977'],
    [3, '13202', '13216', 'Marseille', '13055', '200054807'],
  ] as const) {
    await headOfficeIn(world, district, `${town.toUpperCase()} 2`, `2026-0${month}-01`);
    await decideAll(editor, 'origine=sirene', 'accept', { show: true });
    assert.deepEqual(await storedCommune(world), [town, code]);
    await headOfficeIn(world, next, `${town.toUpperCase()} 1`, `2026-0${month}-15`);
    assert.deepEqual(itemKeys(await editor.get(path)), [], town);
    for (const asked of [code, district]) {
      const list = await editor.get(`/acteurs?commune=${asked}`);
      assert.ok(list.root.querySelector(`.card-title a[href="${profile}"]`), asked);
      const dashboard = await editor.get(`/acteurs/tableau?perimetre=commune-${asked}`);
      assert.equal(
        dashboard.root.querySelector('#perimetre [selected]')?.getAttribute('value'),
        `commune-${code}`,
      );
    }
    assert.match((await editor.get('/acteurs/carte.csv')).body, new RegExp(`${code}.${town}.${epci}`));
  }
});

story(
  'a district stored by the last release is repaired once, in the journal, with the seals intact',
  async (world) => {
    await answerAsReleased(world, 'accepted');
    const visitor = world.visitor();
    assert.doesNotMatch((await visitor.get('/acteurs/carte.csv')).body, /200054781/, 'outside its métropole');

    await foldStoredDistricts(world.ctx);
    assert.deepEqual(await storedCommune(world), ['Paris', '75056']);
    assert.match((await visitor.get('/acteurs/carte.csv')).body, /75056.Paris.200054781/);
    assert.match((await visitor.get('/acteurs?commune=75056')).text, new RegExp(name));
    assert.doesNotMatch((await visitor.get(`${profile}/valeurs`)).text, /PARIS 12|75112/);
    assert.match((await visitor.get(`/repertoire/${siren}.json`)).body, /"communeCode": ?"75056"/);
    const [entry] = await listEntries(world.ctx, { limit: 1 });
    assert.deepEqual([entry?.event, entry?.authorKind], ['districts.folded', 'system']);
    await foldStoredDistricts(world.ctx);
    assert.equal(await journalHead(world.ctx), entry?.hash, 'nothing is left to repair');

    assert.equal((await verifyJournal(world.ctx)).intact, true);
    for (const seal of (await declaredSeals()).filter((one) => one.name.startsWith('register.')))
      assert.deepEqual((await verifyTable(world.ctx, seal)).faults, [], seal.name);

    const editor = await team(world);
    const page = await editor.get(path);
    assert.deepEqual(itemKeys(page), []);
  },
);

story('a move to a district that was refused under the last release stays refused', async (world) => {
  await answerAsReleased(world, 'refused');
  assert.deepEqual(itemKeys(await (await team(world)).get(path)), []);
});
