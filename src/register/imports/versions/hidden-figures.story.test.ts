// A list's next version corrects a confidential figure like any other, and its undo loses none.
import assert from 'node:assert/strict';
import { allReports } from '#register/actors/figures/data/fact.rules.ts';
import { type Audience, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { applied, leadInGrenoble, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { chooseOwnFigures, twoCompanies } from '../../../../test/harness/publishing-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

let files = 0;

async function imported(lead: Visitor, ...lines: string[]): Promise<SeenPage> {
  files += 1;
  return applied(lead, await previewed(lead, lines.join('\n'), `liste-${files}.csv`));
}

/** Gravix's rounds, beside another company's. */
function rounds(lead: Visitor, ...ends: string[]): Promise<SeenPage> {
  const rows = ends.map((end) => `Gravix;Meylan;${end}`);
  return imported(lead, 'Entreprise;Ville;Date;Montant;Tour', 'Ubrac;Meylan;2024-01-05;1 M€;Seed', ...rows);
}

async function factsOf(world: World, slug: string, audience: Audience): Promise<string[]> {
  const id = String((await storedRow(world, 'register.actor', { slug }))['id']);
  const reports = allReports((await readFacts(world.ctx, audience, [id])).get(id));
  return reports.map(({ date, cents, number }) => `${date} ${number ?? Number(cents) / 1e8}`).sort();
}

async function hide(world: World, lead: Visitor, slug: string, group: string): Promise<void> {
  const { rank } = await storedRow(world, 'register.actor', { slug });
  const page = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${rank}`);
  await lead.send(page.form(selectedFigureWords.save), { figures: [group], visibility: 'confidential' });
  assert.deepEqual(await factsOf(world, slug, 'public'), []);
}

async function assertHidden(world: World, slug: string, ...expected: string[]): Promise<void> {
  assert.deepEqual(await factsOf(world, slug, 'team'), expected);
  assert.deepEqual(await factsOf(world, slug, 'public'), []);
}

onPeople('a hidden round that gets another date and amount is still one round', async (world) => {
  const lead = await leadInGrenoble(world);
  await rounds(lead, '2025-03-10;10,1 M€;Série A');
  await hide(world, lead, 'gravix', 'funding');
  const next = await rounds(lead, '2025-03-12;10,5 M€;Série A');
  await assertHidden(world, 'gravix', '2025-03-12 10.5');
  await storedRow(world, 'register.company_fact', {
    date: '2025-03-12',
    replaces: (await storedRow(world, 'register.company_fact', { date: '2025-03-10', confidential: true }))[
      'id'
    ],
  });
  await undo(lead, next);
  await assertHidden(world, 'gravix', '2025-03-10 10.1');
  await rounds(lead, '2024-12-20;10,4 M€;Série A');
  await assertHidden(world, 'gravix', '2024-12-20 10.4');
  await rounds(lead, '2024-12-21;14 M€;Série A', '2025-01-15;10,3 M€;Série B');
  assert.deepEqual(await factsOf(world, 'gravix', 'team'), ['2024-12-21 14', '2025-01-15 10.3']);
});

for (const date of ['2025-04-02', '2026-01-05'])
  onPeople(`a round that was moved to ${date}, then hidden, gets its first date back`, async (world) => {
    const lead = await leadInGrenoble(world);
    await rounds(lead, '2025-03-10;13,1 M€;Série A');
    const second = await rounds(lead, `${date};13,1 M€;Série A`);
    await hide(world, lead, 'gravix', 'funding');
    await undo(lead, await rounds(lead, `${date};13,2 M€;Série A`));
    await assertHidden(world, 'gravix', `${date} 13.1`);
    await undo(lead, second);
    await assertHidden(world, 'gravix', '2025-03-10 13.1');
  });

onPeople('an undo does not add the first date beside a round that the team corrected', async (world) => {
  const lead = await leadInGrenoble(world);
  await rounds(lead, '2025-03-10;13,1 M€;Série A');
  const second = await rounds(lead, '2025-07-10;13,1 M€;Série A');
  await undo(lead, await rounds(lead, '2025-07-10;13,2 M€;Série A'));
  const { id } = await storedRow(world, 'register.standing_company_fact', { date: '2025-07-10' });
  await saveForm(lead, `/acteurs/gravix/faits/nouveau?remplace=${id}`, { value: '9 M€', euros: '' });
  await undo(lead, second);
  assert.deepEqual(await factsOf(world, 'gravix', 'team'), ['2025-07-10 9']);
});

onPeople('on the list’s own day, a correction replaces a headcount that either side hid', async (world) => {
  const { a } = await twoCompanies(world);
  const lead = await leadInGrenoble(world);
  const list = (first: number, second: number): Promise<SeenPage> =>
    imported(lead, 'Nom;Type;Effectif 2025', `Orvalys;PME;${first}`, `Talvenor;PME;${second}`, 'Ubrac;PME;5');
  const assertStaff = async (first: number, second: number): Promise<void> => {
    await assertHidden(world, 'orvalys', `2025 ${first}`);
    await assertHidden(world, 'talvenor', `2025 ${second}`);
  };
  await list(101, 102);
  await chooseOwnFigures(a, 'headcount', 'confidential');
  await hide(world, lead, 'talvenor', 'headcount');
  const next = await list(201, 202);
  await assertStaff(201, 202);
  const correction = await imported(lead, 'Nom;Effectif 2025', 'Orvalys;301');
  await assertStaff(301, 202);
  await undo(lead, correction);
  await undo(lead, next);
  await assertStaff(101, 102);
  assert.equal((await storedRows(world, 'register.standing_figure')).length, 3);
});
