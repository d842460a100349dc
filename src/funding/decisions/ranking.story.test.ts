import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { completenessNames, completenessWords } from '#intake/completeness/messages.ts';
import { deskWords } from '#intake/desk/messages.ts';
import { choiceNames, decidingRefusals, decidingWords as w } from '#jury/deciding/messages.ts';
import { meetingWords } from '#jury/meetings/messages.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { scoringWords } from '#jury/scoring/messages.ts';
import { setupWords } from '#jury/setup/messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { call, form, mailsTo, openCall, request } from '../../../test/harness/applying-steps.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { applicant, jury, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { type SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { expectedWords, stepTitles } from '../applications/messages.ts';
import { applicationsById } from '../applications/queries.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { exchangeWords } from '../exchanges/messages.ts';
import { applicationPath, applicationsPath, bulkPaths } from '../model/paths.rules.ts';
import { bulkRefusals, bulkWords, rankingWords } from './messages.ts';

const page = `${jury}/decision`;
const decision = { act: 'Décision 1', reasons: 'Bon projet.' };
const terms = { dueOn: '2027-06-30', condition: 'Bilan remis', finalReportOn: '2027-12-31', eligible: true };
const scores = (score: string) => ({ 'score-C1': score, 'score-C2': score });

/** Each asks for 240,000 €, of an envelope of 900,000 €. */
async function applications(world: World, count: number, authors: Visitor[] = []): Promise<string[]> {
  const ids: string[] = [];
  for (let number = 1; number <= count; number += 1) {
    const title = `Projet ${number}`;
    const author = await applicant(world, number);
    authors.push(author);
    await fills(author, form, { ...request, title, asked: '240 000' });
    ids.push(String((await storedRow(world, 'funding.application', { title }))['id']));
  }
  return ids;
}

function choicesOn(seen: SeenPage, ids: readonly string[]): (string | undefined)[] {
  const { fields } = seen.form(w.preview);
  return ids.map((id) => fields[`choice-${id}`]);
}

/** Euros for an award. */
async function outcomes(world: World, ids: readonly string[]): Promise<(number | string | null)[]> {
  const all = await applicationsById(world.ctx, ids);
  return ids.map((id) => {
    const { decision: made, proposal } = all.find((one) => one.id === id) ?? {};
    return made?.outcome === 'awarded' ? Number(proposal?.cents) / 100 : (made?.outcome ?? null);
  });
}

onEmpty('a call is decided from its ranking, then from its waiting list', async (world) => {
  const { manager, person } = await openCall(world);
  const authors: Visitor[] = [];
  const ids = await applications(world, 6, authors);
  const [one = '', two = '', three = '', four = '', five = ''] = ids;
  const unranked = await manager.follow(await manager.get(call), juryWords.deciding);
  assert.deepEqual(new Set(choicesOn(unranked, ids)), new Set(['later']));
  assert.equal((await (await person('Odile', ['fund_manager', 'agency'])).get(page)).status, 404);

  await setUp(manager, { jurors: 'ana@jury.invalid' });
  const juror = await promised(world, 'ana@jury.invalid');
  for (const [rank, score] of ['5', '4', '3', '3', '1'].entries())
    await juror.score(ids[rank] ?? '', scores(score));
  const present = [String((await storedRow(world, 'jury.juror'))['id'])];
  await manager.send((await manager.get(`${jury}/reunion`)).form(meetingWords.save), {
    heldOn: '2026-11-20',
    present,
  });
  const drawn = await manager.get(page);
  assert.deepEqual(choicesOn(drawn, ids), ['chosen', 'chosen', '', '', 'refused', 'later']);
  assert.equal(drawn.root.querySelectorAll('.shell-menu [aria-current]').length, 1);
  drawn.shows(rankingWords.noFunder).lacks(juryWords.changed);
  assert.match((await mailsTo(world, 'ana@jury.invalid')).join(), /\n-- \nBruno.*\n.+/);
  const unsettled = await manager.send(drawn.form(w.preview), { ...decision, ...terms });
  assert.deepEqual(unsettled.refusals(decidingRefusals), {
    [`choice-${three}`]: 'UNSETTLED',
    [`choice-${four}`]: 'UNSETTLED',
    refusalReasons: 'REQUIRED',
    lineOpen: 'CALL_STILL_OPEN',
  });
  const both = {
    [`choice-${three}`]: 'chosen',
    [`choice-${four}`]: 'chosen',
    refusalReasons: 'Budget épuisé.',
    lineOpen: true,
  };
  const short = await manager.send(unsettled.form(w.preview), both);
  says(short, 422, 'Il manque 60 000 €');
  const typos = { [`amount-${one}`]: '0', [`position-${two}`]: '99', lineTarget: 'beaucoup' };
  const wrong = await manager.send(short.form(w.recompute), typos);
  assert.deepEqual(wrong.refusals(), {
    [`amount-${one}`]: 'AMOUNT_ZERO',
    [`position-${two}`]: 'COUNT_INVALID',
    lineTarget: 'AMOUNT_INVALID',
  });
  assert.deepEqual(choicesOn(wrong, ids), choicesOn(short, ids));
  const over = await manager.send(short.form(w.recompute), { [`amount-${one}`]: '260 000' });
  says(over, 200, 'dépasse le montant demandé', 'Il manque : 80 000 €');
  const preview = await manager.send(over.form(w.preview), {
    [`amount-${one}`]: '200 000,50',
    [`choice-${four}`]: 'waiting',
    [`amount-${four}`]: '230 000',
    [`reasons-${five}`]: 'Hors du thème.',
  });
  preview.shows(w.notYet, rankingWords.award, rankingWords.refusal, `${choiceNames.waiting.fr} (1)`);

  await juror.score(five, scores('2'));
  const stale = await manager.send(preview.form(w.confirm));
  assert.deepEqual([stale.status, stale.refusals(decidingRefusals)], [409, { _form: 'RANKING_CHANGED' }]);
  assert.equal((await manager.send(preview.form(w.confirm), typos)).status, 409);
  const again = await manager.send(stale.form(w.preview));
  const changed = await manager.send(again.form(w.confirm), { [`amount-${two}`]: '239 000' });
  changed.shows(w.previewChanged);
  assert.deepEqual(new Set(await outcomes(world, ids)), new Set([null]));
  const done = await manager.send(changed.form(w.confirm));
  done.shows(w.done, filled(w.waitingAt, 1), stepTitles.withdrawRefusal);
  assert.equal((await manager.send(changed.form(w.confirm))).path, done.path);
  assert.deepEqual(await outcomes(world, ids), [200_000.5, 239_000, 240_000, null, 'refused', null]);
  assert.match(
    String((await storedRow(world, 'funding.decision', { application_id: five }))['reasons']),
    /^Vu l’avis du jury réuni le 20.novembre.2026 \(relevé, version 1\)\.\nHors du thème\.$/,
  );
  assert.partialDeepStrictEqual(await storedRow(world, 'jury.waiting'), {
    application_id: four,
    position: 1,
  });
  const notices = async (): Promise<number> =>
    (await mailsTo(world, 'societe-4@candidat.invalid')).filter((body) => body.includes('liste d’attente'))
      .length;
  assert.equal(await notices(), 1);
  assert.deepEqual(choicesOn(done, ids).slice(3), ['waiting', undefined, 'later']);

  const task = `${rankingWords.task.fr} : Amorçage`;
  (await manager.get('/mon-espace')).lacks(task, `${stepTitles.propose.fr} : Projet 4`);
  says(
    await fills(manager, `${applicationPath(one)}/degagement`, { tranche: 'all', act: 'Renonciation' }),
    200,
  );
  const offered = await manager.follow(await manager.get('/mon-espace'), task);
  assert.deepEqual(choicesOn(offered, [four]), ['chosen']);
  assert.match(offered.form(w.preview).fields[`amount-${four}`] ?? '', /^230.?000$/);
  offered.shows(filled(w.preselected, 'Projet 4 (Société 4), 230 000 €')).lacks(w.nonePreselected);
  const kept = await manager.send(offered.form(w.preview), { [`choice-${four}`]: 'waiting', lineOpen: true });
  kept.shows(w.nonePreselected);
  await manager.send(kept.form(w.confirm));
  (await manager.get('/mon-espace')).lacks(task);
  assert.equal(await notices(), 1);
  const [author, path] = [authors[3] ?? assert.fail(), applicationPath(four)];
  for (const address of [path, applicationsPath]) {
    (await author.get(address)).shows(expectedWords.waiting).lacks(expectedWords.examine, deskWords.position);
    (await manager.get(address)).shows(expectedWords.waiting, deskWords.position);
  }
  const checking = await manager.follow(await manager.get(path), completenessWords.check);
  await manager.send(checking.form(completenessWords.save), { outcome: 'incomplete', others: 'Kbis' });
  (await manager.get(page)).shows(completenessNames.incomplete, deskWords.openRequests);
  world.at('2026-11-23T09:05:00Z');
  const correcting = await author.get(`${path}/correction`);
  await author.send(correcting.form(exchangeWords.sendCorrection), { asked: '70 000' });
  (await manager.get(path)).shows(completenessNames.unchecked);
  for (const address of [page, `${jury}/classement`, `${jury}/dossiers/${four}`])
    says(
      await manager.follow(await manager.get(address), `${juryWords.changed.fr}, Projet 4`),
      200,
      '70 000 €',
    );
  const review = `${/\/evaluation\/[\w-]+/.exec((await mailsTo(world, 'ana@jury.invalid')).join())}/${four}`;
  says(await world.visitor().get(review), 200, juryWords.changed.fr, '240 000 €');
  await juror.score(four, scores('3'));
  (await manager.get(page)).lacks(juryWords.changed);

  const next = await manager.send((await manager.get(page)).form(w.preview), {
    ...decision,
    ...terms,
    lineOpen: true,
  });
  next.shows(rankingWords.noFunder);
  await manager.send(next.form(w.confirm));
  assert.deepEqual(await outcomes(world, [four]), [70_000]);
  assert.deepEqual(await storedRows(world, 'jury.waiting'), []);
  assert.equal((await verifyBooks(world.ctx)).intact, true);
});

onEmpty('a selection that the budget cannot pay for is not awarded at all', async (world) => {
  const { manager } = await openCall(world);
  const ids = await applications(world, 4);
  const previewOf = async (some: readonly string[]): Promise<SeenPage> => {
    const selection = await manager.get(`${bulkPaths.award}?${some.map((id) => `ligne=${id}`).join('&')}`);
    return manager.send(selection.form(bulkWords.preview), { ...decision, ...terms });
  };
  says(await previewOf(ids), 200, 'Il manque 60 000 €');
  const [first, second] = [await previewOf(ids.slice(0, 2)), await previewOf(ids.slice(2))];
  await manager.send(first.form(bulkWords.confirmAward));
  const refused = await manager.send(second.form(bulkWords.confirmAward));
  assert.deepEqual(refused.refusals(bulkRefusals), { _form: 'SHORTFALL' });
  says(refused, 422, 'Il manque 60 000 €');
  assert.deepEqual(await outcomes(world, ids), [240_000, 240_000, null, null]);

  await setUp(manager, { jurors: 'Ana Roy <ana@jury.invalid>' });
  assert.equal((await manager.post(jury, { act: 'links' })).status, 403);
  const withoutMail = new Visitor(createApp({ ...world.parts, demo: false }));
  await withoutMail.post((await issuePersonalLinks(world.ctx, 'bruno@cap.invalid', '')).link ?? '', {});
  const file = await withoutMail.send((await withoutMail.get(jury)).form(setupWords.downloadLinks));
  assert.match(file.body, /^\W*Nom\W+Adresse électronique\W+Lien personnel\b/);
  const [, link = ''] = /Ana Roy.+ana@jury\.invalid.+(\/evaluation\/[\w-]+)/.exec(file.body) ?? [];
  (await world.visitor().get(link)).shows(scoringWords.promiseText);
});

onEmpty('a decline frees its own amount, whether or not an amount to allocate was typed', async (world) => {
  const { manager } = await openCall(world);
  const ids = await applications(world, 5);
  const amounts = Object.fromEntries(ids.map((id) => [`amount-${id}`, '30 000']));
  const common = { ...decision, ...terms, lineOpen: true };
  const confirm = async (seen: SeenPage, fields = {}) =>
    manager.send((await manager.send(seen.form(w.preview), { ...common, ...fields })).form(w.confirm));
  const release = async (id = '') => {
    await fills(manager, `${applicationPath(id)}/degagement`, { tranche: 'all', act: 'Renonciation' });
    return manager.get(page);
  };
  const byHand = ids.flatMap((id, rank) =>
    rank === 0
      ? [[`choice-${id}`, 'chosen']]
      : [
          [`choice-${id}`, 'waiting'],
          [`position-${id}`, String(rank)],
        ],
  );
  await confirm(await manager.get(page), { ...amounts, ...Object.fromEntries(byHand) });
  const freed = await release(ids[0]);
  assert.deepEqual(choicesOn(freed, ids.slice(1)), ['chosen', 'waiting', 'waiting', 'waiting']);

  const raised = await confirm(await manager.send(freed.form(w.redraw), { lineTarget: '70 000' }));
  assert.deepEqual(choicesOn(raised, ids.slice(3)), ['waiting', 'waiting']);
  const again = await release(ids[1]);
  assert.deepEqual(choicesOn(again, ids.slice(3)), ['chosen', 'waiting']);
  assert.equal(again.form(w.preview).fields['lineTarget'], '40000');
  const over = await manager.send(again.form(w.preview), { ...common, [`choice-${ids[4]}`]: 'chosen' });
  over.shows(filled(w.overTarget, '60 000 €', '40 000 €'));
  await confirm(await manager.send(again.form(w.redraw), { lineTarget: '' }));
  assert.deepEqual(await storedRows(world, 'jury.allocation'), []);
});
