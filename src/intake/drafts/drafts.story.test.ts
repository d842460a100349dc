import assert from 'node:assert/strict';
import { draftWords } from '#funding/applications/drafts.messages.ts';
import { callWords } from '#outreach/calls/messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { form, call as grantCall, openCall } from '../../../test/harness/applying-steps.ts';
import { upgradeReminders } from '../../../test/harness/earlier-reminders.ts';
import { applicant, apply } from '../../../test/harness/grant-jury-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { emailOf, openPlaceCall, signUpFor } from '../../../test/harness/place-steps.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { outbox, storedRow } from '../../../test/harness/stored.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { closedDraftWords, draftReminder } from './messages.ts';

async function remindedAt(world: World, instant: string): Promise<string[]> {
  world.at(instant);
  await runTask(world, 'drafts', { publicUrl: 'http://localhost' });
  return (await outbox(world, { body: draftReminder })).map((mail) => mail.to);
}

async function signInAgain(world: World) {
  const visitor = world.visitor();
  await visitor.post((await issuePersonalLinks(world.ctx, emailOf(1), '')).link ?? '', {});
  return visitor;
}

onEmpty('a grant draft is reminded once, and is read after closing', async (world) => {
  world.at('2026-11-26T10:00:00Z');
  await openCall(world, { closesAt: '12:00' });
  const author = await applicant(world, 1);
  const typed = { title: 'Bouées <b>', asked: '12 000,5x', reply1: 'Les ports.' };
  await author.send((await author.get(form)).form(draftWords.save), typed);
  await apply(world, 2);
  assert.deepEqual(await remindedAt(world, '2026-11-26T22:59:00Z'), []);
  assert.deepEqual(await remindedAt(world, '2026-11-26T23:00:00Z'), [emailOf(1)]);
  assert.deepEqual(await remindedAt(world, '2026-11-30T10:00:00Z'), [emailOf(1)]);

  world.at('2026-11-30T11:00:00Z');
  const reader = await signInAgain(world);
  const draft = `/financements/brouillons/${(await storedRow(world, 'funding.draft'))['id']}`;
  for (const path of [form, draft])
    (await reader.get(path)).shows(closedDraftWords.notSubmitted, ...Object.values(typed));
});

onEmpty('a place draft is reminded once, and is read after closing', async (world) => {
  world.at('2026-11-28T10:00:00Z');
  const call = await openPlaceCall(await leadOfNewTerritory(world, 'Armor'), '/territoires/armor/places', {
    prize: 'list',
    places: '1',
  });
  const { visitor, page } = await signUpFor(world, call, 1);
  await visitor.send(page.form(callWords.saveDraft), { reply1: 'Exporter' });
  assert.deepEqual(await remindedAt(world, '2026-12-01T10:00:00Z'), []);
  const reader = await signInAgain(world);
  (await reader.follow(await reader.get(call), closedDraftWords.read)).shows('Vos objectifs', 'Exporter');
  for (const instant of ['2026-11-29T10:00:00Z', '2026-11-30T10:00:00Z'])
    assert.deepEqual(await remindedAt(world, instant), [emailOf(1)]);

  await upgradeReminders(world);
  assert.equal((await remindedAt(world, '2026-11-30T10:00:00Z')).length, 1);
  await sqlOn(world, `update outreach.call set closes_on = '2026-12-20'`);
  assert.equal((await remindedAt(world, '2026-12-16T10:00:00Z')).length, 1);
  for (const instant of ['2026-12-17T10:00:00Z', '2026-12-18T10:00:00Z'])
    assert.equal((await remindedAt(world, instant)).length, 2);
});

onEmpty('leave to file late gets its own reminder, unless it was given before the upgrade', async (world) => {
  world.at('2026-11-28T10:00:00Z');
  const { manager } = await openCall(world);
  const author = await applicant(world, 1);
  await author.send((await author.get(form)).form(draftWords.save), { title: 'Bouées' });
  assert.equal((await remindedAt(world, '2026-11-28T10:00:00Z')).length, 1);
  const organisation = String((await storedRow(world, 'funding.draft'))['organisation_id']);
  const leave = { organisation, until: '10/12/2026', reason: 'Panne' };
  assert.equal((await manager.post(`${grantCall}/depot-tardif`, leave)).status, 200);
  assert.equal((await remindedAt(world, '2026-12-06T10:00:00Z')).length, 1);
  for (const instant of ['2026-12-07T10:00:00Z', '2026-12-10T10:00:00Z'])
    assert.equal((await remindedAt(world, instant)).length, 2);

  await upgradeReminders(world);
  for (const instant of ['2026-11-29T10:00:00Z', '2026-12-10T10:00:00Z'])
    assert.equal((await remindedAt(world, instant)).length, 2);
});
