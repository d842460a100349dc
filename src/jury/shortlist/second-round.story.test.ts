// NLnet's rule: weights of 30, 40 and 30 on a scale of 7, and a second stage above 5. The projects are fictitious.

import assert from 'node:assert/strict';
import { stepTitles } from '#funding/applications/messages.ts';
import { bulkWords } from '#funding/decisions/messages.ts';
import { steps } from '#funding/model/application-state.rules.ts';
import { bulkPaths } from '#funding/model/paths.rules.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { entrustMandate } from '#people/writes.ts';
import { openCall } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { apply, criteria, jury, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { assertAbsent } from '../../../test/harness/jury-leaks.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { applyFor, decide, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { correctedAfter } from '../../../test/harness/sent-mail.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { decidingRefusals, decidingWords, exclusionRefusals, exclusionWords } from '../deciding/messages.ts';
import { meetingRefusals, meetingWords } from '../meetings/messages.ts';
import { juryWords } from '../panels/messages.ts';
import { rankingWords } from '../ranking/messages.ts';
import { scoringWords } from '../scoring/messages.ts';
import { setupWords } from '../setup/messages.ts';
import { shortlistRefusals, shortlistWords } from './messages.ts';

const [ana, bob, cyd] = ['ana@jury.invalid', 'bob@jury.invalid', 'cyd@jury.invalid'];
const scores = (...all) => Object.fromEntries(all.map((one, index) => [`score-C${index + 1}`, String(one)]));
const choicesOn = (page, ids) => ids.map((id) => page.form(decidingWords.preview).fields[`choice-${id}`]);

const recipients = async (world, body) => (await outbox(world, { body })).map((mail) => mail.to).sort();

async function joinsApplicant(world, email, id) {
  const personId = (await storedRow(world, 'people.person', { email }))['id'];
  const organisationId = (await storedRow(world, 'funding.application', { id }))['organisation_id'];
  const { role } = await storedRow(world, 'people.mandate', { organisation_id: organisationId });
  const mandate = { personId, organisationId, role, startsOn: '2026-01-01', grantedBy: 'test' };
  await record(world.ctx, { event: 'mandate.granted', subject: 'people/test' }, async (tx) =>
    ok(await entrustMandate(tx, mandate, world.ctx.now())),
  );
}

const nlnet = {
  'criterion-1-name': 'Excellence technique',
  'criterion-1-weight': '30 %',
  'criterion-2-name': 'Impact',
  'criterion-2-weight': '40 %',
  'criterion-3-name': 'Rapport qualité-prix',
  'criterion-3-weight': '30 %',
  scaleMin: '1',
  scaleMax: '7',
  passMark: '5',
  passRule: 'exceed',
};

onEmpty('NLnet sends what is above 5 to a second stage, whose ranking decides', async (world) => {
  const { manager, person } = await openCall(world);
  const ids = [];
  for (const number of [1, 2, 3, 4]) ids.push(await apply(world, number));
  const [best, good, five, poor] = ids;
  await setUp(manager, { ...nlnet, jurors: ana });
  const first = await promised(world, ana);
  for (const [index, given] of [
    [7, 7, 6],
    [4, 6, 5],
    [5, 5, 5],
    [1, 1, 1],
  ].entries())
    await first.score(ids[index], scores(...given));
  const ranking = await manager.get(`${jury}/classement`);
  assert.deepEqual(
    (await exported(manager, ranking, 'csv')).map((row) => `${row.Moyenne} ${row.Seuil}`.replace(',', '.')),
    ['6.7 franchi', '5.1 franchi', '5 non franchi', '1 non franchi'],
  );

  // The budget would pay for all four.
  const oneRound = await manager.get(`${jury}/decision`);
  assert.deepEqual(choicesOn(oneRound, ids), ['chosen', 'chosen', 'refused', 'refused']);
  const why = (lang) =>
    rankingWords.missed[lang](rankingWords.mean[lang], '5', rankingWords.moreThan[lang]('5'));
  for (const page of [ranking, oneRound]) page.shows(rankingWords.belowMark, why);
  const forced = { [`choice-${five}`]: 'chosen', [`choice-${poor}`]: 'waiting' };
  assert.partialDeepStrictEqual(
    (await manager.send(oneRound.form(decidingWords.preview), forced)).refusals(decidingRefusals),
    {
      [`choice-${five}`]: 'BELOW_PASS_MARK',
      [`choice-${poor}`]: 'BELOW_PASS_MARK',
      lineOpen: 'CALL_STILL_OPEN',
    },
  );

  assert.equal((await manager.get(`${jury}_2`)).status, 404);
  const picking = (await manager.follow(ranking, juryWords.secondRound)).shows(why).form(shortlistWords.save);
  const refused = await manager.send(picking, { application: [best, five] });
  assert.deepEqual(refused.refusals(shortlistRefusals), { application: 'BELOW_PASS_MARK' });
  const message = 'Audition le 3 décembre, {amount} <b>.';
  const settingUp = await manager.send(picking, { application: [best, good], notify: 'all', message });
  settingUp.notice('success').is(filled(shortlistWords.notified, 2));
  await manager.send(picking, { application: [best, good], notify: 'all', message });
  assert.deepEqual(await recipients(world, message), [
    'societe-1@candidat.invalid',
    'societe-2@candidat.invalid',
  ]);
  assert.partialDeepStrictEqual(await lastEntry(world), { event: 'jury.shortlisted', role: 'fund_manager' });
  assert.deepEqual(choicesOn(await manager.get(`${jury}/decision`), ids), [
    'later',
    'later',
    'refused',
    'refused',
  ]);
  const stale = await manager.send(oneRound.form(decidingWords.preview));
  assert.deepEqual(stale.refusals(decidingRefusals), { _form: 'RANKING_CHANGED' });

  const stage = { 'criterion-1-name': 'Réponses', scaleMax: '20', passMark: '10', jurors: bob };
  await manager.send(settingUp.form(juryWords.invite), stage);
  const second = await promised(world, bob);
  assert.deepEqual((await second.ids()).sort(), [best, good].sort());
  await assertAbsent(second.visitor, `${second.path}/${five}`, `${second.path}/${crypto.randomUUID()}`);
  await assertAbsent(await person('Odile', ['fund_manager', 'agency']), `${jury}_2`, `${jury}-nulle-part`);
  await second.score(best, scores(9));
  await second.score(good, scores(10));
  const listed = await exported(
    manager,
    await manager.get('/financements/dossiers?tri=rang-premier-tour'),
    'csv',
  );
  assert.deepEqual(
    listed.map((row) => [
      row['Rang au premier tour'],
      row['Moyenne au premier tour'].replace(',', '.'),
      row['Moyenne du jury'],
    ]),
    [
      ['1', '6.7', '9'],
      ['2', '5.1', '10'],
      ['3', '5', ''],
      ['4', '1', ''],
    ],
  );

  const deciding = (await manager.get(`${jury}/decision`)).shows(
    decidingWords.secondRound,
    decidingWords.notShortlisted,
  );
  assert.deepEqual(choicesOn(deciding, ids), ['refused', 'chosen', 'refused', 'refused']);
  const letters = {
    ...{ act: 'Décision 1', reasons: 'Bon projet.', refusalReasons: 'Note insuffisante.', eligible: 'yes' },
    ...{ dueOn: '2027-06-30', condition: 'Bilan remis', finalReportOn: '2027-12-31' },
  };
  const selection = (...chosen) =>
    manager.get(`${bulkPaths.award}?${chosen.map((id) => `ligne=${id}`).join('&')}`);
  (await selection(good)).lacks(exclusionWords.title, exclusionWords.accept);
  const several = await selection(best, good, five);
  several
    .notice('warning')
    .shows('Projet 1', rankingWords.belowMark, 'Projet 3', decidingWords.notShortlisted)
    .lacks('Projet 2');
  const { refusalReasons: _reasons, ...terms } = letters;
  const unticked = await manager.send(several.form(bulkWords.preview), terms);
  assert.deepEqual(unticked.refusals(exclusionRefusals), { despiteJury: 'EXCLUDED_BY_JURY' });
  const ticked = await manager.send(unticked.form(bulkWords.preview), { despiteJury: true });
  assert.deepEqual(ticked.field('despiteJury').values, ['yes']);
  ticked.shows(filled(bulkWords.ready, 3));

  const { action, fields } = deciding.form(decidingWords.preview);
  assert.ok('lineOpen' in (await manager.post(action, { ...fields, ...letters })).refusals());
  const accepted = { ...fields, lineOpen: 'yes' };
  const outsider = await manager.post(action, { ...accepted, ...letters, [`choice-${five}`]: 'chosen' });
  assert.deepEqual(outsider.refusals(decidingRefusals), { [`choice-${five}`]: 'NOT_SHORTLISTED' });
  const preview = await manager.post(action, { ...accepted, ...letters });
  (await manager.send(preview.form(decidingWords.confirm))).shows(decidingWords.done);
  const awards = await storedRows(world, 'funding.decision', { outcome: 'awarded' });
  assert.deepEqual(
    awards.map((one) => one['application_id']),
    [good],
  );
});

onEmpty('an award on the application’s own page asks before passing over a pass mark', async (world) => {
  const { manager, person } = await openCall(world);
  const ids = [await apply(world, 1), await apply(world, 2)];
  await setUp(manager, { jurors: ana, passMark: '3' });
  const juror = await promised(world, ana);
  const forms = [];
  for (const id of ids) {
    await fills(manager, `/financements/dossiers/${id}/${steps.propose.noun}`, {
      ...{ met0: 'yes', 'tranche-1-amount': '1000', 'tranche-1-day': '2027-01-31' },
      ...{ 'tranche-1-condition': 'Bilan', finalReportOn: '2027-06-30' },
    });
    const page = await manager.get(`/financements/dossiers/${id}/${steps.award.noun}`);
    forms.push(page.lacks(exclusionWords.title).form(stepTitles.award));
    await juror.score(id, scores(2, 2));
  }
  const letter = { act: 'Décision 1', reasons: 'Bon projet.' };
  const refused = (await manager.send(forms[0], letter)).shows(rankingWords.belowMark);
  assert.deepEqual(refused.refusals(exclusionRefusals), { despiteJury: 'EXCLUDED_BY_JURY' });
  assert.deepEqual(await storedRows(world, 'funding.decision'), []);
  await manager.send(refused.form(stepTitles.award), { despiteJury: true });

  const tied = await person('Odile', ['fund_manager', 'fund']);
  await joinsApplicant(world, 'odile@cap.invalid', ids[0]);
  (await tied.get(forms[1].action)).shows(exclusionWords.unreadable).lacks(rankingWords.belowMark);

  const unasked = await manager.post(forms[1].action, { ...forms[1].fields, ...letter });
  assert.deepEqual(unasked.refusals(exclusionRefusals), { despiteJury: 'EXCLUDED_BY_JURY' });
});

onEmpty(
  'a pitch has its own jury, keeps the first round’s conflicts, and gives the places',
  async (world) => {
    const office = await (await ownProgramme(world)).person('Odile', ['programme_office', 'office']);
    const call = await openPlaceCall(office, '/places', { prize: 'list', places: '1' });
    const base = '/jurys/places/cap-sur-lisbonne';
    const ids = [];
    for (const number of [1, 2, 3, 4]) ids.push((await applyFor(world, call, number)).id);
    const [one, two, three, four] = ids;
    const grid = { ...criteria, 'criterion-2-passMark': '2', jurors: `${ana}, ${bob}` };
    await office.send((await office.get(base)).form(juryWords.invite), grid);
    const [a, b] = [await promised(world, ana), await promised(world, bob)];
    for (const [index, given] of [
      [4, 3],
      [3, 3],
      [3, 3],
      [5, 1],
    ].entries())
      await a.score(ids[index], scores(...given));
    await b.visitor.send((await b.visitor.get(`${b.path}/${one}`)).form(scoringWords.withdraw), {
      reason: 'Mon frère.',
    });
    const blocked = await decide(office, call, { [one]: 'later', [four]: 'chosen' });
    assert.deepEqual(blocked.refusals(decidingRefusals), { [`choice-${four}`]: 'BELOW_PASS_MARK' });

    const pick = async (answers) =>
      office.send((await office.get(`${base}/second-tour`)).form(shortlistWords.save), answers);
    assert.deepEqual((await pick({ application: [] })).refusals(shortlistRefusals), {
      application: 'NOBODY_SHORTLISTED',
    });
    assert.deepEqual(
      (await pick({ application: [one, two, three], best: '2' })).refusals(shortlistRefusals),
      { best: 'TIED_AT_LIMIT' },
    );
    const settingUp = await pick({ application: [one, two, three], best: '1' });
    const seated = await office.send(settingUp.form(juryWords.invite), {
      'criterion-1-name': 'Pitch',
      jurors: `${bob}, ${cyd}`,
    });
    seated.row(setupWords.conflicts, 'Mon frère').shows(bob);
    const c = await promised(world, cyd);
    assert.deepEqual(await c.ids(), [one]);
    await c.score(one, scores(2));
    assert.deepEqual(await recipients(world, shortlistWords.mail), []);
    await pick({ application: [one, three], notify: 'added' });
    const [mail, ...others] = await outbox(world, { body: shortlistWords.mail });
    assert.deepEqual([mail.body.includes(three), others], [true, []]);
    await c.score(three, scores(5));
    assert.equal(
      (await storedRows(world, 'jury.assignment', { application_id: one, ended_at: null })).length,
      2,
    );
    assert.deepEqual(choicesOn(await office.get(`${base}/decision`), ids), [
      'refused',
      'refused',
      'chosen',
      'refused',
    ]);

    assert.deepEqual(await correctedAfter(world, () => pick({ application: [] })), [mail.to]);
    assert.deepEqual(choicesOn(await office.get(`${base}/decision`), [one, three]), ['chosen', 'refused']);
    await pick({ application: [one, three] });
    await decide(office, call, { [one]: 'waiting' });
    assert.equal((await storedRow(world, 'outreach.application', { state: 'chosen' }))['id'], three);
  },
);

onEmpty('an abstention is not a review, and a criterion of weight 0 is not in the mean', async (world) => {
  const { manager } = await openCall(world);
  const id = await apply(world, 1);
  const favourite = { 'criterion-3-name': 'Coup de cœur', 'criterion-3-weight': '0' };
  await setUp(manager, { ...favourite, jurors: `${ana}, ${bob}`, sharing: 'spread', readers: '2' });
  await (await promised(world, ana)).score(id, scores(5, 5, 1));
  await (await promised(world, bob)).score(id, scores('none', 'none', 3));
  const ranking = await manager.get(`${jury}/classement`);
  assert.partialDeepStrictEqual(await exported(manager, ranking, 'csv'), [
    { Moyenne: '5', Avis: '1', Abstentions: '1', 'Coup de cœur (×0)': '2' },
  ]);
  const deciding = await manager.get(`${jury}/decision`);
  deciding.shows(filled(decidingWords.scores, '5', 1, 2)).lacks(decidingWords.stillScoring);
  for (const page of [ranking, deciding, await manager.get(jury)])
    page.shows(filled(rankingWords.abstentions, 1), rankingWords.lacksReader);

  const added = await manager.send((await manager.get(jury)).form(juryWords.invite), { jurors: cyd });
  added.lacks(rankingWords.lacksReader);
  assert.deepEqual(await (await promised(world, cyd)).ids(), [id]);

  // As released, an unknown juror in a meeting's record is ignored.
  const { action, fields } = (await manager.get(`${jury}/reunion`)).form(meetingWords.save);
  const nobody = await manager.post(action, { ...fields, present: 'inconnu' });
  assert.deepEqual(nobody.refusals(meetingRefusals), { present: 'NOBODY_PRESENT' });
  const present = String((await storedRow(world, 'jury.juror', { email: ana }))['id']);
  await manager.post(action, { ...fields, present, [`withdrawn-${id}`]: 'inconnu' });
  assert.partialDeepStrictEqual((await storedRow(world, 'jury.meeting'))['content'], { present: [present] });
});
