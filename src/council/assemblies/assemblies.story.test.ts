import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import { arrive, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { accepted, convenedSitting, laterOn, seatAssembly } from '../../../test/harness/own-council.ts';
import { newCouncil } from '../../../test/harness/real-assembly.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { listDeliberations } from '../deliberations/queries.ts';
import { findSitting } from '../sittings/sitting.queries.ts';

const second = '/assemblees/tregor';

/** The secretariat of « Tregor » also sits and presides. */
async function tregor(world: World, profile = 'common'): Promise<Visitor> {
  await laterOn(world, '2026-12-25T09:00:00Z');
  const clerk = await newCouncil(world, 'Tregor');
  await seatAssembly(clerk, 'Tregor', ['tregor@exemple.invalid', '', ''], profile);
  return clerk;
}

/** From the secretariat's desk, to which every button must lead back. */
async function adopt(clerk: Visitor, base: string): Promise<void> {
  await arrive(clerk, base, [1, 2]);
  let desk = await clerk.get(`${base}/secretariat`);
  for (const button of [
    'Ouvrir la séance',
    'Ouvrir le point 1',
    'Mettre aux voix le point 1',
    'Enregistrer le décompte',
    'Clore le scrutin du point 1',
    'Proclamer le résultat du point 1',
    'Lever la séance',
  ]) {
    const { action, fields } = desk.form(button);
    desk = await accepted(clerk, action, { ...fields, mode: 'ordinary' });
    assert.equal(desk.path, `${base}/secretariat`);
  }
}

for (const [profile, article] of [
  ['common', 'L2121-10 et L5211-1 CGCT'],
  ['commune', 'L2121-10 CGCT'],
  ['alsace_moselle', 'L2541-2 CGCT'],
  ['association', '1901'],
] as const)
  onPeople(`${profile}: a real sitting is not held before its convened time`, async (world) => {
    const clerk = await tregor(world, profile);
    const base = await convenedSitting(clerk, 'Soutien');
    assert.equal((await clerk.post(`${base}/defaut-de-quorum`, {})).status, 422);
    await arrive(clerk, base, [1, 2]);
    for (const moment of ['2026-12-25T18:00:00Z', '2026-12-31T17:29:00Z']) {
      await laterOn(world, moment);
      const page = await clerk.post(`${base}/ouverture`, {});
      assert.equal(page.status, 422);
      assert.match(page.text, new RegExp(`convocation, 31 décembre 2026 à 18:30\\. \\([^)]*${article}`));
    }
    await laterOn(world, '2026-12-31T17:30:00Z');
    await accepted(clerk, `${base}/ouverture`);
  });

onPeople(
  'two assemblies sit on one day, use one number, and each keeps its own pages and records',
  async (world) => {
    const other = await tregor(world);
    const main = await world.enter('mandate/council-secretariat');
    await accepted(main, '/conseil/assemblee', {
      name: 'Vannes',
      profile: 'common',
      seats: '1',
      sourceTitle: 'Arrêté',
    });
    const third = await newCouncil(world, 'Leon');
    await seatAssembly(third, 'Leon', ['leon@exemple.invalid', '', '']);
    const [port, canal] = [await convenedSitting(other, 'Port'), await convenedSitting(third, 'Canal')];
    await laterOn(world, '2026-12-31T17:30:00Z');
    assert.equal((await third.post(`${port}/presences`, { arrived: '1' })).status, 404);
    assert.equal((await third.post(`${second}/conseil/groupes/nouveau`, { name: 'Intrus' })).status, 403);
    for (const [clerk, base] of [
      [other, port],
      [third, canal],
    ] as const) {
      await adopt(clerk, base);
      const path = `${base.replace('seances', 'deliberations')}-point-1/numero`;
      const once = crypto.randomUUID();
      assert.match(
        (await accepted(clerk, path, { number: '2026_001', matterCode: '7.4', version: '0', once })).text,
        /2026_001/,
      );
    }
    const reader = world.visitor();
    assert.match((await reader.get('/assemblees')).text, /Vannes.*Leon.*Tregor/);
    assert.match((await reader.get('/conseil')).text, /délibérations de l’assemblée de Vannes/);
    for (const path of [
      'seances',
      'seances.ics',
      'seances.atom',
      'convocations',
      'deliberations',
      'deliberations.json',
      'formats.json',
    ]) {
      const { body } = await reader.get(`${second}/conseil/${path}`);
      assert.match(body, /seance-1/, path);
      assert.doesNotMatch(body, /seance-2/, path);
      assert.doesNotMatch((await reader.get(`/conseil/${path}`)).body, /seance-\d/, path);
    }
    for (const path of ['', '/membres', '/regles'])
      assert.match((await third.get(`${second}/conseil${path}`)).text, /Tregor/);
    assert.ok((await reader.get(port)).root.querySelector(`a[href="${second}/conseil/seances"]`));
    const { rows } = await sql`
    select distinct e.event, m.role from journal.entry e join people.mandate m on m.id = e.mandate_id
    where e.event in ('vote.closed', 'vote.proclaimed') order by 1`.execute(world.ctx.db);
    assert.deepEqual(rows, [
      { event: 'vote.closed', role: 'council_secretariat' },
      { event: 'vote.proclaimed', role: 'council_president' },
    ]);
  },
);

onPeople('a closed committee has no page for outsiders', async (world) => {
  const clerk = await tregor(world);
  await sql`update council.assembly set open_to = 'members'`.execute(world.parts.database);
  assert.doesNotMatch((await world.visitor().get('/assemblees')).text, /Tregor/);
  for (const path of ['', '/membres', '/regles', '/seances']) {
    assert.equal((await world.visitor().get(`${second}/conseil${path}`)).status, 404);
    assert.equal((await clerk.get(`${second}/conseil${path}`)).status, 200);
  }
  assert.equal((await clerk.get('/conseil/deliberation-passee')).status, 404);
});

onPeople('the workspace says what waits before and after a sitting, and by when', async (world) => {
  const clerk = await tregor(world);
  const base = await convenedSitting(clerk, 'Port');
  await draftSitting(clerk, { day: '2027-01-20' });
  const before = (await clerk.get('/mon-espace')).text;
  for (const task of [
    /Compléter et convoquer/,
    /14 janvier 2027/,
    /Tenir la séance/,
    /Répondre à la convocation/,
  ])
    assert.match(before, task);
  await laterOn(world, '2026-12-31T17:30:00Z');
  await adopt(clerk, base);
  const after = await clerk.get('/mon-espace');
  for (const task of [
    /Rédiger le procès-verbal/,
    /Envoyer aux communes/,
    /31 janvier 2027/,
    /Publier et transmettre .*, point 1\)/,
  ])
    assert.match(after.text, task);
  assert.doesNotMatch(after.text, /Tenir la séance/);
  const sending = (await openTasks(clerk, after)).find((one) => one.path.includes('/echeances'));
  assert.equal(sending?.root.querySelector('form[action$="/communications"]')?.closest('details'), null);
  for (const link of after.root.querySelectorAll('main a[href*="/conseil"]'))
    assert.equal((await clerk.get(link.getAttribute('href') ?? '')).status, 200, link.text);
});

