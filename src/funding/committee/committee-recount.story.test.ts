import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { mandatesInForce } from '#people/public.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { award, path, propose, slug } from '../../../test/harness/committee-file.ts';
import { personalLinks } from '../../../test/harness/convocation-steps.ts';
import { committeeVotes, press } from '../../../test/harness/investment-committee.ts';
import { outbox } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import type { Fields } from '../example/example.ts';

const operatorOf = (world: World) => world.enter('mandate/operator');

/** Four members are named; the first presides, with a casting vote. Gives what refuses the award after their sitting. */
async function refusalsAfter(world: World, twist: Parameters<typeof committeeVotes>[3]) {
  await propose(world, '100 000');
  await press(await operatorOf(world), `${path}/constitution`, 'Constituer le comité', {
    castingVote: 'yes',
  });
  await committeeVotes(world, slug, 'for', twist);
  return award(world);
}

async function post(who: Visitor, to: string, fields: Fields) {
  const page = await who.post(to, fields);
  assert.equal(page.status, 200, page.text);
  return page;
}

story('unseating lowers no quorum; a revocation does, for the votes to come', async (world) => {
  const convened = async (clerk: Visitor) => {
    for (const seat of [3, 4])
      await press(clerk, `/conseil/membres/${seat}/depart`, 'Enregistrer un départ', {
        cause: 'term_ended',
        ends: '2026-11-24',
      });
  };
  assert.deepEqual(await refusalsAfter(world, { convened }), ['VOTE_INQUORATE']);
  const operator = await operatorOf(world);
  assert.match((await operator.get(path)).text, /À inscrire.*trop peu de membres.*Membres sans siège/);
  const offered = (await operator.get(`${path}/revocation`)).root.querySelectorAll('[name=person] option');
  for (const unseated of offered.slice(-2))
    await post(operator, `${path}/revocation`, {
      person: unseated.getAttribute('value') ?? '',
      act: 'Décision 13',
    });
  assert.deepEqual(await award(world), ['VOTE_INQUORATE']);
  // Two are left, and the named chair breaks their tie.
  await committeeVotes(world, slug, 'for', { ballots: ['for', 'against'] });
  assert.deepEqual(await award(world), []);
});

story('the casting vote does not follow the chair that the secretariat moves', async (world) => {
  const refusals = await refusalsAfter(world, {
    opened: (clerk, base) => post(clerk, `${base}/presidence`, { rank: '1', chair: '2' }),
    ballots: ['against', 'for', 'for', 'against'],
  });
  assert.deepEqual(refusals, ['VOTE_SHORT']);
});

story('a majority of the room that fails the recount is not « adopté » in the minutes', async (world) => {
  assert.deepEqual(await refusalsAfter(world, { ballots: ['against', 'for', 'for'] }), ['VOTE_SHORT']);
  const manager = await world.enter('mandate/fund-manager');
  const { text } = await manager.get('/conseil/seances/seance-1/proces-verbal');
  assert.match(text, /non adopté.*pas obtenu la majorité des membres nommés/i);
  assert.doesNotMatch(text, /adopté à la majorité/i);
});

story('proxies, shows of hands and secret ballots are neither offered nor accepted', async (world) => {
  await propose(world, '100 000');
  await press(await operatorOf(world), `${path}/constitution`, 'Constituer le comité');
  const discussed = async (clerk: Visitor, base: string) => {
    const modes = (await clerk.get(`${base}/secretariat`)).root.querySelectorAll('[name=mode]');
    assert.deepEqual(
      modes.map((one) => one.getAttribute('value')),
      ['public'],
    );
    assert.doesNotMatch((await clerk.get(`${base}/pouvoirs`)).body, /name="(grantor|wanted)"/);
    for (const [to, fields] of [
      ['pouvoirs', { grantor: '4', holder: '2', writtenOn: '2026-11-23' }],
      ['demandes', { rank: '1', seats: '1,2,3', wanted: 'secret' }],
      ['points/1/scrutin', { mode: 'ordinary' }],
      ['points/1/scrutin', { mode: 'secret' }],
      ['points/1/vote', { mode: 'public', proclaim: 'yes' }],
    ] as const) {
      const page = await clerk.post(`${base}/${to}`, fields);
      assert.equal(page.status, 422, to);
      assert.match(page.text, /chaque membre vote lui-même/);
    }
  };
  await committeeVotes(world, slug, 'for', { discussed, ballots: ['for', 'for', 'for'] });
  assert.deepEqual(await award(world), []);
});

