import assert from 'node:assert/strict';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { deliberationWords, positionWords } from '../deliberations/messages.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { pastWords } from '../past-votes/messages.ts';
import { positionRefusals, debateRecordWords as w } from './messages.ts';

/** Seat 2 presents for twenty minutes, then seat 3 speaks for ninety seconds. */
async function debated(
  world: World,
  session: 'public' | 'closed',
): Promise<{ clerk: Visitor; base: string; slug: string }> {
  const { clerk, base } = await clerkCouncil(world, { members: 5, items: 1 });
  const post = (path: string, fields?: Record<string, string>) => accepted(clerk, base + path, fields);
  for (const seat of '12345') await post('/presences', { arrived: seat });
  await post('/ouverture');
  if (session === 'closed')
    await post('/huis-clos', { by: 'president', for: '5', against: '0', abstain: '0' });
  await post('/points/1/ouverture');
  for (const [seat, presentation, end] of [
    ['2', 'yes', '17:50:00'],
    ['3', '', '17:51:30'],
  ]) {
    await post('/points/1/interventions', { seat, presentation });
    const { id } = await storedRow(world, 'council.intervention', { speaker: `Siège ${seat}` });
    await post(`/interventions/${id}/depart`);
    world.at(`2026-11-29T${end}Z`);
    await post(`/interventions/${id}/fin`);
  }
  await post('/points/1/prise-acte');
  return { clerk, base, slug: `${base.split('/').at(-1)}-point-1` };
}

story(
  'the minutes and the resolution name who spoke, and the clerk adds and corrects positions',
  async (world) => {
    const { clerk, base, slug } = await debated(world, 'public');
    const path = `/conseil/deliberations/${slug}`;
    (await clerk.get(`${base}/proces-verbal`)).shows(`${memberName(3)} (Littoral)`).lacks('Siège 3');
    const published = (await world.visitor().get(path)).lacks(w.edit);
    published.row(w.speechesCaption, memberName(3)).cell(w.duration).is('1 min 30 s');
    assert.equal((await findDeliberation(world.ctx, slug))?.minutes.presentation, 20);

    const { id } = await storedRow(world, 'council.political_group', { name: 'Littoral' });
    const open = async () => (await clerk.follow(await clerk.get(path), w.edit)).form(pastWords.save);
    const save = async (position: string, objects: boolean) =>
      clerk.send(await open(), { [`position-${id}`]: position, [`publicMoney-${id}`]: objects });
    const stored = async () =>
      (await findDeliberation(world.ctx, slug))?.positions.map((one) => [
        one.group,
        one.position,
        one.objection,
      ]);
    const stale = await open();
    assert.deepEqual((await save('', true)).refusals(positionRefusals), {
      [`position-${id}`]: 'POSITION_MISSING',
    });
    await save('against', true);
    assert.equal((await clerk.send(stale, {})).status, 409);
    assert.deepEqual(await stored(), [['Littoral', 'against', 'public_money']]);
    (await world.visitor().get(path))
      .shows(deliberationWords.publicMoney)
      .lacks(deliberationWords.followMoney);
    await save('', false);
    assert.deepEqual(await stored(), []);
    await save('reservations', false);
    (await world.visitor().get(path))
      .row(deliberationWords.positionsCaption, 'Littoral')
      .shows(positionWords.reservations);
    const otherClerk = await world.enter('mandate/council-secretariat');
    assert.equal((await otherClerk.post(`${path}/positions`, {})).status, 404);
  },
);

story('a debate in closed session gives neither speeches nor positions', async (world) => {
  const { clerk, slug } = await debated(world, 'closed');
  const path = `/conseil/deliberations/${slug}`;
  (await clerk.get(path)).lacks(memberName(2), memberName(3), w.edit);
  assert.equal((await clerk.post(`${path}/positions`, {})).status, 404);
});

story('a substitute who speaks is named, even once the member has arrived', async (world) => {
  const name = 'Léa Fauvarque';
  const beforeAgenda = async (clerk: Visitor): Promise<void> => {
    await sqlOn(world, "update council.assembly set profile = 'community'");
    await accepted(clerk, '/conseil/membres/3/suppleant', {
      name,
      email: 'lea@exemple.invalid',
      starts: '2026-11-20',
    });
  };
  const { clerk, base } = await clerkCouncil(world, { members: 5, items: 1, beforeAgenda });
  const post = (path: string, fields?: Record<string, string>) => accepted(clerk, base + path, fields);
  for (const seat of '124') await post('/presences', { arrived: seat });
  await post('/presences', { substitute: '3' });
  await post('/ouverture');
  await post('/points/1/ouverture');
  await post('/points/1/interventions', { seat: '3' });
  const { id } = await storedRow(world, 'council.intervention', { speaker: 'Siège 3' });
  await post(`/interventions/${id}/depart`);
  (await clerk.get(`${base}/ecran`)).shows(name).lacks(memberName(3));
  world.at('2026-11-29T17:35:00Z');
  await post(`/interventions/${id}/fin`);
  await post('/presences', { arrived: '3' });
  await post('/points/1/prise-acte');
  (await clerk.get(`${base}/proces-verbal`)).shows(`${name} (Littoral)`);
  const path = `/conseil/deliberations/${base.split('/').at(-1)}-point-1`;
  (await world.visitor().get(path)).shows(name);
});