onPeople(
  'a secretariat describes the groups and records a past deliberation from an offline source',
  async (world) => {
    const clerk = await tregor(world);
    const groups = { 'source-title': 'Registre', 'group-1-name': 'Côte', 'group-1-seats': '2' };
    assert.match(
      (await clerk.post('/conseil/groupes/description', groups)).text,
      /doit être égal au nombre de sièges.* 3\./,
    );
    assert.match(
      (await accepted(clerk, '/conseil/groupes/description', { ...groups, 'group-1-seats': '3' })).text,
      /Côte.*Registre/,
    );
    const past = {
      titleFr: 'Halle <b>',
      outcome: 'adopted',
      wordingFr: 'adopté',
      'source-1-title': 'Registre',
      against: '1',
      'position-1-group': 'Côte',
      'position-1-position': 'for',
    };
    for (const fault of [
      { for: '0' },
      { inOffice: '3', present: '4' },
      { date: '2030-01-01' },
      { notBefore: '2020-01-02', notAfter: '2020-01-01' },
      { 'source-1-url': 'registre' },
      { subject: `label/candidature/${crypto.randomUUID()}` },
    ] as Record<string, string>[]) {
      const page = await clerk.post('/conseil/deliberation-passee', { ...past, ...fault });
      assert.equal(page.status, 422, JSON.stringify(fault));
      assert.equal(page.form('Enregistrer').fields['titleFr'], past.titleFr);
    }
    const { path } = await accepted(clerk, '/conseil/deliberation-passee', past);
    assert.match((await world.visitor().get(`/en${path}`)).text, /Halle <b>.*Côte.*Registre/);
    const page = await clerk.get(path);
    for (const link of page.root.querySelectorAll('main a[href*="/conseil"]'))
      assert.equal((await clerk.get(link.getAttribute('href') ?? '')).status, 200, link.text);
    const [saved] = await listDeliberations(world.ctx);
    assert.deepEqual(
      [saved?.counts.for, saved?.counts.against],
      [
        { value: null, mark: '?' },
        { value: 1, mark: 'S' },
      ],
    );
  },
);

