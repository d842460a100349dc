import assert from 'node:assert/strict';
import { verifyRecords } from '#journal/verification.queries.ts';
import { sha256 } from '#kit/base/ids.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { amends, claims } from '../../../test/harness/follow-up-steps.ts';
import { anotherFile, fileOf, fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { story } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { runSealed } from '../../../test/ledger/some-books.ts';
import { agreementWords } from '../agreements/messages.ts';
import { documentsOf } from '../agreements/queries.ts';
import { bulkDone, bulkTitles, stepDone, stepTitles } from '../applications/messages.ts';
import { awardsTo } from '../applications/queries.ts';
import { refuseApplication } from '../awards/award.actions.ts';
import { waitingOrganisations } from '../calls/versions.queries.ts';
import { selectionWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { bulkWords } from '../decisions/messages.ts';
import { rehearsalIbans, rehearsalSirets, rehearsePayment, Stage } from '../example/example.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { documentPath } from '../model/document.rules.ts';
import { applicationSubject, applicationsPath, bulkPaths } from '../model/paths.rules.ts';
import { decisionWords } from '../overview/workspace.messages.ts';
import { withdrawalWords as w } from './messages.ts';

const refusal = { act: 'SECRET 7', reasons: 'SECRET : hors délai.' };
const reasons = 'SECRET : <b>mauvaise</b> ligne cochée.';
const idOf = (path: string) => path.split('/').at(-1) ?? '';
const ticked = (...paths: string[]) => paths.map((one) => `ligne=${idOf(one)}`).join('&');

story('a refusal is withdrawn twice, then the award is amended, paid and recovered', async (world) => {
  const file = await anotherFile(world, { until: 'proposed' });
  const [id, address, stage] = [idOf(file), `${file}/retrait-refus`, new Stage(world.ctx)];
  const manager = await world.enter('mandate/fund-manager');
  const holder = await world.enter('mandate/beneficiary-1');
  const api = await apiAs(world, 'fund-manager');
  const inApi = async () => {
    const { state, decidedOn } = (await api.get(`/applications/${id}`)).body;
    return [state, decidedOn];
  };
  const isListed = async (state: string) =>
    (await manager.get(`${applicationsPath}?etat=${state}`)).body.includes(`href="${file}"`);
  const announced = async () =>
    (await holder.get('/mon-espace')).root
      .querySelectorAll(`.home-recent li:has(time) a[href="${file}"]`)
      .flatMap(({ text }) => Object.entries(decisionWords).filter(([, { fr }]) => text.startsWith(fr)))
      .map(([outcome]) => outcome);
  says(await manager.post(address, { reasons }), 422, fundingRefusals.NOT_NOW.fr);

  const refused = await fills(manager, `${file}/refus`, refusal);
  assert.equal(linkTo(refused, stepTitles.withdrawRefusal.fr), address);
  assert.deepEqual([await inApi(), await isListed('refused')], [['refused', stage.day(0)], true]);
  const [letter] = await documentsOf(world.ctx, id);
  const letterHash = async () => {
    const answer = await holder.raw(documentPath(id, letter?.id ?? '', 'pdf'));
    assert.equal(answer.status, 200);
    return sha256(new Uint8Array(await answer.arrayBuffer()));
  };
  const issued = await letterHash();
  const form = await manager.get(address);
  says(form, 200, w.law.fr);
  assert.ok(!form.text.includes(w.late.fr));
  const stale = { ...form.form(stepTitles.withdrawRefusal.fr).fields, reasons };
  says(await holder.post(address, stale), 403);
  says(await fills(manager, address, { reasons: ' ' }), 422, w.reasons.fr);

  const events = async () =>
    (await sqlOn(world, 'select from journal.entry where subject = $1', [applicationSubject(id)])).length;
  const before = await events();
  says(await fills(manager, address, { reasons }), 200, stepDone.withdrawRefusal.fr);
  assert.equal(await events(), before + 1);
  assert.deepEqual(await inApi(), ['proposed', null]);
  assert.deepEqual(await announced(), ['refusalWithdrawn']);
  assert.deepEqual([await isListed('refused'), await isListed('proposed')], [false, true]);
  says(
    await holder.get(file),
    200,
    refusal.act,
    refusal.reasons,
    reasons,
    agreementWords.refusalWithdrawn.fr,
  );
  const mailed = `select from people.outbox_message join people.person on email = recipient
    where body like $1 and person.id = $2`;
  const applicant = (await stage.hand('beneficiary-1')).viewer.personId ?? '';
  assert.equal((await sqlOn(world, mailed, [`%${reasons}%${file}%`, applicant])).length, 1);

  says(await fills(manager, `${file}/refus`, { act: 'SECRET 8', reasons: 'SECRET : budget épuisé.' }), 200);
  assert.equal((await stage.application(id)).decision?.reasons, 'SECRET : budget épuisé.');
  assert.deepEqual(await announced(), ['refused']);
  says(await manager.post(address, stale), 422, fundingRefusals.CHANGED_MEANWHILE.fr);
  says(await fills(manager, address, { reasons }), 200, 'SECRET 7', 'SECRET 8');

  says(await fills(manager, `${file}/attribution`, { act: 'Décision 9', reasons: 'Utile.' }), 200);
  assert.deepEqual(await inApi(), ['awarded', stage.day(0)]);
  assert.equal((await awardsTo(world.ctx, rehearsalSirets[1])).filter((one) => one.id === id).length, 1);
  says(await amends(manager, file, { 'tranche-2-amount': '5 000' }), 200, 'Engagé 11 000 €');
  says(await fills(holder, `${file}/convention`, { iban: rehearsalIbans[1], attests: 'yes' }), 200);
  says(await fills(holder, `${file}/rapport`, { said: 'Lancé.' }), 200);
  says(await fills(manager, `${file}/examen`, { outcome: 'accepted', reasons: 'Vu.' }), 200);
  await rehearsePayment(stage, id, 0);
  await claims(manager, file, '100');

  const published = await world.visitor().get(file);
  says(published, 200, 'Décision 9');
  assert.doesNotMatch(published.text, /SECRET|refus/i);
  assert.equal(await letterHash(), issued);
  await assertIntact(world.ctx);
  assert.equal((await verifyRecords(world.ctx)).intact, true);
  await assert.rejects(
    runSealed(world.ctx, `insert into funding.refusal_withdrawal values ('${id}', 3, 'x', now(), now())`),
    /NOT_A_REFUSAL/,
  );
});

story(
  'the refusals of a selection are withdrawn together or not at all, and late ones too',
  async (world) => {
    const stage = new Stage(world.ctx);
    const [first, second, old] = [
      await anotherFile(world, { until: 'filed', by: 4 }),
      await anotherFile(world, { until: 'proposed', key: 'second' }),
      await anotherFile(world, { until: 'filed', key: 'old' }),
    ];
    await stage.step(refuseApplication, await stage.hand('fund-manager', -130), idOf(old), refusal);
    const manager = await world.enter('mandate/fund-manager');
    const states = () =>
      Promise.all([first, second, old].map(async (one) => stateOf(await stage.application(idOf(one)))));
    const { call, organisationId } = await stage.application(idOf(first));
    const isWaiting = async () => (await waitingOrganisations(world.ctx, call)).includes(organisationId);
    const preview = await fills(manager, `${bulkPaths.refusal}?${ticked(first, second)}`, refusal);
    const results = await manager.submit(preview, bulkWords.confirmRefusal.fr);
    assert.equal(await isWaiting(), false);
    const undo = await manager.get(linkTo(results, bulkWords.withdrawRefusals.fr));
    const button = bulkTitles.refusalWithdrawal.fr;

    says(await fills(manager, `${second}/retrait-refus`, { reasons }), 200);
    says(await fills(manager, `${second}/refus`, refusal), 200);
    says(
      await manager.submit(undo, button, { [w.reasons.fr]: reasons }),
      422,
      fundingRefusals.ROWS_CHANGED.fr,
    );
    assert.deepEqual(await states(), ['refused', 'refused', 'refused']);

    const { action } = (await manager.get(applicationsPath)).form(button);
    const address = `${action}?${ticked(first, second, old, fileOf('loan'))}`;
    says(await manager.get(`${old}/retrait-refus`), 200, w.lateText.fr);
    says(await fills(manager, address, {}), 422, w.reasons.fr);
    const form = await manager.get(address);
    says(form, 200, selectionWords.leftOut.fr(1), w.lateText.fr);
    const fields = { ...form.form(button).fields, reasons };
    says(await (await world.enter('mandate/operator')).post(action, fields), 403);
    says(await manager.post(action, fields), 200, bulkDone.refusalWithdrawal.fr);
    says(await manager.post(action, fields), 200);
    assert.deepEqual([await states(), await isWaiting()], [['filed', 'proposed', 'filed'], true]);
    assert.equal((await sqlOn(world, 'select from funding.refusal_withdrawal')).length, 4);
    const mails = await sqlOn(world, 'select from people.outbox_message where body like $1', [
      `%${reasons}%${old}%`,
    ]);
    assert.ok(mails.length > 0);

    const applicant = await world.enter('mandate/beneficiary-4');
    const ended = await fills(applicant, `${first}/retrait`, { reasons: 'Projet abandonné.' });
    says(ended, 200, 'Projet abandonné.', w.history.fr, agreementWords.refusalWithdrawn.fr);
    await assertIntact(world.ctx);
    await assert.rejects(
      runSealed(
        world.ctx,
        `insert into funding.decision (application_id, round, outcome, reasons, on_day, at)
      values ('${idOf(first)}', 3, 'withdrawn', '', now(), now())`,
      ),
      /ALREADY_DECIDED/,
    );
  },
);
