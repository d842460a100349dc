import assert from 'node:assert/strict';
import { draftWords } from '#funding/applications/drafts.messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { form, openCall, presses, question } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import {
  applicant,
  apply,
  jury,
  linksOf,
  promised,
  setUp,
  sirenOf,
} from '../../../test/harness/grant-jury-steps.ts';
import { assertStaysAsIssued } from '../../../test/harness/issued.ts';
import {
  assertNoJuryLeak,
  assertNothingForApplicant,
  type SecretJury,
} from '../../../test/harness/jury-leaks.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { correctedAfter } from '../../../test/harness/sent-mail.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { meetingRefusals, meetingWords } from '../meetings/messages.ts';
import { addressRefusals, juryWords } from '../panels/messages.ts';
import { rankingWords } from '../ranking/messages.ts';
import { scoringRefusals, scoringWords } from '../scoring/messages.ts';
import { setupRefusals, setupWords } from './messages.ts';

const [ana, bob, cyd] = ['ana@jury.invalid', 'bob@jury.invalid', 'cyd@jury.invalid'];
const scores = (innovation: string, team: string) => ({ 'score-C1': innovation, 'score-C2': team });
const idOf = async (world: World, email: string): Promise<string> =>
  String((await storedRow(world, 'jury.juror', { email }))['id']);

/** The export, as `title rank mean reviews spread`. */
async function ranking(manager: Visitor): Promise<string[]> {
  const heads = [
    juryWords.application,
    rankingWords.rank,
    rankingWords.mean,
    rankingWords.reviews,
    rankingWords.spread,
  ];
  const rows = await exported(manager, await manager.get(`${jury}/classement`), 'csv');
  const lines = rows.map((row) => heads.map((head) => row[head.fr] || '-').join(' '));
  // The clock stands still, so equals have no order of filing.
  return [...Map.groupBy(lines, (line) => line.split(' ')[2]).values()].flatMap((equals) => equals.sort());
}

async function press(manager: Visitor, button: { fr: string; en: string }, answers = {}): Promise<SeenPage> {
  return manager.send((await manager.get(jury)).form(button), answers);
}

