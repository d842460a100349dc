import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { mandateWords } from './messages.ts';
import { endMandates, openMandate } from './writes.ts';

const today = '2026-11-23';
const email = 'plume@exemple.invalid';

async function invite(lead: Visitor, starts: string) {
  const { action, fields } = (await lead.get('/mandats/nouveau')).form('Envoyer l’invitation');
  return lead.post(action, { ...fields, email, name: 'Plume', role: 'territory_editor', starts });
}

/** The mandates of the invited person, the open one last. */
async function held(world: World) {
  const rows = await sqlOn(
    world,
    `select m.id, m.person_id, concat(starts_on, ' to ', ends_on) as days
      from people.mandate as m join people.person as p on p.id = m.person_id
      where p.email = '${email}' order by ends_on nulls last`,
  );
  return rows as { id: string; person_id: string; days: string }[];
}

async function daysHeld(world: World) {
  return (await held(world)).map((one) => one.days);
}

async function inviteAndEnd(world: World, day: string) {
  const lead = await world.enter('mandate/territory-lead');
  await invite(lead, day);
  const [first] = await held(world);
  assert.ok(first);
  assert.equal((await lead.post(`/mandats/${first.id}/fin`, { day })).status, 200);
  return { lead, first };
}

onPeople('a role ended on its first day is restored that day, once', async (world) => {
  const { lead, first } = await inviteAndEnd(world, today);
  const page = await lead.get(`/mandats/selection/retablissement?ligne=${first.id}`);
  const { action, fields } = page.form(mandateWords.restoreSelected.fr);
  assert.match((await lead.post(action, fields)).text, /1 ligne modifiée/);
  await lead.post(action, fields);
  assert.deepEqual(await daysHeld(world), [`${today} to ${today}`, `${today} to `]);
});

onPeople('a person whose role ended on its first day is invited again that day, once', async (world) => {
  const { lead } = await inviteAndEnd(world, today);
  assert.equal((await invite(lead, today)).status, 200);
  assert.equal((await invite(lead, today)).status, 422);
  assert.deepEqual(await daysHeld(world), [`${today} to ${today}`, `${today} to `]);
});

onPeople('a cancelled role gets no later end once another has replaced it', async (world) => {
  const { lead, first } = await inviteAndEnd(world, '2026-12-01');
  await invite(lead, '2026-12-01');
  assert.equal((await lead.post(`/mandats/${first.id}/fin`, { day: '2026-12-31' })).status, 422);
  assert.deepEqual(await daysHeld(world), ['2026-12-01 to 2026-12-01', '2026-12-01 to ']);
});

onPeople('a role given with a seat is given again after each removal on the same day', async (world) => {
  const { first } = await inviteAndEnd(world, today);
  const holder = { personId: first.person_id, organisationId: exampleId('organisation/digital-grenoble') };
  const mandate = { ...holder, role: 'territory_editor', startsOn: today, grantedBy: 'test' } as const;
  await world.parts.database.transaction().execute(async (tx) => {
    await openMandate(tx, mandate, world.ctx.now());
    await endMandates(tx, { ...holder, roles: [mandate.role] }, today, today);
    await openMandate(tx, mandate, world.ctx.now());
  });
  assert.deepEqual(await daysHeld(world), [`${today} to ${today}`, `${today} to ${today}`, `${today} to `]);
});
