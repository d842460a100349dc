import assert from 'node:assert/strict';
import { meetingWords } from '#jury/meetings/messages.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import {
  enterExpert,
  entrust,
  expertId,
  place,
  propose,
  seat,
  session,
} from '../../../../test/harness/jury-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { story } from '../../../../test/harness/world.ts';
import { outsideAdviceRefusals, outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { selectionStepNames } from '../../core/selection.messages.ts';
import { outsideAdvices } from './advice.queries.ts';

story('a label jury is invited by pasted addresses, reads everything, and meets elsewhere', async (world) => {
  await propose(world, 'lille', 'douai');
  const office = await world.enter('mandate/programme-office');
  for (const slug of ['lille', 'douai']) await place(office, slug);
  const desk = await office.get('/instruction/lille');
  assert.equal((await office.follow(desk, outsideAdviceWords.openSession)).path, session);
  await seat(world, office, 2, 4, 5);
  const known = String((await storedRow(world, 'people.person', { id: expertId(2) }))['email']);
  const invited = await office.send((await office.get(session)).form(juryWords.invite), {
    jurors: `Ana Roy <ana@jury.invalid>; ${known}`,
  });
  invited.shows(
    filled(juryWords.invited, { text: '1' }),
    filled(juryWords.duplicates, { text: 'Expert 2 (fictif)' }),
  );
  const ana = (await storedRow(world, 'people.person', { email: 'ana@jury.invalid' }))['id'];
  await storedRow(world, 'people.mandate', { person_id: ana, role: 'expert' });
  assert.equal((await outbox(world, { to: 'ana@jury.invalid' })).length, 1);
  await entrust(office, '?lecture=tous');
  const lille = exampleId('candidature/lille');
  assert.equal((await storedRows(world, 'label.assignment', { candidature_id: lille })).length, 3);

  const meeting = await office.follow(await office.get(session), outsideAdviceWords.meeting);
  meeting.lacks(outsideAdviceWords.notAllowed);
  meeting.shows(outsideAdviceWords.meetingReasons);
  (await office.get('/instruction/lille/avis')).shows(outsideAdviceRefusals.NOT_NOW);
  const recorded = await office.send(meeting.form(meetingWords.save), {
    present: [expertId(2), expertId(4)],
    [`advice-${lille}`]: 'favourable',
    [`reasons-${lille}`]: 'Un projet solide. Vu par Ana Roy.',
  });
  assert.equal((await (await enterExpert(world, 2)).get(meeting.path)).status, 404);
  assert.equal((await (await world.enter('mandate/lille-lead')).raw(`${meeting.path}.pdf`)).status, 404);
  // A call may require a sitting. One that says nothing does not.
  await sqlOn(world, 'alter table label.edition disable trigger user');
  const setRule = `update label.edition set content = jsonb_set(content, '{parameters,outsideAdvice}', $1::text::jsonb)`;
  await sqlOn(world, setRule, ['false']);
  (await office.get(meeting.path)).shows(outsideAdviceWords.notAllowed);
  (await office.get('/instruction/lille/avis')).shows(outsideAdviceRefusals.NOT_NOW);
  await sqlOn(world, setRule, ['null']);
  const all = await office.follow(recorded, selectionStepNames.avis);
  all.shows('Un projet solide.');
  assert.deepEqual(all.field('minutes').values, [outsideAdviceWords.recordReference.fr]);
  const advice = await office.follow(
    recorded.row(meetingWords.advices, 'Un projet solide.'),
    outsideAdviceWords.title,
  );
  const button = advice.root.querySelector('main form button')?.text ?? '';
  await office.send(advice.form(button), { minutes: 'Relevé de Mme Roy', attest: true });
  await storedRow(world, 'label.outside_advice', {
    outcome: 'favourable',
    synthesis: 'Un projet solide. Vu par […].',
    minutes: 'Relevé de […]',
  });
  // As an earlier release stored it.
  await sqlOn(world, 'alter table label.outside_advice disable trigger user');
  await sqlOn(world, `update label.outside_advice set synthesis = 'Selon Ana Roy.'`);
  assert.equal((await outsideAdvices(world.ctx, lille))[0]?.synthesis, 'Selon […].');
  await storedRow(world, 'label.session_candidature', { candidature_id: lille, ended_why: 'advised' });
  for (const path of ['seance', 'resultats'])
    assert.equal((await office.get(`${session}/${path}`)).status, 200);
});
