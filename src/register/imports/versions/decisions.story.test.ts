// A list's next version, a correction and an undo keep what the team decided about an organisation.
import assert from 'node:assert/strict';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { confirmImport } from '../../../../test/harness/import-steps.ts';
import { acceptCorrection } from '../../../../test/harness/inbox-steps.ts';
import { applied, leadInGrenoble, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

let files = 0;

/** Each file has another name, and so is another source. */
async function imported(lead: Visitor, head: string, rows: string[], answers = {}): Promise<SeenPage> {
  files += 1;
  return applied(lead, await previewed(lead, [head, ...rows].join('\n'), `liste-${files}.csv`, answers));
}

function daysLater(world: World, days: number): Promise<Visitor> {
  world.at(`${addDays(civilDay(world.ctx.now()), days)}T12:00:00Z`);
  return world.enter('mandate/territory-lead');
}

async function listed(world: World): Promise<unknown[]> {
  return (await storedRows(world, 'register.actor', { state: 'listed' })).map((one) => one['name']).sort();
}

async function staffOf(world: World, slug: string): Promise<number[]> {
  const rows = await sqlOn(
    world,
    `select number from register.standing_figure where actor_id = (select id from register.actor where slug = $1) order by rank`,
    [slug],
  );
  return rows.map((row) => Number(row['number']));
}

async function setAside(world: World, { path }: SeenPage): Promise<string[]> {
  const rows = await storedRows(world, 'register.import_row', {
    import_id: path.match(/[\da-f-]{36}/)?.[0],
    outcome: 'alert',
  });
  return rows.flatMap((row) => (row['remarks'] as { code: string }[]).map(({ code }) => code));
}

const head = 'Nom;Type;Ville;Secteur;Effectif 2025';
const others = ['Abrelo;PME;Meylan;Logiciel;5', 'Ubrac;PME;Meylan;Logiciel;6'];

for (const days of [0, 2]) {
  onPeople(`${days} days after a merge, a next version corrects both profiles' values`, async (world) => {
    let lead = await leadInGrenoble(world);
    await imported(lead, head, [...others, 'Molvia;PME;Grenoble;Santé;', 'Molvia Labs;PME;Meylan;Santé;12']);
    await mergeProfiles(lead, ['molvia', 'molvia-labs'], 'Molvia');
    const first = await storedRow(world, 'register.actor', { slug: 'molvia' });
    const shown = ({ name, commune, domains, subdomains, other_names }: typeof first): unknown[] => [
      name,
      commune,
      domains,
      subdomains,
      other_names,
    ];
    const now = async (): Promise<unknown[]> =>
      shown(await storedRow(world, 'register.actor', { slug: 'molvia' }));
    lead = await daysLater(world, days);
    await imported(lead, head, [...others, 'Molvia Labs;PME;Meylan;Santé;13', 'Molvia;PME;Grenoble;Santé;']);
    assert.deepEqual([await now(), await staffOf(world, 'molvia')], [shown(first), [13]]);
    const next = await imported(lead, head, [...others, 'Molvia;PME;Grenoble;Énergie;14']);
    await storedRow(world, 'register.actor', {
      name: 'Molvia',
      domains: ['energy'],
      other_names: ['Molvia Labs'],
    });
    assert.deepEqual(await staffOf(world, 'molvia'), [14]);
    await undo(lead, next);
    assert.deepEqual([await now(), await staffOf(world, 'molvia')], [shown(first), [13]]);
  });

  onPeople(`${days} days after a merge, the kept profile has its name and the list's news`, async (world) => {
    let lead = await leadInGrenoble(world);
    await imported(lead, head, [...others, 'Pirvo;PME;Meylan;Santé;60']);
    await saveForm(lead, '/acteurs/nouveau', {
      distinct: 'yes',
      name: 'Pirvo Systems',
      kind: 'sme',
      commune: 'Eybens',
    });
    await mergeProfiles(lead, ['pirvo-systems', 'pirvo'], 'Pirvo Systems');
    const kept = { slug: 'pirvo-systems', name: 'Pirvo Systems', commune: 'Eybens' };
    lead = await daysLater(world, days);
    const correction = await imported(lead, 'Nom;Effectif 2025', ['Pirvo;61']);
    assert.deepEqual(await staffOf(world, kept.slug), [61]);
    await undo(lead, correction);
    const next = await imported(lead, head, [...others, 'Pirvo;PME;Meylan;Santé;']);
    assert.deepEqual(await staffOf(world, kept.slug), []);
    await storedRow(world, 'register.actor', kept);
    await undo(lead, next);
    assert.deepEqual(await staffOf(world, kept.slug), [60]);
    await storedRow(world, 'register.actor', kept);
  });
}

onPeople('undoing a next version keeps a later merge, and a name that the team typed', async (world) => {
  const lead = await leadInGrenoble(world);
  const withFloor = `${head};Étage`;
  const floors = async (): Promise<unknown[]> =>
    (await storedRows(world, 'register.standing_own_value')).map((one) => one['value']).sort();
  const rows = (sector: string, staff: number, floor: string): string[] => [
    `Abrelo;PME;Meylan;${sector};5;Sud`,
    `Molvia;PME;Grenoble;${sector};;`,
    `Molvia Labs;PME;Meylan;${sector};${staff};${floor}`,
  ];
  await imported(lead, withFloor, rows('Santé', 12, 'Nord'));
  await saveForm(lead, '/acteurs/abrelo/modifier', { name: 'Abrelo Conseil' });
  const next = await imported(lead, withFloor, rows('Énergie', 13, 'Est'));
  await mergeProfiles(lead, ['molvia', 'molvia-labs'], 'Molvia');
  assert.deepEqual(await floors(), ['Est', 'Sud']);
  await undo(lead, next);
  assert.deepEqual(await listed(world), ['Abrelo Conseil', 'Molvia']);
  await storedRow(world, 'register.actor', { slug: 'molvia', domains: ['health'] });
  assert.deepEqual(await floors(), ['Nord', 'Sud']);
  assert.deepEqual(await staffOf(world, 'molvia'), [12]);
});

const described = 'Nom;Type;Ville;Site;Description;E-mail du contact';
const bystanders = ['Abrelo;PME;Meylan;;;', 'Ubrac;PME;Meylan;;;'];
const summary = 'Des capteurs pour les glaciers alpins.';

onPeople('a merged profile’s row that gets a new name stays with the kept profile', async (world) => {
  let lead = await leadInGrenoble(world);
  const rows = (first: string, second: string): string[] => [
    ...bystanders,
    `${first};PME;Meylan;;${summary};`,
    'Molvia;PME;Meylan;;;',
    `${second};PME;Meylan;;Des valves pour le cœur des sportifs.;`,
  ];
  await imported(lead, described, rows('Molvia Labs', 'Pirvo'));
  await saveForm(lead, '/acteurs/nouveau', { name: 'Pirvo Systems', kind: 'sme', distinct: 'yes' });
  await mergeProfiles(lead, ['molvia', 'molvia-labs'], 'Molvia');
  await mergeProfiles(lead, ['pirvo-systems', 'pirvo'], 'Pirvo Systems');
  for (const added of [[], ['Quintalis']]) {
    lead = await daysLater(world, 2);
    await imported(lead, described, [
      ...rows('Glacia', 'Cardiane'),
      ...added.map((name) => `${name};PME;Meylan;;;`),
    ]);
    assert.deepEqual(await listed(world), ['Abrelo', 'Molvia', 'Pirvo Systems', ...added, 'Ubrac']);
  }
});

const removals = {
  ARCHIVED: (_: World, lead: Visitor) => lead.post('/acteurs/jolvex/archiver', { reason: 'Erreur' }),
  LEFT_ON_REQUEST: async (world: World, lead: Visitor) => {
    const visitor = world.visitor();
    const form = await openLink(visitor, 'jolvex', 'zoe@jolvex.example');
    await visitor.submit(form, 'Demander le retrait de l’annuaire', { Pourquoi: 'Nous partons.' });
    await acceptCorrection(lead);
  },
};

for (const [code, remove] of Object.entries(removals))
  onPeople(`${code}: its row is set aside under a new name, in every later version`, async (world) => {
    const lead = await leadInGrenoble(world);
    const first = await imported(lead, described, [
      ...bystanders,
      `Jolvex;PME;Meylan;jolvex.example;${summary};zoe@jolvex.example`,
    ]);
    await remove(world, lead);
    const versions = [
      `Glacia;PME;Meylan;;${summary};zoe@jolvex.example`,
      'Jolvex;PME;Meylan;;Une autre description, assez longue.;',
      'Nivalis;PME;Meylan;;Une autre description, assez longue.;',
      'Seracor;PME;Eybens;jolvex.example;;',
      'Jolvex;PME;Eybens;;;',
    ];
    const later: SeenPage[] = [];
    for (const [rank, row] of versions.entries()) {
      later.push(
        await imported(lead, described, [`Abrelo;PME;Meylan;;Version ${rank};`, ...bystanders.slice(1), row]),
      );
      assert.deepEqual(await listed(world), ['Abrelo', 'Ubrac'], row);
      assert.ok((await setAside(world, later[rank] ?? first)).includes(code), row);
    }
    const rounds = ['Seracor;jolvex.example;2025-03-10;1 M€;Seed', 'Ubrac;;2025-03-10;2 M€;Seed'];
    later.push(await imported(lead, 'Entreprise;Site;Date;Montant;Tour', rounds, { newCompanies: 'public' }));
    assert.deepEqual(await listed(world), ['Abrelo', 'Ubrac']);

    for (const page of [...later.toReversed(), first]) await undo(lead, page);
    const again = await imported(lead, described, [...bystanders, 'Jolvex;PME;Meylan;;;']);
    assert.deepEqual([await listed(world), await setAside(world, again)], [['Abrelo', 'Ubrac'], [code]]);
  });

onPeople('a row that only resembles an archived organisation waits for a tick', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, described, [...bystanders, 'Talvenoris;PME;Meylan;;;']);
  await lead.post('/acteurs/talvenoris/archiver', { reason: 'Erreur' });
  const file = [described, ...bystanders, 'Talvenori;PME;Eybens;;;', 'Quintalis;PME;Meylan;;;'].join('\n');
  const preview = await previewed(lead, file, 'suivante.csv');
  assert.deepEqual(await setAside(world, preview), ['MAY_BE_REMOVED']);
  await confirmImport(lead, preview, [4]);
  assert.deepEqual(await listed(world), ['Abrelo', 'Quintalis', 'Talvenori', 'Ubrac']);
});

onPeople('a next version keeps the links to an organisation that is archived meanwhile', async (world) => {
  const lead = await leadInGrenoble(world);
  const linked = 'Nom;Type;Ville;Incubateur';
  await imported(lead, linked, ['Abrelo;PME;Meylan;Couveuse Alpine', 'Ubrac;PME;Meylan;']);
  const { id } = await storedRow(world, 'register.entered_relation');
  await lead.post('/acteurs/couveuse-alpine/archiver', { reason: 'Erreur' });
  await imported(lead, linked, ['Abrelo;PME;Meylan;Couveuse Alpine', 'Ubrac;PME;Eybens;']);
  assert.deepEqual(await listed(world), ['Abrelo', 'Ubrac']);
  await storedRow(world, 'register.entered_relation', { id });
});
