import assert from 'node:assert/strict';
import { editWords } from '#register/directory/persons/edit.messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { unsubscribeAddress } from '../../../../test/harness/person-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { confirmAddress, join, mailEverybody } from '../../../../test/harness/subscriber-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { personsPath } from '../contacts/paths.rules.ts';
import { subscribeWords as w } from './messages.ts';

const table = 'register.subscriber';
const [shared, own] = ['contact@asso.example', 'lea@boite.example'];
const lea = { firstName: 'Léa', lastName: 'Quintal' };

async function move(world: World, page: SeenPage, email: string): Promise<SeenPage> {
  await world.visitor().send(page.form(w.sendLink), { email });
  return confirmAddress(world, email);
}

async function addMembers(world: World): Promise<void> {
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/memberships', {
    year: 2026,
    name: 'Marc Oudin',
    organisation: 'Asso',
    email: shared,
  });
  await api.done('POST', '/memberships', { year: 2025, name: 'Léa Quintal', email: shared });
}

async function members(world: World): Promise<string[]> {
  return (await storedRows(world, 'register.membership'))
    .map((row) => `${row['name']} ${row['email']}`)
    .sort();
}

const onlyHers = [`Léa Quintal ${own}`, `Marc Oudin ${shared}`];

onPeople('a subscriber who leaves a shared mailbox takes only her own membership', async (world) => {
  await addMembers(world);
  await move(world, await join(world, { email: shared, ...lea }), own);
  assert.deepEqual(await members(world), onlyHers);
});

onPeople('a subscriber without a name takes nobody’s membership', async (world) => {
  await addMembers(world);
  await move(world, await join(world, { email: shared }), 'prive@boite.example');
  assert.deepEqual(await members(world), [`Léa Quintal ${shared}`, `Marc Oudin ${shared}`]);
});

onPeople('the team’s new address for her moves only her records', async (world) => {
  await addMembers(world);
  await join(world, { email: shared, ...lea });
  const { id } = await storedRow(world, table, {});
  await saveForm(await world.enter('mandate/territory-lead'), `${personsPath}/${id}/modifier`, {
    email: own,
  });
  assert.deepEqual(await members(world), onlyHers);
  await storedRow(world, table, { email: own });
});

onPeople('a change of organisation moves only her records', async (world) => {
  await addMembers(world);
  const api = await apiAs(world, 'territory-lead');
  const former = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
  const next = await api.done('POST', '/actors', { name: 'Brelune', kind: 'startup' });
  const { id } = await api.done('POST', '/contacts', {
    actorId: former.id,
    name: 'Léa Quintal',
    email: shared,
  });
  const team = await world.enter('mandate/territory-lead');
  const form = (await team.get(`${personsPath}/${id}/organisation`)).form(editWords.move);
  await team.send(form, { organisation: next.name, email: own });
  assert.deepEqual(await members(world), onlyHers);
});

onPeople('a restore applies a refusal to the address that the backup has for its person', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const at = (mailbox: string): string => `${mailbox}@boite.example`;
  const [a, b, c] = [
    await join(world, { email: at('a') }),
    await join(world, { email: at('b') }),
    await join(world, { email: at('c') }),
  ];
  const backup = JSON.stringify(await sqlOn(world, `select * from ${table}`));
  await move(world, await move(world, a, at('a1')), at('a2+news'));
  await move(world, b, at('b1'));
  await move(world, c, at('c1'));
  await mailEverybody(world, team, 'Un');
  await unsubscribeAddress(world, at('a2+news'));
  await api.done('POST', '/mail-statuses', { email: at('b1'), status: 'objected' });

  const found = [{ ...(await readObligations(world.ctx, neverRestored)), at: 0, seq: 1 }];
  assert.doesNotMatch(JSON.stringify(found), /boite/);
  for (const name of [table, 'people.unsubscription', 'people.mail_refusal', 'people.former_address'])
    await sqlOn(world, `delete from ${name}`);
  await sqlOn(
    world,
    `insert into ${table} select * from jsonb_populate_recordset(null::${table}, $1::text::jsonb)`,
    [backup],
  );
  await finishRestore(world.ctx, { backupAt: world.ctx.now(), seq: 0, found, mode: 'live' });
  assert.deepEqual(await mailEverybody(world, team, 'Deux'), [at('c')]);
});