story('the operator alone revokes, once, and may name the same person again', async (world) => {
  const operator = await operatorOf(world);
  await press(operator, `${path}/constitution`, 'Constituer le comité', {
    'member-4-email': 'auditor@exemple.invalid',
  });
  const [to, person] = [`${path}/revocation`, exampleId('person/auditor')];
  const fields = { person, act: 'Décision 13' };
  const mandate = async () =>
    (await mandatesInForce(world.ctx, person)).find((one) => one.role === 'council_member');
  const organisation = (await mandate())?.organisationId ?? '';
  assert.equal((await (await world.enter('mandate/fund-manager')).post(to, fields)).status, 403);
  assert.match((await operator.post(to, { person: 'x' })).text, /Membre —.*Acte de révocation —/);
  assert.match((await post(operator, to, fields)).text, /Nominations révoquées.*Décision 13, le 23/);
  assert.equal(await mandate(), undefined);
  assert.match((await operator.post(to, fields)).text, /déjà révoquée/);
  assert.doesNotMatch((await world.visitor().get(path)).text, /Décision 13/);
  const again = { organisation, role: 'council_member', name: 'A', email: 'auditor@exemple.invalid' };
  await post(await world.enter('mandate/administrator'), '/mandats/nouveau', {
    ...again,
    starts: '2026-11-24',
  });
  const named = await post(operator, `${path}/nomination`, {
    ...fields,
    capacity: 'Expert',
    presides: 'yes',
  });
  assert.match(named.text, /numérique Membre 1.*Expert — Préside/);
  await post(operator, to, fields);
});

story('a revoked member’s personal link no longer opens the applications', async (world) => {
  await propose(world, '100 000');
  const [operator, manager] = [await operatorOf(world), await world.enter('mandate/fund-manager')];
  await press(operator, `${path}/constitution`, 'Constituer le comité', {
    'member-4-email': 'auditor@exemple.invalid',
  });
  await press(manager, `${path}/seance`, 'Inscrire à l’ordre du jour', {
    day: '2026-12-01',
    place: 'Salle 1',
  });
  await press(manager, linkTo(await manager.get(path), 'Convoquer le comité'), 'Convoquer le comité');
  const links = await personalLinks(world.visitor());
  const notices = (await outbox(world)).filter(({ body }) => body.includes('/convocations/'));
  assert.equal(notices.length, 4);
  for (const { body } of notices) assert.doesNotMatch(body, /CGCT|conseil|engagement.*engagement/);
  const own = await world.visitor().get(links[0] ?? '');
  assert.doesNotMatch(own.text, /CGCT/);
  assert.doesNotMatch(own.body, /href="\/conseil\/seances\//);
  const statuses = async (): Promise<number[]> => {
    const all = [];
    for (const link of links) all.push((await world.visitor().get(link)).status);
    return all;
  };
  assert.deepEqual(await statuses(), [200, 200, 200, 200]);
  await post(operator, `${path}/revocation`, { person: exampleId('person/auditor'), act: 'Décision 13' });
  const after = await statuses();
  assert.deepEqual(after.toSorted(), [200, 200, 200, 404]);
  assert.equal((await world.visitor().raw(`${links[after.indexOf(404)]}/points/1/textes.pdf`)).status, 404);
});
