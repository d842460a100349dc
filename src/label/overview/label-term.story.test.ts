import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import {
  findingOn,
  LabelLife,
  labelId,
  labelPage,
  labelTitle,
  moves,
  type Person,
} from '../../../test/harness/label-life.ts';
import { stepOn } from '../../../test/harness/life-steps.ts';
import { lastEntries, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { waysOn } from '../../../test/harness/ways-forward.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { auditRefusals, auditWords } from '../audits/messages.ts';
import { labelActWords, renewalWords } from '../audits/renewal.messages.ts';
import { shownStateNames } from '../candidatures/shown-state.messages.ts';
import { deadlineNames, deadlineWords, noOpenCall } from '../deadlines/messages.ts';
import { noticeWords } from '../decisions/team.messages.ts';
import { followUpWords } from '../follow-up/messages.ts';
import { labelsWords } from '../network/messages.ts';
import { labelTaskWords } from './label-tasks.page.ts';

const audit = '/instruction/essai/audit';

async function workspaceOf(life: LabelLife, who: Person) {
  const page = await (await life.as(who)).get('/mon-espace');
  assert.equal(page.status, 200);
  return page;
}

async function confirmed(life: LabelLife): Promise<LabelLife> {
  for (const step of ['audit_opened', 'confirmed'] as const) await stepOn(life.world, 'essai', step);
  return life;
}

onPeople(
  'an audit opens in time, keeps the label six months at most, and is decided without a commitment',
  async (world) => {
    const life = await LabelLife.start(world);
    assert.equal(await life.publicState(), 'held');
    const [first] = await storedRows(world, 'proof.credential');
    await life.on('2027-05-22');
    const office = await life.as('office');
    const early = await office.get(audit);
    early.shows(auditWords.notYet);
    assert.deepEqual(waysOn(early), []);
    assert.deepEqual((await office.post(audit, {})).refusals(auditRefusals), { _form: 'PERIOD_RUNNING' });
    await life.on('2027-05-23');
    (await life.take(moves.openAudit)).shows(auditWords.reportAlone);
    (await (await life.as('office')).get('/labels/echeances'))
      .row(deadlineWords.audits, labelTitle)
      .shows('23 mai 2028');
    await life.on('2028-05-23');
    assert.equal(await life.publicState(), 'held');
    await life.on('2028-05-24');
    assert.equal(await life.publicState(), 'none');

    await life.on('2049-03-01');
    assert.equal(await life.publicState(), 'none');
    for (const move of [moves.report, moves.replyToReport, moves.draftConfirmation, moves.sign])
      await life.take(move);
    assert.equal(await life.publicState(), 'held');
    assert.deepEqual(await storedRow(world, 'proof.credential', { number: 1 }), first);
  },
);

onPeople(
  'an audit opened late gives the label back everywhere, or nowhere once six months have passed',
  async (world) => {
    const life = await LabelLife.start(world);
    await life.on('2028-05-24');
    assert.equal(await life.publicState(), 'none');
    await life.take(moves.openAudit);
    assert.equal(await life.publicState(), 'none');
    await life.on('2028-05-25');
    for (const move of [
      moves.report,
      moves.replyToReport,
      moves.draftWithdrawal,
      moves.notify,
      moves.replyToNotice,
      moves.sign,
    ])
      await life.take(move);
    assert.partialDeepStrictEqual(await storedRow(world, 'label.candidature', { id: labelId }), {
      state: 'not_confirmed',
    });
  },
);

onPeople(
  'the team adds and publishes a commitment during the audit, which a finding then cites',
  async (world) => {
    const life = await LabelLife.start(world);
    await life.on('2027-12-01');
    assert.equal(await life.publicState(), 'none');
    await life.take(moves.openAudit);
    assert.equal(await life.publicState(), 'held');
    const before = await workspaceOf(life, 'lead');
    before.shows(labelTaskWords.addCommitments);
    before.lacks(labelTaskWords.trackCommitments);
    await life.take(moves.addCommitment);
    (await workspaceOf(life, 'lead')).shows(labelTaskWords.publishCommitments);
    await life.take(moves.publishCommitments);
    (await workspaceOf(life, 'lead')).shows(labelTaskWords.trackCommitments);
    const { id } = await storedRow(world, 'evidence.commitment');
    assert.ok((await life.take(findingOn(String(id)))).has('heading', 'Ouvrir un lieu'));
  },
);

for (const monthlyMeetings of [true, null])
  onPeople(
    `meetings are late only while a call asks for them (${monthlyMeetings}), and nothing is owed after the end`,
    async (world) => {
      const life = await LabelLife.start(world, { parameters: { monthlyMeetings } });
      const followUp = async () => {
        const page = await world.visitor().get(`${labelPage}/suivi`);
        page.shows(followUpWords.meetings);
        return page;
      };
      await life.on('2027-03-01');
      const duties = [followUpWords.meetingsHint, followUpWords.meetingOverdue.fr('23 décembre 2026')];
      (await followUp())[monthlyMeetings ? 'shows' : 'lacks'](...duties);
      await life.on('2030-06-23');
      (await followUp()).lacks(...duties);
      (await workspaceOf(life, 'lead')).lacks(labelTaskWords.addCommitments, labelTaskWords.trackCommitments);
      const page = await world.visitor().get(labelPage);
      page.shows(shownStateNames.expired, '23 novembre 2027');
      assert.doesNotMatch(page.text, /tient ses engagements/);
    },
  );

onPeople(
  'with no call open the office is told, and the team applies under the label’s own call',
  async (world) => {
    const life = await confirmed(await LabelLife.start(world));
    await life.on('2029-06-01');
    const told = await outbox(world, { to: 'programme-office@exemple.invalid', body: noOpenCall });
    assert.deepEqual(
      told.map((one) => one.body.includes('/instruction/essai/label')),
      [true],
    );
    (await workspaceOf(life, 'office')).shows(labelTaskWords.prepareCall);
    (await (await life.as('office')).get('/instruction/essai/label')).shows(labelActWords.noCall);
    (await workspaceOf(life, 'lead')).lacks(renewalWords.title);
    const closed = await (await life.as('lead')).get(`${labelPage}/renouvellement`);
    closed.shows(renewalWords.noCall);
    assert.deepEqual(waysOn(closed), []);

    await life.on('2029-11-01');
    (await workspaceOf(life, 'office')).shows(deadlineNames.period_end);
    await life.take(moves.openRenewal);
    await life.on('2030-02-01');
    assert.equal(await life.publicState(), 'held');
    for (const move of [moves.askRenewal, moves.submitRenewal, moves.renew]) await life.take(move);
    assert.equal(await life.publicState(), 'held');

    const visitor = world.visitor();
    const list = await visitor.get('/labels');
    list
      .row(labelsWords.renewals, 'renouvellement 2030')
      .cell(labelsWords.standing)
      .is(shownStateNames.renewal_granted);
    list.lacks(labelsWords.others);
    const request = await visitor.get('/candidatures/essai-label-2027-2030');
    assert.equal(
      request.root.querySelector('main .badge')?.text.toLowerCase(),
      shownStateNames.renewal_granted.fr,
    );
    assert.equal(request.link(labelTitle), labelPage);
  },
);

onPeople(
  'a renewal has its own act, which states the new end and which the credential cites',
  async (world) => {
    const life = await LabelLife.start(world, { permanent: true });
    await life.on('2027-06-01');
    for (const move of [
      moves.openAudit,
      moves.report,
      moves.replyToReport,
      moves.draftConfirmation,
      moves.sign,
    ])
      await life.take(move);
    const actOf = async (rank: number) => {
      const answer = await (await life.as('lead')).raw(`${labelPage}/decisions/${rank}/acte.pdf`);
      assert.equal(answer.status, 200);
      return sha256(new Uint8Array(await answer.arrayBuffer()));
    };
    const confirmation = await actOf(1);
    await life.on('2030-05-15');
    for (const move of [moves.askRenewal, moves.submitRenewal]) await life.take(move);
    await life.take({
      ...moves.draftWithdrawal,
      answers: { ...moves.draftWithdrawal.answers, outcome: 'revoked' },
    });
    (await life.take(moves.openRenewal)).shows(filled(noticeWords.untilSince, '1er décembre 2030'));

    const page = await life.take(moves.renew);
    page.shows(filled(noticeWords.until, '15 mai 2033'));
    page.lacks(filled(noticeWords.until, '1er juin 2030'));
    assert.partialDeepStrictEqual(await storedRow(world, 'label.decision_act', { number: 2 }), {
      until: '2033-05-15',
    });
    const renewal = await actOf(2);
    assert.equal(await actOf(1), confirmation);
    assert.partialDeepStrictEqual(await lastEntries(world, 2), [
      { event: 'decision.taken', role: 'deciding_authority', data: { sha256: { fr: renewal } } },
      { event: 'label.renewed' },
    ]);
    assert.equal(await life.publicState(), 'held');
    const { document } = await storedRow(world, 'proof.credential', { number: 4 });
    const { sha256: request } = await storedRow(world, 'label.deposit');
    for (const hash of [renewal, request]) assert.ok(String(document).includes(String(hash)));
  },
);
