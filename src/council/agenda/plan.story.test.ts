import assert from 'node:assert/strict';
import { markdownWords } from '#kit/forms/messages.ts';
import { addItem, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { lawful, sevenMembers } from '../../../test/harness/seven-members.ts';
import { story } from '../../../test/harness/world.ts';

story('a sitting takes its day and hour as people type them', async (world) => {
  const secretary = await sevenMembers(world);
  const base = await draftSitting(secretary, { day: '31/12/2026', hour: '9h' });
  assert.match((await secretary.get(`${base}/preparation`)).text, /31 décembre 2026 à 0?9:00/);
  const plan = await secretary.get(`${base}/preparation/seance`);
  const { day, hour } = plan.form('Enregistrer').fields;
  assert.equal(day, '2026-12-31');
  assert.match(hour ?? '', /^0?9:00$/);
  const refused = await secretary.submit(plan, 'Enregistrer', { Heure: '25h' });
  assert.equal(refused.status, 422);
  assert.equal(refused.form('Enregistrer').fields['hour'], '25h');
});

story('the reason for the urgency is asked only for an urgent convocation', async (world) => {
  const secretary = await sevenMembers(world);
  const { root } = await secretary.get('/conseil/seances/nouvelle');
  const condition = root.querySelector('#f-urgencyReason')?.closest('[data-when]')?.getAttribute('data-when');
  assert.ok(condition);
  const showing = root.querySelectorAll(`#f-notice option[data-meets="${condition}"]`);
  assert.deepEqual(
    showing.map((one) => one.getAttribute('value')),
    ['urgent'],
  );
});

story('two people who edit one agenda item keep both changes', async (world) => {
  const secretary = await sevenMembers(world);
  const item = await addItem(secretary, await draftSitting(secretary, { day: lawful }), 'Vœu');
  const save = 'Enregistrer le point';
  const [first, second] = [await secretary.get(item.path), await secretary.get(item.path)];
  assert.ok(first.body.includes(markdownWords.hint.fr));
  await secretary.submit(first, save, { Objet: 'Objet corrigé' });
  const late = await secretary.submit(second, save, { 'Titre en français': 'Vœu corrigé' });
  assert.equal(late.status, 409);
  const { object, titleFr } = (await secretary.submit(late, save)).form(save).fields;
  assert.deepEqual([object, titleFr], ['Objet corrigé', 'Vœu corrigé']);
});
