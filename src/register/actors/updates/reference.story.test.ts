import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { importStockText } from '../../../../test/harness/import-stock-text.ts';
import { decide, decideAll, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import {
  type EstablishmentCells,
  establishmentColumns,
  establishmentRow,
  siretOf,
  stockCsv,
  type UnitCells,
  unitColumns,
  unitRow,
} from '../../../../test/harness/stock-files.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { keptProposals } from './proposals.queries.ts';

// SIREN of actors of the example; what is said of them here is invented.
const metro = '200040715';
const grain = '423244300';
const path = '/territoire/a-traiter?origine=sirene';
const team = (world: World) => world.enter('mandate/territory-editor');

type Edition = { units: readonly UnitCells[]; shops?: readonly EstablishmentCells[]; on: string };

async function edition(world: World, { units, shops = [], on }: Edition): Promise<void> {
  const file = stockCsv(unitColumns, units.map(unitRow));
  assert.ok((await importStockText(world.ctx, file, { publishedOn: on })).result.ok);
  if (shops.length === 0) return;
  const other = stockCsv(establishmentColumns, shops.map(establishmentRow));
  assert.ok((await importStockText(world.ctx, other, { publishedOn: on })).result.ok);
}

const open = (visitor: Visitor, query = '') => openItem(visitor, 'sirene', query);

story('without a reference the page says what to import; it is the team’s alone', async (world) => {
  const editor = await team(world);
  const page = await editor.get(path);
  assert.match(page.text, /Aucune organisation n’a de SIREN présent dans le répertoire importé/);
  assert.match(page.text, /totem register import --legal-units/);
  assert.match((await editor.get(`/en${path}`)).text, /Sirene update/);
  assert.match((await world.visitor().get(path)).path, /^\/connexion/);
  const member = await world.enter('mandate/expert');
  assert.equal((await member.get(path)).status, 403);
});

story(
  'a closure is proposed, changes nothing, is accepted with the edition as its source, and taken back',
  async (world) => {
    await edition(world, {
      units: [{ siren: metro, etatAdministratifUniteLegale: 'C', dateDebut: '2026-06-30' }],
      on: '2026-11-01',
    });
    const visitor = world.visitor();
    const before = await visitor.get('/acteurs/grenoble-alpes-metropole');
    assert.doesNotMatch(before.text, /Fin d’activité|Activité terminée/);
    const editor = await team(world);
    const page = await open(editor);
    assert.match(page.text, /Cessées/);
    assert.match(page.text, /cessée le 30 juin 2026/);
    assert.match(page.text, /Base Sirene, StockUniteLegale, 1er novembre 2026/);
    assert.doesNotMatch((await visitor.get('/acteurs/grenoble-alpes-metropole')).text, /30 juin 2026/);

    const done = await decide(editor, page, 'accept');
    assert.match(done.text, /Accepté : Grenoble-Alpes Métropole/);
    assert.match((await visitor.get('/acteurs/grenoble-alpes-metropole')).text, /30 juin 2026/);
    const values = await visitor.get('/acteurs/grenoble-alpes-metropole/valeurs');
    assert.match(
      values.text,
      /30 juin 2026 .*lu dans la source.* Base Sirene, StockUniteLegale, INSEE, 1er novembre 2026/,
    );
    assert.deepEqual(itemKeys(done), []);

    const undone = await undo(editor, done);
    assert.match(undone.text, /Décision annulée/);
    assert.match(undone.text, /Cessées/, 'the reference still says so: it comes back');
    assert.doesNotMatch((await visitor.get('/acteurs/grenoble-alpes-metropole')).text, /30 juin 2026/);
    const { rows } = await sql<{
      count: number;
    }>`select count(*)::int as count from register.value_withdrawal`.execute(world.parts.database);
    assert.equal(rows[0]?.count, 1, 'withdrawn by a row, not erased');
  },
);

story('what is refused is not asked again while the reference says the same', async (world) => {
  const closed = (on: string) => [{ siren: metro, etatAdministratifUniteLegale: 'C', dateDebut: on }];
  await edition(world, { units: closed('2026-06-30'), on: '2026-11-01' });
  const editor = await team(world);
  const refused = await decide(editor, await open(editor), 'refuse');
  assert.deepEqual(itemKeys(refused), []);
  await edition(world, {
    units: closed('2026-06-30').map((one) => ({ ...one, sigleUniteLegale: 'X' })),
    on: '2026-12-01',
  });
  assert.deepEqual(itemKeys(await editor.get(path)), []);
  await edition(world, { units: closed('2026-09-30'), on: '2027-01-01' });
  const again = await open(editor);
  assert.match(again.text, /cessée le 30 septembre 2026/);
  assert.match((await undo(editor, refused)).text, /Décision annulée/);
  await undo(editor, await decide(editor, await open(editor), 'amend', { active_until: '15/09/2026' }));
  assert.equal((await keptProposals(world.ctx)).proposals[0]?.to, '2026-09-30', 'both dates were withdrawn');
});

story(
  'a name is told to change only after it was read once; the new one is found by search',
  async (world) => {
    await edition(world, {
      units: [{ siren: grain, denominationUniteLegale: 'GRAVIT INNOVATION' }],
      on: '2026-11-01',
    });
    const editor = await team(world);
    const first = await editor.get(path);
    assert.match(first.text, /Données Sirene à enregistrer pour 1 unité légale/);
    assert.deepEqual(itemKeys(first), []);
    const read = await editor.submit(first, 'Enregistrer les données actuelles');
    assert.match(read.text, /Données Sirene enregistrées pour 1 unité légale/);
    assert.doesNotMatch(read.text, /Données Sirene à enregistrer/);
    await edition(world, {
      units: [{ siren: grain, denominationUniteLegale: 'LINKSIUM ALPES' }],
      on: '2026-12-01',
    });
    const page = await open(editor);
    assert.match(page.text, /Renommées/);
    assert.match(page.text, /GRAVIT INNOVATION/);
    assert.match(page.text, /LINKSIUM ALPES \(serait ajouté aux autres noms\)/);
    await decide(editor, page, 'accept');
    const found = await world.visitor().get('/acteurs?q=linksium alpes');
    assert.match(found.text, /1 /);
    assert.ok(
      found.root
        .querySelectorAll('.card-title a')
        .some((one) => one.getAttribute('href') === '/acteurs/grain-incubateur'),
    );
  },
);

story('a move that the rule of values would not show says so, and the team may choose it', async (world) => {
  await edition(world, {
    units: [{ siren: metro }],
    shops: [
      {
        siret: siretOf(metro, 1),
        codeCommuneEtablissement: '38421',
        libelleCommuneEtablissement: 'SAINT MARTIN D HERES',
      },
    ],
    on: '2020-11-01',
  });
  const editor = await team(world);
  const page = await open(editor);
  assert.match(page.text, /Déménagées.*Saint-Martin-d['’]Hères/);
  assert.match(page.text, /La page afficherait encore « Grenoble \(38185\) »/);
  const done = await decide(editor, page, 'accept');
  assert.match(done.text, /Une autre source reste affichée pour : Grenoble-Alpes Métropole \(Commune\)/);
  await decide(editor, await undo(editor, done), 'amend', { show: true });
  assert.match(
    (await world.visitor().get('/acteurs/grenoble-alpes-metropole')).text,
    /Saint-Martin-d['’]Hères/,
  );
});

story(
  'an end that the reference contradicts is withdrawn, and comes back when that is undone',
  async (world) => {
    await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), id, 'active_until', '"2019"', source_id, 'S', '2026-11-23', now() from register.actor where siren = ${metro}`.execute(
      world.parts.database,
    );
    await sql`update register.actor set active_until = '2019' where siren = ${metro}`.execute(
      world.parts.database,
    );
    await edition(world, { units: [{ siren: metro }], on: '2026-11-01' });
    const editor = await team(world);
    const page = await open(editor);
    assert.match(page.text, /De nouveau actives/);
    const done = await decide(editor, page, 'accept');
    assert.doesNotMatch((await world.visitor().get('/acteurs/grenoble-alpes-metropole')).text, /2019/);
    const undone = await undo(editor, done);
    assert.match((await world.visitor().get('/acteurs/grenoble-alpes-metropole')).text, /2019/);
    assert.match(undone.text, /De nouveau actives/);
  },
);

story(
  'on 1 January 2027 the activities page shows the NAF 2025 codes that Sirene gave before',
  async (world) => {
    const units = (code: string) =>
      [metro, grain].map((siren) => ({ siren, activitePrincipaleNAF25UniteLegale: code }));
    const shown = async (query = '') => (await world.visitor().get(`/acteurs/activites${query}`)).text;
    await edition(world, { units: units(''), on: '2026-10-01' });
    const editor = await team(world);
    await editor.submit(await editor.get(path), 'Enregistrer les données actuelles');
    world.at('2026-12-31T23:00:00Z');
    assert.match(await shown(), /J · .*GRAIN 62\.01Z/, 'no NAF 2025 code is known: the earlier ones stay');
    assert.match(await shown('?nomenclature=NAF2025'), /Aucun code dans cette nomenclature/);

    await edition(world, { units: units('62.10Y'), on: '2026-12-01' });
    assert.match(await shown(), /Organisations dont le code est connu : 2 sur.*K · .*GRAIN 62\.10Y/);
    assert.match(await shown('?nomenclature=NAFRev2'), /J · .*GRAIN 62\.01Z/);
    world.at('2026-12-31T22:59:00Z');
    assert.match(await shown(), /J · .*GRAIN 62\.01Z/, 'it is still 2026 in Paris');

    world.at('2027-01-15T09:00:00Z');
    const switched = units('').map((one) => ({
      ...one,
      activitePrincipaleUniteLegale: '62.10Y',
      nomenclatureActivitePrincipaleUniteLegale: 'NAF2025',
    }));
    await edition(world, { units: switched, on: '2027-01-01' });
    assert.match(await shown(), /K · .*GRAIN 62\.10Y/, 'before the team accepts the new codes');
  },
);

story(
  'the switch to NAF 2025 is accepted for everybody in one act, and both codes stay readable',
  async (world) => {
    const units = [{ siren: metro }, { siren: grain }];
    await edition(world, { units, on: '2026-11-01' });
    const editor = await team(world);
    await editor.submit(await editor.get(path), 'Enregistrer les données actuelles');
    const switched = units.map((one) => ({
      ...one,
      activitePrincipaleUniteLegale: '62.10Y',
      nomenclatureActivitePrincipaleUniteLegale: 'NAF2025',
      activitePrincipaleNAF25UniteLegale: '',
    }));
    world.at('2027-01-15T09:00:00Z');
    await edition(world, { units: switched, on: '2027-01-01' });
    const later = await team(world);
    const page = await open(later);
    assert.match(page.text, /Passage à une autre nomenclature/);
    assert.match(page.text, /62\.01Z NAF rév\. 2/);
    await undo(later, await decideAll(later, 'origine=sirene&type=recoded', 'accept'));
    const done = await decideAll(later, 'origine=sirene&type=recoded', 'accept');
    const both = await later.get('/acteurs/grenoble-alpes-metropole');
    assert.match(both.text, /62\.10Y NAF 2025.*62\.01Z NAF rév\. 2/, 'both codes are readable');
    const switchedTo = await world.visitor().get('/acteurs/activites?section=J');
    assert.match(switchedTo.text, /Organisations dont le code est connu : 2 sur \d+/);
    assert.match(
      switchedTo.text,
      /K · .*\(2\)/,
      'the letter of another nomenclature is not looked for in this one',
    );
    assert.doesNotMatch(switchedTo.text, /62\.01Z/);
    const before = await world.visitor().get('/acteurs/activites?nomenclature=NAFRev2&section=J');
    assert.match(before.text, /J · .*GRAIN 62\.01Z/);
    assert.doesNotMatch(before.text, /62\.10Y/);
    assert.match(done.text, /Accepté : 2 éléments/);
    assert.deepEqual(itemKeys(done), []);
  },
);

story('a unit that opposes leaves a trace without what is masked', async (world) => {
  await edition(world, { units: [{ siren: metro, sigleUniteLegale: 'GAMSECRET' }], on: '2026-11-01' });
  const editor = await team(world);
  await editor.submit(await editor.get(path), 'Enregistrer les données actuelles');
  await edition(world, {
    units: [{ siren: metro, statutDiffusionUniteLegale: 'P', sigleUniteLegale: 'GAMSECRET' }],
    on: '2026-12-01',
  });
  const page = await open(editor);
  assert.match(page.text, /Passées en diffusion partielle/);
  const done = await decide(editor, page, 'accept');
  assert.match(done.text, /Accepté : Grenoble-Alpes Métropole/);
  const { rows } = await sql<{
    all: string;
  }>`select (select jsonb_agg(d)::text from register.reference_decision d)
    || (select jsonb_agg(r)::text from register.unit_reading r) || (select jsonb_agg(e)::text from journal.entry e) as all`.execute(
    world.parts.database,
  );
  assert.doesNotMatch(rows[0]?.all ?? 'GAMSECRET', /GAMSECRET/);
});

story('two people who answer at once answer once', async (world) => {
  await edition(world, {
    units: [{ siren: metro, etatAdministratifUniteLegale: 'C', dateDebut: '2026-06-30' }],
    on: '2026-11-01',
  });
  const editor = await team(world);
  const lead = await world.enter('mandate/territory-lead');
  const page = await open(editor);
  const other = await open(lead);
  await decide(editor, page, 'refuse');
  const late = await decide(lead, other, 'accept');
  assert.equal(late.status, 409);
  assert.match(late.text, /a déjà traité cet élément.*n’a pas été enregistrée/);
  assert.doesNotMatch((await world.visitor().get('/acteurs/grenoble-alpes-metropole')).text, /30 juin 2026/);
});

story('undoing an accepted move brings back the town that the team had chosen', async (world) => {
  const editor = await world.enter('mandate/territory-lead');
  await saveForm(editor, '/acteurs/grenoble-alpes-metropole/modifier', { commune: 'Eybens' });
  const { id } = await storedRow(world, 'register.actor', { siren: metro });
  const chosen = () => storedRow(world, 'register.standing_choice', { actor_id: id, field: 'commune' });
  const { value_id } = await chosen();
  const shop = { siret: siretOf(metro, 1), codeCommuneEtablissement: '38421' };
  await edition(world, { units: [{ siren: metro }], shops: [shop], on: '2026-11-01' });
  const done = await decide(editor, await open(editor), 'amend', { show: true });
  await storedRow(world, 'register.actor', { id, commune_code: '38421' });
  await undo(editor, done);
  assert.equal((await chosen())['value_id'], value_id);
});
