import assert from 'node:assert/strict';
import { loadBenchmarkExample } from '#register/directory/example/benchmark.example.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { checkColumns, someSource } from '../../../../test/harness/import-steps.ts';
import { applied, leadInGrenoble, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies, nationalList } from '../../../../test/harness/national-list.ts';
import { lastEntry, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { type Finding, sentenceOf } from '../findings/model/finding.rules.ts';
import { comparisonPath } from './comparison.rules.ts';
import { comparisonWords, peersRefusals } from './page.messages.ts';
import { benchmarkFindings, readComparisons } from './queries.ts';
import { benchmarkWords } from './words.rules.ts';

/** By key, without the list's number. */
async function findings({ ctx }: World): Promise<Map<string, Finding>> {
  return new Map((await benchmarkFindings(ctx)).map((one) => [one.key.replace(/-\w+$/, ''), one]));
}

function english(finding: Finding | undefined): string {
  assert.ok(finding);
  return sentenceOf(finding, 'en');
}

onPeople(
  'a national list gives ranks and a speciality, keeps no name, and follows its versions',
  async (world) => {
    const lead = await leadInGrenoble(world);
    (await lead.get(comparisonPath)).shows(comparisonWords.noList);
    const first = await importPublicList(lead, nationalList(), { title: 'Liste' });
    assert.equal((await storedRows(world, 'register.actor')).length, 10);
    assert.doesNotMatch(
      JSON.stringify((await storedRow(world, 'register.benchmark', {}))['counts']),
      /Z[a-z]{9}/,
    );
    const found = await findings(world);
    assert.match(english(found.get('rank-density')), /^Ranked 1st of \d+ large urban areas/);
    assert.match(
      english(found.get('speciality-semiconductor') ?? found.get('speciality-semiconductors')),
      /6 of the 8/,
    );
    assert.match(found.get('rank-funds-all-density')?.caveat?.en ?? '', /One company accounts for 77\s?%/);
    assert.ok([...found.values()].every((one) => one.isPublishable));

    const page = await lead.follow(first, comparisonWords.see);
    page.shows('Rennes', comparisonWords.speciality, '1 sans commune reconnue');
    const refused = await lead.send(page.form(comparisonWords.savePeers), { peers: 'Meylan' });
    assert.deepEqual(refused.refusals(peersRefusals), { peers: 'OWN_PLACE' });
    const chosen = await lead.send(refused.form(comparisonWords.savePeers), { peers: 'Villeurbanne\nDijon' });
    const outdated = await lead.send(page.form(comparisonWords.savePeers), { peers: 'Rennes' });
    assert.equal(outdated.status, 409);
    const bars = chosen.root.querySelector('.block-bars')?.querySelectorAll('li');
    assert.deepEqual(
      bars?.map(({ text }) => text),
      ['1er\u00a0Grenoble 2,2', 'Dijon, hors classement 1,1', '4e\u00a0Lyon 0,8'],
    );
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'peers.set' });
    assert.deepEqual(await findings(world), found);

    const second = await importPublicList(lead, nationalList(14), { title: 'Liste', published: '2026' });
    const next = await benchmarkFindings(world.ctx);
    assert.deepEqual(
      next.filter(({ key }) => key.startsWith('rank-density')).map(({ key }) => key),
      [found.get('rank-density')?.key],
    );
    assert.match(english((await findings(world)).get('growth')), /^From 10 to 14 /);
    await undo(lead, second);
    assert.deepEqual(await findings(world), found);
    await undo(lead, first);
    assert.deepEqual(await storedRows(world, 'register.benchmark'), []);
    assert.equal((await findings(world)).size, 0);

    await importPublicList(lead, nationalList(), { title: 'Liste' });
    assert.equal((await findings(world)).get('rank-density')?.key, found.get('rank-density')?.key);
  },
);

onPeople(
  'a town that is much larger than its namesake counts, and an archived company’s sum is withheld',
  async (world) => {
    const lead = await leadInGrenoble(world);
    await importPublicList(lead, nationalList().replaceAll(';Meylan;', ';Claix;'));
    const isPublished = async () => (await findings(world)).get('rank-funds-all-density')?.isPublishable;
    assert.equal(await isPublished(), true);
    const [actor] = await storedRows(world, 'register.actor');
    const page = await lead.get(`/acteurs/${actor?.['slug']}/archiver`);
    (await lead.send(page.form('Archiver l’organisation'), { reason: 'Essai' })).withStatus(200);
    assert.equal(await isPublished(), false);
  },
);

onPeople('a members’ sheet is no benchmark, and a private list serves the team alone', async (world) => {
  const lead = await leadInGrenoble(world);
  const members = nationalList(10).replace(/;Paris;/g, ';Voiron;');
  await undo(lead, await applied(lead, await previewed(lead, members, 'adherents.csv')));
  assert.deepEqual(await storedRows(world, 'register.benchmark'), []);
  const preview = await previewed(lead, nationalList(), 'achat.csv');
  preview.shows(comparisonWords.uncited, comparisonWords.cite);
  await applied(lead, preview);
  const found = [...(await findings(world)).values()];
  assert.ok(found.length > 0 && found.every((one) => !one.isPublishable));
  (await lead.get(comparisonPath)).shows(comparisonWords.isPrivate);
  assert.doesNotMatch((await world.visitor().get(comparisonPath)).body, /Rennes/);

  // The same file, with its source cited, takes its place.
  await importPublicList(lead, nationalList(), { title: 'Liste', publisher: 'Éditeur' });
  assert.deepEqual(
    (await benchmarkFindings(world.ctx)).map(({ key, isPublishable }) => [key, isPublishable]),
    found.map(({ key }) => [key, true]),
  );
});

