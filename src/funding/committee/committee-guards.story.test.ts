import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { mandatesInForce } from '#people/public.ts';
import { award, id, path, propose, slug } from '../../../test/harness/committee-file.ts';
import { committeeVotes, constituteCommittee, press } from '../../../test/harness/investment-committee.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { type Fields, played, Stage } from '../example/example.ts';
import { constituteCommittee as constitute } from './members.actions.ts';

async function approvesNothing(
  world: World,
  code: string,
  why: RegExp,
  twist: Parameters<typeof committeeVotes>[3],
) {
  await propose(world, '100 000');
  const stage = new Stage(world.ctx);
  const page = await (await world.enter('mandate/operator')).get(`${path}/constitution`);
  // Only in a real committee does the secretariat choose whom it seats.
  const real = { ...(await stage.application(id)).call.envelope, standing: 'real' } as const;
  played(
    await constitute(
      await stage.hand('operator'),
      real,
      stage.sent(page.form('Constituer le comité').fields),
      true,
    ),
  );
  const { clerk } = await committeeVotes(world, slug, 'for', twist);
  assert.deepEqual(await award(world), [code]);
  assert.match((await (await world.enter('mandate/fund-manager')).get(path)).text, why);
  return clerk;
}

async function seat(clerk: Visitor, who: string, day: string) {
  const at = '/conseil/membres/4/remplacement';
  const group =
    (await clerk.get(at)).root.querySelectorAll('[name=group] option').at(-1)?.getAttribute('value') ?? '';
  await press(clerk, at, 'Remplacer', {
    cause: 'term_ended',
    name: who,
    email: `${who}@exemple.invalid`,
    group,
    ends: day,
    starts: day,
  });
}

async function grant(by: Visitor, who: string, fields: Fields) {
  const person = { name: who, email: `${who}@exemple.invalid`, starts: '2026-11-24' };
  assert.equal((await by.post('/mandats/nouveau', { ...person, ...fields })).status, 200);
}

async function managerAs({ ctx }: World, role: string) {
  return (await mandatesInForce(ctx, exampleId('person/fund-manager'))).find((one) => one.role === role);
}

async function name(world: World, who: string, by = 'operator') {
  const fields = { person: exampleId(`person/${who}`), capacity: 'Expert', act: 'Décision 12' };
  return (await world.enter(`mandate/${by}`)).post(`${path}/nomination`, fields);
}

story('whom the secretariat seats voids the vote, and counts from their naming on', async (world) => {
  await approvesNothing(world, 'VOTE_INTRUDED', /À inscrire.*pas nommée par l’opérateur/, {
    convened: (clerk) => seat(clerk, 'auditor', '2026-11-24'),
  });
  assert.equal((await name(world, 'auditor', 'fund-manager')).status, 403);
  assert.equal((await name(world, 'beneficiary-2')).status, 422);
  assert.match((await name(world, 'auditor')).text, /Expert .*Décision 12/);
  assert.deepEqual(await award(world), ['VOTE_INTRUDED']);
  await committeeVotes(world, slug, 'for');
  assert.deepEqual(await award(world), []);
});

story('a manager who presides voids the vote, even resigning at once, and is never named', async (world) => {
  const clerk = await approvesNothing(world, 'VOTE_INTRUDED', /a siégé ou présidé/, {
    convened: async (by) => {
      const desk = present(await managerAs(world, 'council_secretariat'), 'they referred');
      await grant(by, 'fund-manager', { organisation: desk.organisationId, role: 'council_president' });
    },
  });
  await clerk.post(`/mandats/${(await managerAs(world, 'council_president'))?.id}/fin`, {
    day: '2026-12-01',
  });
  assert.equal(await managerAs(world, 'council_president'), undefined);
  assert.deepEqual(await award(world), ['VOTE_INTRUDED']);
  await seat(clerk, 'fund-manager', '2026-12-02');
  world.at('2026-12-02T09:00:00Z');
  assert.match((await name(world, 'fund-manager')).text, /Cette personne gère le fonds/);
});

story('an interest acquired after the referral voids the vote; the next keeps it out', async (world) => {
  const organisation = (await new Stage(world.ctx).application(id)).organisationId;
  const administrator = await world.enter('mandate/administrator');
  await approvesNothing(world, 'VOTE_INTERESTED', /À inscrire.*un rôle dans l’organisation du demandeur/, {
    convened: () => grant(administrator, 'comite-4', { organisation, role: 'beneficiary' }),
  });
  await committeeVotes(world, slug, 'for');
  assert.deepEqual(await award(world), []);
});

story('terms adopted with an amendment are not awarded', async (world) => {
  await approvesNothing(world, 'NO_VOTE', /Amendé : à proposer de nouveau/, { amendment: 'Moitié moins.' });
});

for (const acts of [
  ['refer', '2026-11-25'],
  ['2026-11-25', 'refer'],
  ['refer', '2026-12-20', '2026-11-25'],
])
  story(`the secretariat ends the day another manager takes over: ${acts.join(', ')}`, async (world) => {
    await propose(world, '100 000');
    await constituteCommittee(world, slug);
    const [manager, operator] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/operator'),
    ];
    const other = { manager: exampleId('organisation/bpifrance'), act: 'Avenant' };
    for (const day of acts)
      if (day === 'refer')
        await press(manager, `${path}/seance`, 'Inscrire à l’ordre du jour', {
          day: '2026-12-10',
          place: 'Ici',
        });
      else await operator.post(`/financements/enveloppes/${slug}/gestion`, { ...other, day });
    world.at('2026-11-24T09:00:00Z');
    assert.ok(await managerAs(world, 'council_secretariat'));
    world.at('2026-11-25T09:00:00Z');
    assert.equal(await managerAs(world, 'council_secretariat'), undefined);
  });
