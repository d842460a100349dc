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
import { sqlOn } from '../../../test/harness/other-file.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { lastEntries, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { waysOn } from '../../../test/harness/ways-forward.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { openingWords } from '../candidature/candidatures/messages.ts';
import { shownStateNames } from '../candidature/candidatures/shown-state.messages.ts';
import { actWords } from '../examination/decisions/document.component.ts';
import { decisionWords } from '../examination/decisions/messages.ts';
import { nextTermWords } from '../examination/decisions/next-term.messages.ts';
import { noticeWords, teamDecisionWords } from '../examination/decisions/team.messages.ts';
import { auditRefusals, auditWords, noticeWords as reportWords } from '../held/audits/messages.ts';
import { labelActWords, renewalWords } from '../held/audits/renewal.messages.ts';
import { deadlineNames, deadlineWords, noOpenCall } from '../held/deadlines/messages.ts';
import { followUpWords, standingNames } from '../held/follow-up/messages.ts';
import { labelsWords } from '../held/network/messages.ts';
import { labelTaskWords } from './label-tasks.page.ts';
import { workspaceWords } from './workspace.page.ts';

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
    await life.take({ ...moves.addCommitment, answers: { ...moves.addCommitment.answers, due: '2027-12' } });
    (await workspaceOf(life, 'lead')).shows(labelTaskWords.publishCommitments);
    await life.take(moves.publishCommitments);
    (await workspaceOf(life, 'lead')).shows(labelTaskWords.trackCommitments);
    const { id } = await storedRow(world, 'evidence.commitment');
    assert.ok((await life.take(findingOn(String(id)))).has('heading', 'Ouvrir un lieu'));
    await life.on('2028-01-01');
    for (const path of [labelPage, `${labelPage}/suivi`]) {
      const badge = (await world.visitor().get(path)).root.querySelector('main article .badge');
      assert.equal(badge?.text.toLowerCase(), standingNames.late.fr, path);
    }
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
      page.shows('23 novembre 2027');
      const badge = page.root.querySelector('[aria-labelledby="standing"] .badge');
      assert.equal(badge?.text.toLowerCase(), shownStateNames.expired.fr);
      assert.doesNotMatch(page.text, /doit mener son projet/);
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
    const early = await (await life.as('office')).get('/instruction/essai/label');
    early.shows(labelActWords.noCall);
    early.lacks(labelActWords.lead);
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
    await sqlOn(
      world,
      `insert into label.candidature_territory (candidature_id, kind, code) values ($1, 'epci', '200040715')`,
      [labelId],
    );
    (await world.visitor().get('/labels')).lacks(shownStateNames.labelled_trial);
    await life.on('2027-06-01');
    await life.take(moves.openAudit);
    (await life.take(moves.report)).shows(filled(reportWords.teamReplyBy, '16 juin 2027'));
    await life.take(moves.replyToReport);
    const firstEnd = filled(nextTermWords.current, '23 novembre 2027');
    const form = await (await life.as('office')).get('/decisions/essai/projet');
    form.shows(firstEnd, filled(nextTermWords.ifBlank, '1er juin 2030'));
    await life.take(moves.draftConfirmation);
    const signing = await (await life.as('authority')).get('/decisions/essai');
    signing.shows(firstEnd, filled(nextTermWords.ifSigned, '23 novembre 2030'), decisionWords.firstAdvice);
    assert.equal(signing.root.querySelectorAll(`main a[href="${audit}#rapport"]`).length, 2);
    await life.take(moves.sign);
    const actOf = async (rank: number) => {
      const answer = await (await life.as('lead')).raw(`${labelPage}/decisions/${rank}/acte.pdf`);
      assert.equal(answer.status, 200);
      return new Uint8Array(await answer.arrayBuffer());
    };
    const confirmation = await actOf(1);
    const cited = actWords.reportReply.fr('1er juin 2027').replace(/\s;$/, '');
    assert.ok(pdfText(confirmation).includes(cited), pdfText(confirmation));
    await life.on('2030-10-23');
    (await workspaceOf(life, 'office')).lacks(deadlineNames.period_end, labelTaskWords.prepareCall);
    await life.on('2030-11-01');
    for (const move of [moves.askRenewal, moves.submitRenewal]) await life.take(move);
    (await workspaceOf(life, 'office')).shows(workspaceWords.check_completeness);
    const asking = await world.visitor().get(labelPage);
    asking.shows(openingWords.applies);
    asking.lacks(openingWords.competingLead);
    await life.take({
      ...moves.draftWithdrawal,
      answers: { ...moves.draftWithdrawal.answers, outcome: 'revoked' },
    });
    (await life.take(moves.openRenewal)).shows(filled(noticeWords.untilSince, '23 mai 2031'));
    (await (await life.as('authority')).get('/instruction/essai/label')).shows(
      filled(nextTermWords.ifBlank, '1er novembre 2033'),
    );

    const page = await life.take(moves.renew);
    page.shows(filled(noticeWords.until, '23 novembre 2033'));
    page.lacks(filled(noticeWords.until, '23 novembre 2030'));
    page.shows(filled(teamDecisionWords.earlierReasons, 1), 'Au vu du bilan.');
    (await workspaceOf(life, 'office')).lacks(workspaceWords.check_completeness);
    const tab = await (await life.as('lead')).get('/candidatures/essai-label-2027-2030/decision');
    tab.shows(teamDecisionWords.renewalGranted, filled(noticeWords.until, '23 novembre 2033'));
    tab.lacks(teamDecisionWords.none);
    assert.equal(tab.link(decisionWords.actPdf.fr), `${labelPage}/decisions/2/acte.pdf`);
    assert.partialDeepStrictEqual(await storedRow(world, 'label.decision_act', { number: 2 }), {
      until: '2033-11-23',
    });
    const renewal = sha256(await actOf(2));
    assert.match(pdfText(await actOf(2)), /SHA-256 [^;]+ Décide/);
    assert.equal(sha256(await actOf(1)), sha256(confirmation));
    assert.partialDeepStrictEqual(await lastEntries(world, 2), [
      { event: 'decision.taken', role: 'deciding_authority', data: { sha256: { fr: renewal } } },
      { event: 'label.renewed' },
    ]);
    assert.equal(await life.publicState(), 'held');
    const { document } = await storedRow(world, 'proof.credential', { number: 4 });
    const { sha256: request } = await storedRow(world, 'label.deposit');
    for (const hash of [renewal, request]) assert.ok(String(document).includes(String(hash)));

    await life.on('2033-11-24');
    (await world.visitor().get(labelPage)).shows(filled(noticeWords.untilPast, '23 novembre 2033'));
    const row = (await world.visitor().get('/labels')).row(labelsWords.others, labelTitle);
    row.cell(labelsWords.since).is('1er novembre 2030');
    row.cell(labelsWords.until).is('23 novembre 2033');
  },
);
