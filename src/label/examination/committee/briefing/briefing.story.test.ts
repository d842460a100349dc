import assert from 'node:assert/strict';
import { meetingWords } from '#jury/meetings/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import {
  constitute,
  openCommittee,
  openSession,
  plan,
  session,
  sittingPath,
} from '../../../../../test/harness/committee-steps.ts';
import { writeAnswer } from '../../../../../test/harness/dossier-steps.ts';
import { addJury, dossierSlug, give, jurySlug } from '../../../../../test/harness/jury-rows.ts';
import { enterExpert, expertId } from '../../../../../test/harness/jury-steps.ts';
import { publishLabelCall } from '../../../../../test/harness/label-call-steps.ts';
import {
  applyFor,
  fileDraft,
  recordOpinions,
  sendToExperts,
  threeLabels,
} from '../../../../../test/harness/label-round.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../../../../test/harness/pdf-text.ts';
import { askForLabel } from '../../../../../test/harness/several-labels.ts';
import type { SeenPage } from '../../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../../test/harness/world.ts';
import { briefingWaits, briefingWords as w } from '../../../core/briefing.messages.ts';
import { labelRequestWords } from '../../../core/label-request.messages.ts';
import { outsideAdviceWords } from '../../../core/outside-advice.messages.ts';
import { briefingPath } from '../../jury/session-slug.rules.ts';

function slugsIn(page: SeenPage): string[] {
  return page.root.querySelectorAll('main article').map((one) => one.id.replace('dossier-', ''));
}

story('an expert reads the briefing once the reviews are in, without their conflicts', async (world) => {
  const jury = await addJury(world, [
    [1, 2],
    [1, 4],
    [2, 4],
    [3, 4],
  ]);
  for (const number of [1, 2, 3])
    await askForLabel(world, dossierSlug(number), number > 1 ? 'capitale' : 'relais');
  const office = await world.enter('mandate/programme-office');
  const [reader, other] = [await enterExpert(world, 2), await enterExpert(world, 4)];
  const path = briefingPath(jurySlug, 'member');
  for (const [number, expert] of [
    [2, reader],
    [4, other],
  ] as const) {
    await office.submit(await office.get(`/jury/${jurySlug}`), `Inviter, Expert ${number} (fictif)`);
    assert.equal((await expert.get(path)).status, 404);
    await expert.send((await expert.get('/expertise')).form('Accepter l’invitation'), { promise: true });
  }
  await sqlOn(
    world,
    `insert into label.conflict (id, expert_id, candidature_id, origin, ground, reason, at)
     values (gen_random_uuid(), $1, $2, 'computed', 'organisation', 'Même organisation.', now())`,
    [expertId(2), exampleId('candidature/dossier-3')],
  );
  await give(world, jury, [1, 4], ['2']);
  await give(world, jury, [3, 4], ['5']);
  (await reader.get(path)).shows(briefingWaits.OWN_REVIEWS).lacks(w.comparison);
  await give(world, jury, [1, 2], ['3']);
  (await reader.get(`${path}.pdf`)).shows(briefingWaits.OTHER_REVIEWS).lacks(w.comparison);
  await give(world, jury, [2, 4], ['4']);

  const own = await reader.follow(await reader.get('/expertise'), 'Comité de répétition');
  assert.deepEqual(slugsIn(own), [2, 1].map(dossierSlug));
  own.shows(`${w.ranking.fr}, Capitale`, `${w.ranking.fr}, Relais`, labelRequestWords.asked);
  own.shows('Deux salariés', labelRequestWords.unknown);
  own.shows(w.figures, w.score.fr('2,5', 5, 2), 'Vu au dossier, C3').lacks('Dossier 3', 'Expert 4');
  assert.deepEqual(
    own.root
      .querySelectorAll('main td')
      .slice(0, 3)
      .map((cell) => cell.text),
    ['1', 'Dossier 2', '4'],
  );
  const pdf = await reader.download(`${path}.pdf`);
  if (canReadPdf()) {
    assert.match(pdfText(pdf), /Dossier 2.*Vu au dossier, C3/s);
    assert.doesNotMatch(pdfText(pdf), /Dossier 3|Expert 4/);
  }

  const meeting = await office.follow(await office.get(`/jury/${jurySlug}`), outsideAdviceWords.meeting);
  meeting.shows(w.score.fr('2,5', 5, 2));
  const whole = await office.follow(meeting, w.title);
  assert.deepEqual(slugsIn(whole), [3, 2, 1].map(dossierSlug));
  await office.send(meeting.form(meetingWords.save), {
    present: [expertId(2), expertId(4)],
    [`withdrawn-${exampleId('candidature/dossier-2')}`]: [expertId(2)],
  });
  assert.deepEqual(slugsIn(await reader.get(path)), [dossierSlug(1)]);
  for (const mandate of ['expert-5', 'deciding-authority', 'territory-lead']) {
    const stranger = await world.enter(`mandate/${mandate}`);
    for (const address of [path, `${path}.pdf`, whole.path, `${whole.path}.pdf`])
      assert.equal((await stranger.get(address)).status, 404, `${mandate} ${address}`);
  }

  // The site was upgraded to release 0.9 after the session was opened.
  await sqlOn(world, `update totem.migration set applied_at = '2099-01-01' where left(name, 4)::int > 1935`);
  for (const address of [path, `${path}.pdf`]) (await reader.get(address)).withStatus(404);
  (await reader.get('/expertise')).lacks(w.title);
  assert.equal(slugsIn((await office.get(whole.path)).shows(w.onlyCopy)).length, 3);
});

story('the members of a formal sitting read the briefing on its day, scored or not', async (world) => {
  await openSession(world);
  const office = await world.enter('mandate/programme-office');
  await constitute(office, 4);
  const sitting = await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
  assert.equal(slugsIn(await office.follow(sitting, w.title)).length, 5);
  const path = briefingPath(session, 'member');
  assert.equal((await (await enterExpert(world, 2)).get(path)).status, 404);
  const hall = await openCommittee(world, 4);
  assert.deepEqual(slugsIn(await (await hall.member(2)).get(path)), ['brest', 'dijon', 'evry']);
});

onPeople('a version that is filed after the opinion is not in the members’ briefing', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, threeLabels);
  const lille = await applyFor(world, 'Lille', 'capitale');
  await sendToExperts(world, office, [lille]);
  await recordOpinions(office, [[lille, 'back_to_co_construction', 'À revoir.']]);
  const expert = await enterExpert(world, 2);
  const path = briefingPath('repetition', 'member');
  assert.deepEqual(slugsIn(await expert.get(path)), [lille.slug]);
  await sqlOn(world, `update label.candidature set state = 'co_construction' where id = $1`, [lille.id]);
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  await writeAnswer(lille.lead, lille.path, 'projet', 'Deux ateliers.');
  await fileDraft(lille.lead, lille.path);
  (await expert.get(path)).shows(briefingWaits.NO_DOSSIER);
});