onPeople(
  'citing a draft’s source keeps its file and its choices, and leaves no other draft',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const asked = await lead.follow(await previewed(lead, nationalList(), 'liste.csv'), comparisonWords.cite);
    const source = Object.fromEntries(
      Object.entries(someSource).map(([key, text]) => [`source-${key}`, text]),
    );
    await applied(lead, await checkColumns(lead, asked, source));
    const states = (await storedRows(world, 'register.import')).map((one) => one['state']);
    assert.deepEqual(states.sort(), ['applied']);
    assert.equal((await findings(world)).get('rank-density')?.isPublishable, true);
  },
);

onPeople('a sum of rounds is not published once one of its amounts is hidden', async (world) => {
  const lead = await leadInGrenoble(world);
  const rounds = nationalCompanies(6).map((one) => `${one.join(';')};2025-03-10;2 M€;Seed`);
  await importPublicList(lead, ['Entreprise;Ville;Date;Montant;Tour', ...rounds].join('\n'));
  const published = async (): Promise<unknown[]> => {
    const found = await findings(world);
    return ['rank-density', 'rank-funds-2025-density'].map((key) => found.get(key)?.isPublishable);
  };
  assert.deepEqual(await published(), [true, true]);
  const [actor] = await storedRows(world, 'register.actor');
  const page = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${actor?.['rank']}`);
  await lead.send(page.form(selectedFigureWords.save), { figures: ['funding'], visibility: 'confidential' });
  assert.deepEqual(await published(), [true, false]);
  (await lead.get(comparisonPath)).shows(comparisonWords.hasHidden);
});

onPeople('the rows of a company count once, by its SIREN or by its name and funds', async (world) => {
  const lead = await leadInGrenoble(world);
  const [heading, ...rows] = nationalList().split('\n');
  const sites = [
    'Orvanne;Lyon;health;€7m;999000003',
    'Usine de Bron;Bron;health;€7m;999000003',
    'Tarvelo;Lyon;health;€5m;',
    'Tarvelo;Vénissieux;health;€5m;',
    'Kelvo;Lyon;health;€2m;',
    'Kelvo;Villeurbanne;health;€3m;',
  ];
  await importPublicList(lead, [`${heading};SIREN`, ...rows.map((row) => `${row};`), ...sites].join('\n'));
  const [{ group }] = await readComparisons(world.ctx);
  const { companies, raised } = group.find(({ name }) => name === 'Métropole de Lyon').tally;
  assert.deepEqual([companies, raised.all.cents], [12 + 4, (12 + 7 + 5 + 2 + 3) * 1e8]);
});

onPeople('a list that holds a large company is not said to count start-ups', async (world) => {
  const lead = await leadInGrenoble(world);
  const [heading, ...rows] = nationalList().split('\n');
  const staffed = rows.map((row, at) => `${row};${at === 20 ? 40_000 : 12}`);
  await importPublicList(lead, [`${heading};Effectif 2025`, ...staffed].join('\n'), {}, { kind: 'startup' });
  assert.match(english((await findings(world)).get('rank-density')), /for companies per inhabitant/);
});

for (const [list, key] of [
  [nationalList(), 'rank-funds-all-density'],
  [
    [
      'Entreprise;Ville;Date;Montant;Tour',
      ...nationalCompanies(6).map((one) => `${one.join(';')};2025-03-10;2 M€;Seed`),
    ].join('\n'),
    'rank-funds-2025-density',
  ],
])
  onPeople(
    `a sum is withheld once one of its amounts is withdrawn, and not after an undo (${key})`,
    async (world) => {
      const lead = await leadInGrenoble(world);
      await undo(lead, await importPublicList(lead, list));
      await importPublicList(lead, list);
      assert.equal((await findings(world)).get(key)?.isPublishable, true);
      const [{ slug }] = await storedRows(world, 'register.actor', { state: 'listed' });
      const page = await lead.get(`/acteurs/${slug}/faits/gestion`);
      const form = page.root.querySelector('main form[action*="retrait"]');
      const fields = form
        .querySelectorAll('input')
        .map(({ attributes }) => [attributes.name, attributes.value]);
      (await lead.post(form.attributes.action, Object.fromEntries(fields))).withStatus(200);
      assert.equal((await findings(world)).get(key)?.isPublishable, false);
    },
  );

onPeople('a list without a local company is imported for its counts, and gives no finding', async (world) => {
  const lead = await leadInGrenoble(world);
  await importPublicList(lead, nationalList(0));
  assert.equal((await findings(world)).size, 0);
  (await lead.get(comparisonPath)).shows(comparisonWords.noRank, comparisonWords.noSpeciality);
});

onPeople('the example’s benchmark says that it is invented', async (world) => {
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  const ctx = { ...world.ctx, author };
  assert.deepEqual([await loadBenchmarkExample(ctx), await loadBenchmarkExample(ctx)], [1, 0]);
  const found = [...(await findings(world)).values()];
  assert.ok(found.length >= 2 && found.every((one) => one.caveat?.en.includes(benchmarkWords.invented.en)));
  const page = await (await world.enter('mandate/territory-lead')).get(comparisonPath);
  page.shows(benchmarkWords.invented, filled(comparisonWords.average, '7,6'));
});
