import assert from 'node:assert/strict';
import { civilDay } from '#kit/dates/instant.ts';
import { publicFigureRows } from '#register/actors/figures/data/cache.queries.ts';
import { latestOf } from '#register/actors/figures/data/summary.rules.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { readRanking } from '#register/parts.tsx';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport } from '../../../../test/harness/import-steps.ts';
import { previewed } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalList } from '../../../../test/harness/national-list.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import {
  listOf,
  nantesMetropole,
  perimeters,
  randomCompanies,
  randomFrom,
  separateCount,
} from '../../../../test/harness/random-national-list.ts';
import { seedsToPlay } from '../../../../test/harness/seeds.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { onPeople, worldOn } from '../../../../test/harness/world.ts';
import { findingsPath } from '../findings/kept.rules.ts';
import { proposedFindings } from '../findings/proposals.queries.ts';
import { measuresOf, standingOf } from './measures.rules.ts';
import { readComparisons } from './queries.ts';

const setPerimeter = (lead, codes) =>
  saveForm(lead, '/territoire/perimetre/modifier', { perimeter: codes.join('\n') });
const sumOf = (amounts) => amounts.reduce((sum, cents) => sum + cents, 0);

async function checkRanks({ ctx }, { own, group }) {
  const [comparison] = await readComparisons(ctx);
  const findings = await proposedFindings(ctx);
  assert.equal(comparison.group.length, group.length);
  for (const measure of measuresOf(comparison)) {
    const { key } = measure;
    const rank = 1 + group.filter((one) => one[key] > own[key]).length;
    assert.equal(measure.of(comparison.own), own[key], key);
    assert.deepEqual(comparison.group.map(measure.of).sort(), group.map((one) => one[key]).sort(), key);
    assert.equal(standingOf(comparison.own, comparison.group, measure.of).rank, rank, key);
    const finding = findings.find((one) => one.key === `rank-${key}-${comparison.list.key}`);
    if (finding) assert.equal(Number.parseInt(finding.values.rank.en, 10), rank, key);
  }
  const speciality = findings.find(({ kind }) => kind === 'speciality');
  const at = comparison.list.counts.tags.findIndex(({ label }) => label === 'robotics');
  assert.equal(comparison.own.tally.tags[at], own.robotics);
  if (speciality) assert.equal(speciality.values.companies.en, String(own.companies));
  assert.equal(comparison.list.counts.unplaced.companies, 0);
}

for (const seed of [1, ...seedsToPlay(2)])
  onPeople(`ranks, shares, sums and leaders equal a separate count (seed ${seed})`, async (world) => {
    const { ctx } = world;
    const lead = await world.enter('mandate/territory-lead');
    const companies = randomCompanies(seed);
    await setPerimeter(lead, nantesMetropole);
    await importPublicList(lead, listOf(companies, seed), {}, { smallRounds: 'unknown' });

    const { own } = separateCount(companies, nantesMetropole);
    assert.equal((await measureTerritory(ctx, civilDay(ctx.now()))).companies.length, own.companies);
    const { picture } = (await proposedFindings(ctx)).find(({ key }) => key === 'champions-funds');
    assert.equal(sumOf(picture.items.map(({ value }) => value.amount)), own['funds-all']);
    const leaders = (await readRanking(ctx)).companies;
    const ids = new Map((await storedRows(world, 'register.actor')).map(({ slug, id }) => [slug, id]));
    const figures = new Map((await publicFigureRows(ctx)).map(({ id, facts }) => [id, latestOf(facts)]));
    const amounts = leaders.map((slug) => Number(figures.get(ids.get(slug)).raised.euroCents));
    assert.deepEqual(amounts, own.amounts.slice(0, amounts.length));
    assert.equal(sumOf(amounts), picture.items[0].value.amount);

    const offered = await lead.get(findingsPath);
    const keep = offered.root.querySelector('input[value="champions-funds"]').closest('form');
    const fields = keep
      .querySelectorAll('input')
      .map(({ attributes }) => [attributes.name, attributes.value]);
    await lead.post(findingsPath, Object.fromEntries(fields));
    const cards = (await world.visitor().get('/territoire')).root.querySelectorAll('.home-companies h3 a');
    assert.deepEqual(
      cards.map(({ attributes }) => attributes.href),
      leaders.map((slug) => `/acteurs/${slug}`),
    );

    for (const perimeter of perimeters) {
      await setPerimeter(lead, perimeter);
      await checkRanks(world, separateCount(companies, perimeter));
    }
  });

/** The ten companies of Meylan raised different amounts, and no two sums of them differ by the first one's. */
function listWith(bonus) {
  const lines = nationalList().split('\n');
  return lines.map((line, at) =>
    at > 0 && at <= 10 ? line.replace(/€\w+$/, `€${7_003 * at + bonus}k`) : line,
  );
}
const grenoble = ['200040715'];
const target = listWith(0)[5].split(';')[0];