onPeople('a secretariat creates a rehearsal assembly and plays its sitting at once', async (world) => {
  const clerk = await tregor(world);
  const fields = { 'group-1-seats': '2', 'group-2-seats': '1', 'item-1-titleFr': 'Budget' };
  await accepted(clerk, '/conseil/repetition', fields);
  await adopt(clerk, '/conseil/seances/repetition');
  assert.deepEqual(
    (await listDeliberations(world.ctx)).map((one) => one.standing),
    ['rehearsal'],
  );
  const again = await clerk.submit(
    await clerk.get(`${second}-repetition/conseil/seances`),
    'Lancer une nouvelle séance d’essai',
  );
  assert.match(again.text, /essai n° 2.*Budget \(essai\)/);
  assert.match(
    (await clerk.post(`${second}/conseil/repetition`, fields)).text,
    /assemblée d’essai a déjà été créée/,
  );
});

story(
  'an item’s dossier is picked from a list; one attached by its reference stays, unnamed',
  async (world) => {
    const clerk = await world.enter('mandate/council-secretariat');
    const path = `${await draftSitting(clerk, { day: '2026-12-31' })}/preparation/points/nouveau`;
    const known = `label/candidature/${exampleId('candidature/digital-grenoble-repetition')}`;
    assert.match(
      (await clerk.get(path)).root.querySelector(`option[value="${known}"]`)?.text ?? '',
      /Digital Grenoble/,
    );
    const subject = `label/candidature/${crypto.randomUUID()}`;
    const page = await accepted(clerk, path, { titleFr: 'Soutien', object: 'Soutien', subject });
    assert.equal(page.form('Enregistrer le point').fields['subject'], subject);
    assert.match(page.text, /Le dossier déjà rattaché/);
  },
);

story('the rehearsal form sets the dossier, the rapporteur and the speakers', async (world) => {
  const clerk = await tregor(world);
  const offered = (await clerk.get('/conseil/repetition')).root.querySelectorAll('#f-item-3-subject option');
  const subject = offered[1]?.getAttribute('value') ?? assert.fail('no dossier on offer');
  const fields = {
    'group-1-seats': '2',
    'group-3-seats': '1',
    'item-1-titleFr': 'Budget',
    'item-3-titleFr': 'Soutien',
    'item-3-object': 'Soutien au dossier',
    'item-3-subject': subject,
    'item-3-rapporteur': 'Alix',
    'speech-1-item': '3',
    'speech-1-speaker': 'Alix',
    'speech-1-minutes': '20',
    'speech-2-item': '3',
    'speech-2-speaker': 'Sacha (fictif)',
    'speech-2-group': '3',
    'speech-2-minutes': '4',
  };
  const wrong = {
    'speech-1-item': '2',
    'speech-2-group': '2',
    'speech-2-minutes': '0',
    'item-3-subject': `label/candidature/${exampleId('unknown')}`,
  };
  const refused = await clerk.post('/conseil/repetition', { ...fields, ...wrong });
  assert.deepEqual(
    refused.root.querySelectorAll('.error-summary a').map((link) => link.getAttribute('href')),
    Object.keys(wrong).map((field) => `#f-${field}`),
  );
  await accepted(clerk, '/conseil/repetition', fields);
  const { items, groups } = (await findSitting(world.ctx, 'repetition-2')) ?? assert.fail('no rehearsal');
  assert.deepEqual(
    items.map((item) => [item.object, item.subject, item.rapporteur]),
    [
      ['Budget (essai)', null, null],
      ['Soutien au dossier (essai)', subject, 'Alix (fictif)'],
    ],
  );
  assert.deepEqual(
    items.map((item) => item.interventions.map((one) => [one.kind, one.speaker, one.groupId, one.quotaS])),
    [
      [],
      [
        ['presentation', 'Alix (fictif)', null, 1200],
        ['group', 'Sacha (fictif)', groups[1]?.id, 240],
      ],
    ],
  );
});