onEmpty('a jury is set up in one submission, scores, is ranked, closed and corrected', async (world) => {
  const { manager } = await openCall(world);
  const [one = '', two = ''] = [await apply(world, 1), await apply(world, 2)];
  const refused = await setUp(manager, { jurors: `${ana}, bob@jury`, 'criterion-2-weight': '' });
  assert.deepEqual(refused.refusals({ ...addressRefusals, ...setupRefusals }), {
    jurors: 'ADDRESS_INVALID',
    'criterion-2-weight': 'WEIGHT_INVALID',
  });
  refused.shows(filled(addressRefusals.ADDRESS_INVALID, { text: 'bob@jury' }));
  assert.deepEqual(await outbox(world, { to: ana }), []);
  const made = await setUp(manager, { jurors: `Ana Roy <${ana}>; ${bob}\nANA@jury.invalid` });
  made.shows(filled(juryWords.invited, { text: '2' }), filled(juryWords.duplicates, { text: ana }));
  assert.partialDeepStrictEqual(await lastEntry(world), { event: 'jury.set_up', role: 'fund_manager' });

  assert.notEqual((await openTasks(manager, await manager.get('/mon-espace'))).length, 0);
  const [a, b] = [await promised(world, ana), await promised(world, bob)];
  (await a.score(one, { 'score-C1': '4' })).shows(filled(scoringWords.missing, { text: 'Équipe' }));
  assert.deepEqual(await ranking(manager), ['Projet 1 - - 0 -', 'Projet 2 - - 0 -']);
  const stale = (await a.visitor.get(`${a.path}/${one}`)).form(scoringWords.saveAndNext);
  assert.ok((await a.score(one, { ...scores('4', 'none'), 'reason-whole': 'Solide' })).path.includes(two));
  assert.deepEqual((await a.visitor.send(stale, scores('4', '1'))).refusals(scoringRefusals), {
    _form: 'REVIEW_CHANGED',
  });
  (await a.score(two, scores('5', '1'))).shows(scoringWords.finished);
  const three = await apply(world, 3);
  assert.deepEqual([(await linksOf(world, ana)).length, (await linksOf(world, bob)).length], [2, 1]);
  await a.score(three, scores('0', '0'));
  await b.score(three, scores('2', '2'));
  assert.deepEqual(await ranking(manager), ['Projet 1 1 4 1 0', 'Projet 2 1 4 1 0', 'Projet 3 3 1 2 2']);
  const corrected = await manager.follow(await manager.get(`${jury}/classement`), rankingWords.calibrate);
  // As released in 0.7: a new column goes last.
  const columns = [
    'Dossier',
    'Rang',
    'Moyenne',
    'Avis',
    'Jurés prévus',
    'Écart',
    'Note la plus basse',
    'Note la plus haute',
    'Moyenne corrigée',
    'Rang corrigé',
    'Innovation (×3)',
    'Écart : Innovation',
    'Équipe (×1)',
    'Écart : Équipe',
    'Candidat',
    'Commentaires',
    'Abstentions',
  ];
  assert.deepEqual(
    Object.keys((await exported(manager, corrected))[0] ?? {}).slice(0, columns.length),
    columns,
  );
  assert.partialDeepStrictEqual(
    (await exported(manager, corrected)).find((row) => row[juryWords.application.fr] === 'Projet 1'),
    {
      [rankingWords.comments.fr]: '[Ana Roy] Solide',
      [rankingWords.calibratedRank.fr]: '1',
    },
  );

  (await press(manager, setupWords.remindAll)).shows(filled(setupWords.reminded, 1));
  assert.deepEqual((await press(manager, setupWords.remindAll)).refusals(setupRefusals), {
    _form: 'REMINDED_TODAY',
  });
  const late = (await b.visitor.get(`${b.path}/${one}`)).form(scoringWords.saveAndNext);
  await press(manager, setupWords.close);
  const closed = await b.visitor.send(late, { ...scores('2', '2'), 'reason-whole': 'Trop tard' });
  assert.deepEqual(closed.refusals(scoringRefusals), { _form: 'SCORING_CLOSED' });
  assert.deepEqual(closed.field('reason-whole').values, ['Trop tard']);
  assert.deepEqual(await storedRows(world, 'jury.review', { reason: 'Trop tard' }), []);
  await press(manager, setupWords.reopen);
  await b.visitor.send(closed.form(scoringWords.saveAndNext));
  assert.deepEqual(await ranking(manager), ['Projet 2 1 4 1 0', 'Projet 1 2 3 2 2', 'Projet 3 3 1 2 2']);

  const old = (await b.visitor.get(`${b.path}/${two}`)).form(scoringWords.saveAndNext);
  const settings = (await manager.get(jury)).form(setupWords.saveSettings);
  await manager.send(settings, {
    scaleMax: '10',
    'criterion-2-name': '',
    'criterion-3-name': 'Marché',
    'criterion-3-weight': '1',
  });
  assert.deepEqual(await ranking(manager), ['Projet 2 1 10 1 0', 'Projet 1 2 6 2 4', 'Projet 3 3 2 2 4']);
  assert.deepEqual((await b.visitor.send(old, scores('5', '5'))).refusals(scoringRefusals), {
    _form: 'SCALE_CHANGED',
  });
  (await a.visitor.get(a.path)).shows(filled(scoringWords.progress, 0, 3));

  const [anaId, bobId] = [await idOf(world, ana), await idOf(world, bob)];
  const record = (await manager.get(`${jury}/reunion`)).form(meetingWords.save);
  const said = { present: [anaId], [`advice-${two}`]: 'favourable', [`withdrawn-${one}`]: [bobId] };
  const absent = await manager.send(record, said);
  assert.deepEqual(absent.refusals(meetingRefusals), { [`withdrawn-${one}`]: 'WITHDRAWN_ABSENT' });
  const kept = await manager.send(absent.form(meetingWords.save), { present: [anaId, bobId] });
  kept.row(meetingWords.advices, 'Projet 1').cell(meetingWords.withdrawn).is(bob);
  await manager.send(kept.form(meetingWords.save), { [`advice-${one}`]: 'unfavourable' });
  assert.partialDeepStrictEqual((await storedRow(world, 'jury.meeting', { version: 2 }))['content'], {
    items: [{ advice: 'favourable' }, { advice: 'unfavourable', withdrawn: [bobId] }],
  });
  const rankedThen = await ranking(manager);
  await assertStaysAsIssued(world, manager, {
    path: `${jury}/reunion.pdf`,
    pageWords: { meetingWords, rankingWords, juryWords },
    meanwhile: async () =>
      manager.send((await manager.get(jury)).form(setupWords.saveSettings), { scaleMax: '20' }),
  });
  assert.notDeepEqual(await ranking(manager), rankedThen);
});