/** Each works on `site`, whose `world` and `lead` a restore replaces. */
const steps = {
  national: ({ lead }) => importPublicList(lead, listWith(0).join('\n'), { title: 'Liste' }),
  'next version': ({ lead }) =>
    importPublicList(lead, listWith(11).join('\n'), { title: 'Liste', published: '2026' }),
  own: async ({ lead }) => {
    const preview = await previewed(lead, listWith(0).slice(0, 11).join('\n'), 'nous.csv', {
      replaces: 'none',
    });
    if (preview.root.querySelector('form[action$="/application"] button')) await confirmImport(lead, preview);
  },
  here: ({ lead }) => setPerimeter(lead, grenoble),
  elsewhere: ({ lead }) => setPerimeter(lead, nantesMetropole),
  hide: async (site, actor) => {
    if (actor?.state !== 'listed') return;
    const page = await site.lead.get(`/territoire/acteurs/selection/chiffres?ligne=${actor.rank}`);
    const form = page.form(selectedFigureWords.save);
    await site.lead.send(form, { figures: ['funding'], visibility: 'confidential' });
    site.hidden = actor.id;
  },
  archive: async (site, actor) => {
    if (actor?.state !== 'listed') return;
    const page = await site.lead.get(`/acteurs/${actor.slug}/archiver`);
    await site.lead.send(page.form('Archiver l’organisation'), { reason: 'Essai' });
    site.hidden = actor.id;
  },
  backup: async (site) => {
    await sqlOn(site.world, 'savepoint backup');
    site.hasBackup = true;
  },
  restore: async (site) => {
    if (!site.hasBackup) return;
    const found = [{ ...(await readObligations(site.world.ctx, neverRestored)), at: 0, seq: 1 }];
    await sqlOn(site.world, 'rollback to savepoint backup');
    site.world = worldOn(site.world.source, { example: false });
    await finishRestore(site.world.ctx, { backupAt: site.world.ctx.now(), seq: 0, found, mode: 'live' });
    site.lead = await site.world.enter('mandate/territory-lead');
  },
};

/** Answers whether a sum of the national list is public. */
async function checkNothingLeaks({ world, hidden }, history) {
  const findings = (await proposedFindings(world.ctx)).filter((one) => one.isPublishable);
  const sums = findings.filter(({ key }) => key.includes('funds'));
  const hasListSum = sums.some(({ kind }) => kind === 'rank');
  if (!(await storedRows(world, 'register.actor')).some(({ id }) => id === hidden)) return hasListSum;
  const values = sums.flatMap(({ picture }) => {
    const bars = picture.items.map(({ value }) => value.amount);
    return [...bars, sumOf(bars)];
  });
  const secrets = [0, 11].map((bonus) => 100_000 * (7_003 * 5 + bonus));
  for (const a of values) for (const b of [0, ...values]) assert.ok(!secrets.includes(a - b), history);
  assert.equal(hasListSum, false, history);
  return false;
}

function randomOrder(seed) {
  const { below } = randomFrom(seed);
  const more = [
    'national',
    'next version',
    'own',
    'elsewhere',
    'here',
    'hide',
    'archive',
    'backup',
    'restore',
  ];
  const shuffled = more.map((name) => [below(1e6), name]).sort(([a], [b]) => a - b);
  return [
    below(2) ? 'here' : 'elsewhere',
    'national',
    ...shuffled.map(([, name]) => name),
    'here',
    'own',
    'hide',
  ];
}

const orders = [
  ['here', 'national', 'archive', 'national', 'next version'],
  ['elsewhere', 'national', 'here', 'own', 'hide'],
  ['here', 'national', 'backup', 'archive', 'restore', 'next version'],
  ...[3, ...seedsToPlay(4)].map(randomOrder),
];

for (const order of orders)
  onPeople(`no public sum gives a hidden amount away: ${order.join(', ')}`, async (world) => {
    const site = { world, lead: await world.enter('mandate/territory-lead') };
    const shown = [];
    for (const [at, name] of order.entries()) {
      const actors = await storedRows(site.world, 'register.actor');
      await steps[name](
        site,
        actors.find((one) => one.name === target),
      );
      shown.push(await checkNothingLeaks(site, order.slice(0, at + 1).join(', ')));
    }
    assert.ok(site.hidden);
    if (order[0] === 'here') assert.equal(shown[1], true);
  });

onPeople('a namesake in another département hides no sum', async (world) => {
  const site = { world, lead: await world.enter('mandate/territory-lead') };
  await steps.here(site);
  await steps.national(site);
  const [inParis] = listWith(0)[11].split(';');
  await confirmImport(
    site.lead,
    await previewed(site.lead, `Nom;Type;Ville\n${inParis};PME;Eybens`, 'un.csv'),
  );
  const actors = await storedRows(world, 'register.actor');
  await steps.archive(
    site,
    actors.find(({ name }) => name === inParis),
  );
  assert.equal(await checkNothingLeaks({ world }), true);
});
