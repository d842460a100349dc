import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { enterFigure, writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import {
  fileAgain,
  fileRehearsal,
  rehearsalDesk,
  rehearsalFile,
} from '../../../../test/harness/filed-candidature.ts';
import { gridOf } from '../../../../test/harness/jury-rows.ts';
import { enterExpert, expertId } from '../../../../test/harness/jury-steps.ts';
import { publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import {
  applyFor,
  recordOpinions,
  sendToExperts,
  threeLabels,
} from '../../../../test/harness/label-round.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { juryResultsWords } from '../../examination/scoring/results.messages.ts';
import { scoredVersions } from '../../examination/scoring/reviews.queries.ts';
import { overviewWords as w } from './messages.ts';

const figuresOn = (page) =>
  page.root.querySelectorAll('main .key-figures strong').map((one) => one.text.replace(/\s/g, ''));

onPeople('medians and scores leave out what the reader may not open', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, threeLabels);
  const seat = { 'college-0': 'Bureau des fondateurs', 'holder-0': 'startup', 'name-0': 'Soizic Le Bihan' };
  const lille = await applyFor(world, 'Lille', 'capitale', { ...seat, startups: '212' });
  const douai = await applyFor(world, 'Douai', 'capitale', { startups: '300' });
  const arras = await applyFor(world, 'Arras', 'capitale', { startups: '100' });
  const lens = await applyFor(world, 'Lens', 'capitale');
  const desk = `/instruction/${lille.slug}`;
  (await office.get(desk)).shows(
    filled(w.median, '200', 2),
    juryResultsWords.noScoreYet,
    w.noVote,
    w.noSupporter,
  );
  await sendToExperts(world, office, [lille, douai, arras, lens]);

  const review = async (number: number, score: string) => {
    const expert = await enterExpert(world, number);
    const { id } = await storedRow(world, 'label.assignment', {
      candidature_id: lille.id,
      expert_id: expertId(number),
    });
    const page = await expert.get(`/expertise/${id}`);
    page.shows(seat['college-0']).lacks(seat['name-0'], 'Vu au dossier', '1 = 1');
    (await expert.post(page.path, gridOf(page, [score]))).withStatus(200);
  };
  await review(2, '4');
  (await office.get(desk)).shows(
    filled(w.reviewsGiven, 1, 2),
    filled(juryResultsWords.meanOf, '4', '5'),
    w.remind,
  );
  const authority = await world.enter('mandate/deciding-authority');
  (await authority.get(desk))
    .shows(juryResultsWords.noScoreYet)
    .lacks(filled(w.reviewsGiven, 1, 2), w.remind);
  await review(4, '3');
  await recordOpinions(office, [[lille, 'favourable', 'Solide.']]);
  (await authority.get(desk))
    .shows(filled(juryResultsWords.meanOf, '3,5', '5'))
    .lacks('Expert 2', 'Expert 4');
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     select gen_random_uuid(), candidature_id, 2, at + interval '30 days', person_id, mandate_id, content, sha256, pieces
     from label.deposit where candidature_id = $1`,
    [lille.id],
  );
  (await authority.get(desk)).shows(filled(juryResultsWords.ofVersion, 1));
  const { session_id } = await storedRow(world, 'label.session_candidature', { candidature_id: lille.id });
  assert.partialDeepStrictEqual((await scoredVersions(world.ctx, session_id)).get(lille.id), {
    isLast: false,
  });

  await sqlOn(
    world,
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
     select $1, person_id, $2, 'territory_editor', '2026-01-01', 'test' from people.mandate where id = $3`,
    [exampleId('mandate/conflict'), exampleId('organisation/douai'), exampleId('mandate/deciding-authority')],
  );
  assert.equal((await authority.get(`/instruction/${douai.slug}`)).status, 403);
  (await authority.get(desk)).shows(filled(w.median, '100', 1), juryResultsWords.noScoreYet).lacks('3,5');
  (await authority.get(`/decisions/${lille.slug}`)).lacks('3,5');
});

story('the overview reads the filed version, and no draft or hidden figure', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await writeAnswer(team, rehearsalFile, 'projet', 'Nos champions.\n\n![](block:champions)');
  await enterFigure(team, rehearsalFile, 'entreprises', { value: '212', asOf: '2025' });
  await fileRehearsal(world);
  const office = await world.enter('mandate/programme-office');
  const filed = (await office.get(rehearsalDesk)).shows('Lumivane');
  assert.equal(figuresOn(filed)[0], '212');

  await enterFigure(team, rehearsalFile, 'entreprises', { value: '7919', asOf: '2026' });
  const hidden = 'Entreprise;Fait;Date;Valeur\nlumivane-fictive;headcount;2026;7919\n';
  await importFacts(team, hidden, { confidential: 'yes', title: 'Bilan', publisher: 'Équipe' });
  assert.equal((await office.get(rehearsalDesk)).text, filed.text);
  await fileAgain(team);
  assert.equal(figuresOn(await office.get(rehearsalDesk))[0], '7919');
});
