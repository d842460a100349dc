import assert from 'node:assert/strict';
import { closingRefusals, closingText, closingWords } from '#intake/closing/rules.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { applyFor, emailOf, openPlaceCall, signUpFor } from '../../../test/harness/place-steps.ts';
import { outbox, storedRow } from '../../../test/harness/stored.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { applicationWords } from '../applications/messages.ts';
import { callRefusals, callWords } from './messages.ts';

onEmpty('a call that gives a place closes at its hour', async (world) => {
  const office = await (await ownProgramme(world)).person('Odile', ['programme_office', 'office']);
  const noon = { closesOn: '2026-11-23', closesAt: '12:00' };
  const call = await openPlaceCall(office, '/places', { ...noon, prize: 'list', places: '2' });
  (await world.visitor().get(call)).shows((lang) => closingText(noon, lang));
  const late = await signUpFor(world, call, 2);
  world.at('2026-11-23T10:59:59Z');
  await applyFor(world, call, 1);
  world.at('2026-11-23T11:00:00Z');
  const send = () => late.visitor.send(late.page.form(applicationWords.submit), { reply1: 'Trop tard' });
  assert.deepEqual((await send()).refusals(callRefusals), { _form: 'CALL_NOT_OPEN' });

  const editing = async () => (await office.get(`${call}/edition`)).form(callWords.save);
  const midnight = await office.send(await editing(), { closesAt: '0h' });
  assert.deepEqual(midnight.refusals(closingRefusals), { closesAt: 'CLOSES_AT_MIDNIGHT' });
  await office.send(await editing(), { closesAt: '14h' });
  assert.equal((await outbox(world, { to: emailOf(2), body: '14:00' })).length, 1);
  await office.send(await editing(), { places: '3' });
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.call'), { places: 3, closes_at: '14:00' });
  await storedRow(world, 'outreach.application', { state: 'filed' });
  assert.equal((await send()).status, 200);

  const asked = await office.send(await editing(), { closesAt: '9h' });
  assert.deepEqual(asked.refusals(closingRefusals), { closesOn: 'CLOSING_PASSED' });
  await storedRow(world, 'outreach.call', { closes_at: '14:00' });
  await office.send(asked.form(callWords.save), { pastClosing: true });
  assert.equal((await outbox(world, { to: emailOf(2), body: closingWords.closed })).length, 1);
});
