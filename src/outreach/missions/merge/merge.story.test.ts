import assert from 'node:assert/strict';
import { correct } from '../../../../test/harness/corrections.ts';
import { fundPavilion } from '../../../../test/harness/mission-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { applyFor, decide, missionPlan, openPlaceCall } from '../../../../test/harness/place-steps.ts';
import { waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { readRespondents } from '../../mission-survey/queries.ts';
import { winnerWords } from '../../winners/messages.ts';
import { findMission } from '../queries.ts';

const past = { ...missionPlan, startsOn: '2026-10-05', endsOn: '2026-10-08' };
const sirens = { Libra: '000000109', Vega: '000000117', Orion: '000000125' };
const path = (slug: string) => `/international/missions/${slug}`;

async function start(world) {
  const { office, holder, awardId } = await fundPavilion(world);
  const post = async (to: string, answers: object) => {
    waitAMinute(world);
    return (await office.post(to, answers)).withStatus(200);
  };
  const answer = (slug: string, name: string, contacts: string) =>
    post(`${path(slug)}/resultats?saisie=reponse&entreprise=siren:${sirens[name]}`, { contacts });
  const announce = async (
    slug: string,
    tie: string,
    members: object,
    contacts?: string,
    asOf = '2026-10-10',
  ) => {
    await post('/international/nouvelle-mission', { ...past, nameFr: slug, tie });
    for (const [name, given] of Object.entries(members)) {
      await post(`${path(slug)}/ajout`, { actor: name, siren: sirens[name] });
      await answer(slug, name, given);
    }
    if (contacts) await post(`${path(slug)}/resultats`, { asOf, source: 'Bilan', contacts });
  };
  const state = async (slug: string) => {
    const mission = await findMission(world.ctx, slug);
    const members = await readRespondents(world.ctx, mission, null);
    return {
      isFunded: mission.award !== null,
      members: Object.fromEntries(members.map((one) => [one.name, one.answer?.contacts])),
      results: mission.results.map((one) => Number(one.value)),
    };
  };
  const merge = (other: string, kept: string) => post(`${path(kept)}/fusion`, { other });
  const restore = (slug: string) => correct(office, `${path(slug)}/annulation`, 'restore');
  return { office, holder, awardId, post, answer, announce, state, merge, restore };
}

onEmpty(
  'a restored mission takes back its award, delegates, answers and results, as corrected since',
  async (world) => {
    const { office, holder, awardId, post, answer, announce, state, merge, restore } = await start(world);
    await announce('alpha', 'real', { Libra: '1' });
    await announce('beta', awardId, { Libra: '2', Vega: '3' }, '5000');
    await merge('beta', 'alpha');
    assert.deepEqual(await state('alpha'), {
      isFunded: true,
      members: { Libra: '2', Vega: '3' },
      results: [5000],
    });

    await post(`${path('alpha')}/modification`, {
      ...past,
      nameFr: 'alpha',
      endsOn: '2026-10-09',
      tie: awardId,
    });
    await post(`${path('alpha')}/ajout`, { actor: 'Orion', siren: sirens.Orion });
    await answer('alpha', 'Vega', '4');
    const [{ id }] = (await findMission(world.ctx, 'alpha')).results;
    await correct(office, `${path('alpha')}/resultats/${id}`, 'save', { contacts: '500' });
    for (const isLast of [false, true]) {
      await restore('beta');
      assert.deepEqual(await state('alpha'), {
        isFunded: false,
        members: { Libra: '1', Orion: undefined },
        results: [],
      });
      assert.deepEqual(await state('beta'), {
        isFunded: true,
        members: { Libra: '2', Vega: '4' },
        results: [500],
      });
      if (!isLast) await merge('beta', 'alpha');
    }
    assert.equal((await findMission(world.ctx, 'alpha')).endsOn, '2026-10-09');
    assert.equal((await holder.get(`${path('alpha')}/modification`)).status, 404);
  },
);

onEmpty('a restored mission leaves what other merges brought, even further down', async (world) => {
  const { awardId, announce, state, merge, restore } = await start(world);
  await announce('alpha', 'real', {});
  await announce('gamma', awardId, { Vega: '1' }, '10');
  await announce('beta', awardId, { Libra: '2', Vega: '3' }, '20', '2026-10-11');
  await announce('omega', 'real', { Orion: '4' });
  const before = [await state('omega'), await state('beta'), await state('gamma')];
  await merge('beta', 'alpha');
  await merge('gamma', 'alpha');
  await merge('alpha', 'omega');
  await restore('beta');
  assert.deepEqual(await state('omega'), {
    isFunded: true,
    members: { Orion: '4', Vega: '1' },
    results: [10],
  });
  await restore('alpha');
  await restore('gamma');
  assert.deepEqual([await state('omega'), await state('beta'), await state('gamma')], before);
  assert.deepEqual(await state('alpha'), { isFunded: false, members: {}, results: [] });
});

onEmpty('a mission that release 0.9 merged is restored with its results', async (world) => {
  const { announce, state, restore } = await start(world);
  await announce('beta', 'real', {}, '5000');
  await announce('alpha', 'real', { Libra: '1' }, '5000');
  await sqlOn(
    world,
    `insert into evidence.correction values ('outreach/mission', 'beta', 1, 'withdrawn', '{"mergedInto": "alpha"}', '{}',
      'Fusion', '{"fr": "beta", "en": "beta"}', $1, $1 || '/annulation', now())`,
    [path('beta')],
  );
  assert.equal((await world.visitor().get(path('beta'))).path, path('alpha'));
  await restore('beta');
  assert.deepEqual(
    [(await state('beta')).results, await state('alpha')],
    [[5000], { isFunded: false, members: { Libra: '1' }, results: [] }],
  );
});

onEmpty('the winner of a call that a merge moved goes back with the call', async (world) => {
  const { office, post, state, merge, restore } = await start(world);
  for (const nameFr of ['alpha', 'beta'])
    await post('/international/nouvelle-mission', { ...missionPlan, nameFr, tie: 'real' });
  const call = await openPlaceCall(office, '/places', { prize: 'mission:beta', places: '1' });
  const { id } = await applyFor(world, call, 1);
  await merge('beta', 'alpha');
  await decide(office, call, { [id]: 'chosen' });
  await office.send((await office.get(call)).form(winnerWords.publish));
  const size = async (slug: string) => Object.keys((await state(slug)).members).length;
  assert.equal(await size('alpha'), 1);
  await restore('beta');
  assert.deepEqual([await size('alpha'), await size('beta')], [0, 1]);
});
