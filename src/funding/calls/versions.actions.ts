import { isDeepStrictEqual } from 'node:util';
import { callMailSubject, hasClosed, isMovedToPast, versionMail } from '#intake/public.ts';
import { attachFiles, mailTeams, storeFiles } from '#intake/writes.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { Stop } from '#kit/http/stop.ts';
import { conditionProblems } from '#kit/questionnaire/conditions.ts';
import { fingerprintOf } from '#kit/questionnaire/editor/owner.ts';
import type { FundingAnswer, FundingRefusal } from '../core/refusals.messages.ts';
import { type Deed, recordAct } from '../ledger/record.actions.ts';
import { type Call, type CallContent, closingOf } from '../model/call.rules.ts';
import { callPath, callSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { callValues, readCall } from './form.rules.ts';
import { callWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { holdCall, mayAddRules, waitingOrganisations } from './versions.queries.ts';

/** Publishes the next version of a call, and tells those who are applying. Submitted applications keep their version. */
export async function correctCall(hand: ActionContext, call: Call, sent: Sent): FundingAnswer {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  await storeFiles(hand.ctx, sent.files);
  return recordAct<FundingRefusal>(hand, 'envelope.manage', sent, async (tx) => {
    const read = new FormReader<FundingRefusal>(sent.form);
    const reason = read.text('reason', 2000);
    if (!(await holdCall(tx, call, 'no key update'))) read.object(null, 'CALL_CHANGED');
    const typed = readCall(sent.form, questionnaireOf(call.rules));
    if (!typed.ok) {
      const own = read.result(null);
      return refuse(...(own.ok ? [] : own.refusals), ...typed.refusals);
    }
    const { closesOn, rules } = typed.value;
    // Applications name their track by its rank, and its ceiling counts across versions.
    if (rules.tracks.length < call.rules.tracks.length) read.object(null, 'TRACK_REMOVED');
    if (closesOn !== call.closesOn && closesOn !== null && closesOn < hand.today)
      read.object('closesOn', 'DAY_BEFORE', { day: hand.today });
    else if (
      !read.has('pastClosing') &&
      isMovedToPast(closingOf(call), closingOf(typed.value), hand.ctx.now())
    )
      read.object('closesAt', 'CLOSING_PASSED');
    const [was, now] = [call, typed.value].map((one) => [
      callValues(one),
      fingerprintOf(questionnaireOf(one.rules)),
    ]);
    if (sent.files.length === 0 && isDeepStrictEqual(was, now)) read.object(null, 'NOTHING_CHANGED');
    for (const { label } of conditionProblems(questionnaireOf(rules), ownFieldsOf(rules)))
      read.object(null, 'CONDITION_BROKEN', { text: label.fr });
    const checked = read.result(null);
    if (!checked.ok) return checked;
    await attachRules(tx, hand, { ...call, version: call.version + 1 }, sent);
    return ok(await addVersion(tx, hand, call, typed.value, reason));
  });
}

/** Stores the next version of a call that is held, and mails those who are applying. */
export async function addVersion(
  tx: Tx,
  hand: ActionContext,
  call: Call,
  { title, purpose, opensOn, closesOn, rules }: CallContent,
  reason: string,
): Promise<Deed> {
  const version = call.version + 1;
  const at = hand.ctx.now();
  await tx
    .withTables<FundingTables>()
    .insertInto('funding.call_version')
    .values({
      call_id: call.id,
      version,
      title: JSON.stringify(title),
      purpose,
      opens_on: opensOn,
      closes_on: closesOn,
      rules: JSON.stringify(rules),
      reason,
      at,
    })
    .execute();
  const audience = {
    organisationIds: await waitingOrganisations({ db: readOnly(tx) }, call),
    roles: fundingPermissions['funding.apply'],
    subject: callMailSubject('callChanged', title),
    path: callPath(call),
    publicUrl: hand.publicUrl,
  };
  const usual = callWords.questionnaireReason;
  const said = reason === usual.fr || reason === usual.en ? usual : { fr: reason, en: reason };
  const hours = { closedAt: call.rules.closesAt, closesAt: rules.closesAt };
  const change = { ...hours, version, closedOn: call.closesOn, closesOn, reason: said, keepsFiled: true };
  const hasPassed = hasClosed(change, at);
  await mailTeams(tx, at, audience, versionMail({ ...change, hasPassed }));
  return { event: 'funding_call.corrected', subject: callSubject(call.id), data: { version } };
}

/** Attaches the first rules document of a call. Replacing it takes a new version. */
export async function addRulesFile(hand: ActionContext, call: Call, sent: Sent): FundingAnswer {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  if (sent.files.length === 0) return refuse({ field: 'files', code: 'FILE_REQUIRED' });
  await storeFiles(hand.ctx, sent.files);
  return recordAct<FundingRefusal>(hand, 'envelope.manage', sent, async (tx) => {
    if (!(await holdCall(tx, call, 'no key update'))) return refuse({ field: null, code: 'CALL_CHANGED' });
    if (!(await mayAddRules({ db: readOnly(tx) }, call)))
      return refuse({ field: null, code: 'RULES_NEED_VERSION' });
    await attachRules(tx, hand, call, sent);
    return ok({ event: 'funding_call.rules_added', subject: callSubject(call.id) });
  });
}

async function attachRules(tx: Tx, { ctx, viewer }: ActionContext, call: Call, sent: Sent): Promise<void> {
  await attachFiles(tx, sent.files, {
    subject: callSubject(call.id),
    slot: String(call.version),
    at: ctx.now(),
    addedBy: `person/${viewer.personId}`,
  });
}
