import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { expertId, place, propose, seat, session } from '../../../../test/harness/jury-steps.ts';
import { outbox, storedRows } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { directRefusals, directWords as w } from './direct.messages.ts';

story('one form gives a dossier to two experts, and says why another cannot have it', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await propose(world, 'somme');
  await place(office, 'somme');
  await seat(world, office, 1, 2, 3, 4);
  await office.submit(await office.get(session), 'Inviter, Expert 5 (fictif)');
  const pair = { dossier: exampleId('candidature/somme'), reason: 'Ancien associé' };
  await office.post(`${session}/affectation/couples`, { ...pair, expert: expertId(3), choice: 'barred' });
  await office.post(`${session}/conflits`, { ...pair, expert: expertId(4) });
  const page = await office.get(`${session}/affectation`);
  page.shows(w.notAccepted);
  const form = page.form(w.assign);
  for (const [number, code] of [
    [3, 'BARRED'],
    [4, 'IN_CONFLICT'],
    [5, 'NOT_AVAILABLE'],
  ] as const) {
    const refused = await office.post(form.action, {
      ...form.fields,
      dossiers: pair.dossier,
      experts: expertId(number),
    });
    assert.deepEqual(refused.refusals(directRefusals), { experts: code });
  }
  const mailed = (await outbox(world)).length;
  const experts = [expertId(1), expertId(2)].sort();
  await office.send(form, { experts });
  assert.deepEqual(
    (await storedRows(world, 'label.assignment')).map((one) => one['expert_id']).sort(),
    experts,
  );
  assert.equal((await outbox(world)).length, mailed + 2);
});