onEmpty(
  'conflicts take an application away, and a juror is replaced, brought back or sent a new link',
  async (world) => {
    const { manager } = await openCall(world);
    const [one = '', two = ''] = [await apply(world, 1), await apply(world, 2)];
    const founder = 'societe-1@candidat.invalid';
    await setUp(manager, { jurors: `${founder} ${ana}` });
    const [f, a] = [await promised(world, founder), await promised(world, ana, { siren: sirenOf(2) })];
    assert.deepEqual([await f.ids(), await a.ids()], [[two], [one]]);
    const [founderId, anaId] = [await idOf(world, founder), await idOf(world, ana)];
    const reviews = `${jury}/dossiers/${one}`;
    const forced = await manager.post(reviews, { act: 'add', juror: founderId });
    assert.deepEqual(Object.values(forced.refusals(setupRefusals)), ['IN_CONFLICT']);

    await press(manager, setupWords.saveSettings, { sharing: 'spread', readers: '1' });
    await a.score(one, scores('3', '3'));
    await press(manager, juryWords.invite, { jurors: bob });
    const b = await promised(world, bob);
    assert.ok(!(await b.ids()).includes(one));
    const open = await a.visitor.get(`${a.path}/${one}`);
    await a.visitor.send(open.form(scoringWords.withdraw), { reason: 'Mon neveu y travaille.' });
    assert.equal((await a.visitor.get(`${a.path}/${one}`)).status, 404);
    assert.ok((await b.ids()).includes(one));
    const lost = await a.visitor.send(open.form(scoringWords.saveAndNext), { 'reason-whole': 'Mon texte' });
    lost.shows(scoringRefusals.NO_LONGER_ASSIGNED, 'Mon texte');
    lost.lacks('Projet 1');
    assert.equal((await ranking(manager))[0], 'Projet 1 - - 0 -');
    await manager.post(reviews, { act: 'lift', juror: anaId });
    assert.equal((await ranking(manager))[0], 'Projet 1 1 3 1 0');

    const postpone = () => press(manager, setupWords.saveSettings, { dueOn: '2027-03-01' });
    assert.deepEqual(await correctedAfter(world, postpone), [ana, bob, founder].sort());
    const remove = () => manager.post(jury, { act: 'remove', juror: anaId, jurors: cyd });
    assert.deepEqual(await correctedAfter(world, remove), [ana]);
    (await a.visitor.get(a.path)).withStatus(404).shows(scoringWords.linkGone);
    assert.equal((await ranking(manager))[0], 'Projet 1 - - 0 -');
    await press(manager, juryWords.invite, { jurors: ana });
    assert.equal((await ranking(manager))[0], 'Projet 1 1 3 1 0');
    assert.equal((await a.visitor.get(a.path)).status, 404);

    const bobId = await idOf(world, bob);
    await manager.post(reviews, { act: 'add', juror: bobId });
    assert.ok((await b.ids()).includes(one));
    await manager.post(reviews, { act: 'release', juror: bobId });
    assert.ok(!(await b.ids()).includes(one));
    await manager.post(reviews, { act: 'bar', juror: bobId, reason: 'Concurrent' });
    await storedRow(world, 'jury.conflict', { juror_id: bobId, origin: 'imposed' });
    await manager.post(jury, {
      act: 'correct',
      juror: anaId,
      name: 'Ana Roy',
      organisation: 'Société 1 SAS',
    });
    assert.equal((await ranking(manager))[0], 'Projet 1 - - 0 -');

    world.at('2027-03-01T10:00:00Z');
    const gone = await b.visitor.get(b.path);
    const before = await linksOf(world, bob);
    for (const email of [bob, 'personne@jury.invalid'])
      (
        await b.visitor.send((await b.visitor.get(b.path)).withStatus(404).form(scoringWords.sendLink), {
          email,
        })
      ).shows(scoringWords.linkSent);
    const fresh = (await linksOf(world, bob)).filter((link) => !before.includes(link));
    assert.deepEqual(
      [gone.status, fresh.length, (await b.visitor.get(fresh[0] ?? '')).status],
      [404, 1, 200],
    );
    assert.deepEqual(await outbox(world, { to: 'personne@jury.invalid' }), []);
  },
);

