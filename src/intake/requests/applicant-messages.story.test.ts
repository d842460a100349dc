import assert from 'node:assert/strict';
import { applicationWords } from '#outreach/applications/messages.ts';
import { openCall } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { applicant, apply } from '../../../test/harness/grant-jury-steps.ts';
import { applyFor, emailOf, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { storedMail, storedRow } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { threadRefusals, messageWords as w } from './messages.ts';

async function writesAndGetsReply(world: World, author: Visitor, manager: Visitor, path: string) {
  const table = path.startsWith('/financements') ? 'funding.request' : 'intake.request';
  const write = async (said: string) => author.send((await author.get(path)).form(w.send), { said });
  assert.deepEqual((await write(' ')).refusals(), { said: 'REQUIRED' });
  await write('Quel calendrier ?');
  const waiting = await write('Et quel jury ?');
  waiting
    .shows(w.waiting, 'Quel calendrier ?', 'Et quel jury ?')
    .lacks(w.replyAndClose, applicationWords.correct);
  assert.partialDeepStrictEqual(await storedRow(world, table), { state: 'answered' });
  (await manager.get('/mon-espace')).shows(w.task);

  const [first, second] = [await manager.get(path), await manager.get(path)];
  await manager.send(first.form(w.replyAndClose), { said: 'En janvier.' });
  const late = await manager.send(second.form(w.replyAndClose), { said: 'En mars.' });
  assert.deepEqual(late.refusals(threadRefusals), { _form: 'REQUEST_RESOLVED' });
  await storedMail(world, { to: emailOf(1), body: 'En janvier.' });
  (await author.get(path)).shows(w.reply, 'En janvier.');
  (await manager.get('/mon-espace')).lacks(w.task);
}

onEmpty('a refused applicant writes to the fund manager, who replies', async (world) => {
  const { manager } = await openCall(world);
  const author = await applicant(world, 1);
  const path = `/financements/dossiers/${await apply(world, 1, author)}`;
  await fills(manager, `${path}/refus`, { act: 'Décision 1', reasons: 'Hors du thème.' });
  (await author.get(path)).link(w.write);
  await writesAndGetsReply(world, author, manager, `${path}/echanges`);
  await storedMail(world, { to: 'bruno@cap.invalid', body: 'Quel calendrier' });
});

onEmpty('a company writes to a closed place call’s team, who replies', async (world) => {
  world.at('2026-11-30T22:50:00Z');
  const team = await leadOfNewTerritory(world, 'Armor');
  const call = await openPlaceCall(team, '/territoires/armor/places', { prize: 'list', places: '1' });
  const { visitor, id } = await applyFor(world, call, 1);
  world.at('2026-11-30T23:00:00Z');
  await writesAndGetsReply(world, visitor, team, `${call}/dossiers/${id}`);
});
