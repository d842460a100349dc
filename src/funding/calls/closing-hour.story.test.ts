// The i-Lab competition closes at noon. The companies are fictitious.

import assert from 'node:assert/strict';
import { closingRefusals, closingText, closingWords } from '#intake/closing/rules.ts';
import { lateFilingWords } from '#intake/late-filing/messages.ts';
import { call, form, mailsTo, openCall, request } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { applicant, apply } from '../../../test/harness/grant-jury-steps.ts';
import { outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { exchangeRefusals } from '../exchanges/messages.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { callWords } from './messages.ts';

const noon = { closesOn: '2026-11-23', closesAt: '12:00' };

onEmpty('i-Lab takes an application before noon, and none from noon on', async (world) => {
  const { manager } = await openCall(world, { ...noon, closesAt: '12h', costShareMax: '60' });
  const [early, late] = [await applicant(world, 1), await applicant(world, 2)];
  const visitor = world.visitor();
  (await visitor.get(call)).shows((lang) => closingText(noon, lang)).lacks(callWords.closingRule);
  const opened = (await late.get(form)).shows((lang) => closingText(noon, lang)).form(callWords.apply);

  world.at('2026-11-23T10:59:59Z');
  const id = await apply(world, 1, early);
  world.at('2026-11-23T11:00:00Z');
  const refused = await late.post(opened.action, { ...opened.fields, ...request });
  assert.deepEqual(refused.refusals(fundingRefusals), { _form: 'CALL_NOT_OPEN' });
  assert.equal((await storedRows(world, 'funding.application')).length, 1);
  (await visitor.get(`${call}/inscription`)).shows(fundingRefusals.CALL_NOT_OPEN);
  (await early.get(`/financements/dossiers/${id}/correction`)).shows(exchangeRefusals.NO_CORRECTION_ASKED);
  assert.match(
    await (await visitor.raw('/api/v1/calls')).text(),
    /"state": ?"closed"[^}]+"closesAt": ?"12:00"/,
  );

  const organisation = String((await storedRow(world, 'people.organisation', { name: 'Société 2' }))['id']);
  const permission = (await manager.get(`${call}/depot-tardif`)).form(lateFilingWords.allow);
  await manager.send(permission, { organisation, until: noon.closesOn, reason: 'Panne du site.' });
  await apply(world, 2, late);
});

onEmpty(
  'a closing hour is checked, announced when it moves, and kept by a post without it',
  async (world) => {
    const { manager } = await openCall(world, noon);
    await apply(world, 1);
    const path = `${call}/modification`;
    const faultOf = async (fields) =>
      (await fills(manager, path, { reason: 'Horaire.', ...fields })).refusals(closingRefusals);
    assert.deepEqual(await faultOf({ closesAt: '25:00' }), { closesAt: 'HOUR_INVALID' });
    assert.deepEqual(await faultOf({ closesAt: 'minuit' }), { closesAt: 'CLOSES_AT_MIDNIGHT' });
    assert.deepEqual(await faultOf({ closesOn: '' }), { closesAt: 'HOUR_WITHOUT_DAY' });
    await fills(manager, path, { reason: 'Horaire.', closesAt: '17:30' });
    assert.match((await mailsTo(world, 'societe-1@candidat.invalid')).join(), /17:30/);

    await fills(manager, path, { reason: 'Prolongé.', closesOn: '2026-11-25' });
    assert.partialDeepStrictEqual(await findCall(world.ctx, 'amorcage'), {
      closesOn: '2026-11-25',
      rules: { closesAt: '17:30' },
    });

    // 11:00 in Paris. The page asks before an hour that has passed.
    world.at('2026-11-23T10:00:00Z');
    const hour = async () => (await findCall(world.ctx, 'amorcage')).rules.closesAt;
    const page = (await manager.get(path)).lacks(closingWords.confirmPast);
    const asked = await manager.send(page.form(callWords.publishVersion), {
      reason: 'Avancé.',
      closesOn: noon.closesOn,
      closesAt: '9h',
    });
    assert.deepEqual(asked.refusals(closingRefusals), { closesAt: 'CLOSING_PASSED' });
    assert.equal(await hour(), '17:30');
    await manager.send(asked.form(callWords.publishVersion), { pastClosing: true });
    assert.equal(await hour(), '09:00');
    assert.equal(
      (await outbox(world, { to: 'societe-1@candidat.invalid', body: closingWords.closed })).length,
      1,
    );
  },
);