onEmpty('no juror, applicant or other manager reads what is not theirs', async (world) => {
  const { manager, person } = await openCall(world, {}, {}, [
    { ...question('2', 'Votre IBAN'), required: false },
  ]);
  const team = await applicant(world, 1);
  await presses(team, await team.get(form), draftWords.save.fr, { reply2: 'FR76SECRET' });
  const upload = `/financements/brouillons/${(await storedRow(world, 'funding.draft'))['id']}/pieces`;
  for (const name of ['plan.pdf', 'RIB_societe.pdf']) {
    const body = new FormData();
    body.set('slot', 'document-other');
    body.set('files', new Blob([new Uint8Array(smallPdf())]), name);
    assert.equal((await team.raw(upload, { method: 'POST', body })).status, 303);
  }
  const [one, two] = [await apply(world, 1, team), await apply(world, 2)];
  await setUp(manager, { jurors: `Ana Roy <${ana}>, Bob Lin <${bob}>, Cyd Oh <${cyd}>` });
  const [a, b] = [await promised(world, ana), await promised(world, bob)];
  await manager.post(`${jury}/dossiers/${two}`, {
    act: 'bar',
    juror: await idOf(world, bob),
    reason: 'Motif caché',
  });
  await a.score(one, { ...scores('1', '1'), 'reason-whole': 'Avis caché' });

  const pieces = await sqlOn<{ id: string }>(
    world,
    "select id from evidence.piece order by filename = 'plan.pdf' desc",
  );
  const [plan, bank] = pieces.map(({ id }) => `/${one}/pieces/${id}`);
  (await b.visitor.get(`${b.path}/${one}`)).shows('plan.pdf', 'Les ports.');
  assert.equal((await b.visitor.raw(b.path + plan)).status, 200);
  const [unpromised = ''] = await linksOf(world, cyd);
  assert.doesNotMatch((await b.visitor.get(unpromised)).body, /Projet/);
  assert.doesNotMatch(JSON.stringify(await outbox(world, { to: bob })), /Projet/);
  const barred = [
    b.path + bank,
    `${b.path}/${two}`,
    `${a.path}/${two}/pieces/${pieces[0]?.id}`,
    unpromised + plan,
    `${unpromised}/${one}`,
  ];
  const secret: SecretJury = {
    reviewer: new RegExp(`Ana Roy|ana@jury|Avis caché|Motif caché|${await idOf(world, ana)}`),
    colleague: {
      ...{ visitor: b.visitor, email: bob, pages: [b.path, `${b.path}/${one}`] },
      barred: barred.map((path) => [path, `${b.path}/${exampleId('nowhere')}`]),
      hidden: /FR76SECRET|RIB_societe|Projet 2|candidat.invalid/,
    },
    paths: [jury, '/jurys/financements/nulle-part'],
    managerPages: [
      '',
      '/classement',
      '/classement.csv',
      '/classement.xlsx',
      `/dossiers/${one}`,
      '/reunion',
      '/reunion.pdf',
      '/second-tour',
    ],
    outsiders: [
      team,
      await person('Zoé', ['fund_manager', 'agency']),
      await person('Yan', ['auditor', 'audit']),
    ],
    applicant: {
      ...{ visitor: team, email: 'societe-1@candidat.invalid' },
      pages: [`/financements/dossiers/${one}`, '/financements/dossiers.csv'],
    },
  };
  await assertNoJuryLeak(world, secret);

  await fills(manager, `/financements/dossiers/${one}/refus`, {
    act: 'Décision 1',
    reasons: 'Hors du champ.',
  });
  assert.deepEqual(await b.ids(), []);
  const anyJuror = new RegExp(`${secret.reviewer.source}|Bob Lin|jury.invalid`);
  await assertNothingForApplicant(world, secret.applicant, anyJuror);
});
