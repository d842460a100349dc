import { noteCompanyApplication, withdrawDocuments } from '#intake/writes.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import { filedFiles, missingFiles } from '#kit/questionnaire/files.ts';
import type { OwnCorrection } from '#register/public.ts';
import { proposeOwnCorrection } from '#register/writes.ts';
import { ownFieldsOf } from '../calls/own-fields.messages.ts';
import { holdCall } from '../calls/versions.queries.ts';
import { mailWords } from '../core/mail.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { decisionRound, type Request } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { attachedFiles, deadlineFor } from './drafts.queries.ts';
import { filedRequest, readTerms } from './forms.rules.ts';
import { assignToJury } from './jury.actions.ts';
import { tell } from './notify.actions.ts';
import { type StepResult, type StepScene, stepAction } from './step.actions.ts';

/**
 * Files an application for the organisation that the person acts for, with the documents of its draft. Answers its id.
 * `hand.today` and `received` tell when the form arrived: waiting for a lock does not make it late.
 */
export async function fileApplication(
  hand: ActionContext,
  call: Call,
  sent: Submitted<Request>,
  freshId = newId(hand.ctx.now()),
  received = hand.ctx.now(),
  lang: Lang = 'fr',
  correction: OwnCorrection | null = null,
) {
  const organisationId = hand.viewer.acting?.organisationId;
  if (!organisationId || !may(hand.viewer, fundingPermissions, 'funding.apply')) throw new Stop('FORBIDDEN');
  let id = freshId;
  const done = await recordAct<string>(hand, 'funding.apply', sent, async (tx) => {
    const isCurrent = await holdCall(tx, call, 'share');
    const draft = await tx
      .withTables<FundingTables>()
      .deleteFrom('funding.draft')
      .where('call_id', '=', call.id)
      .where('organisation_id', '=', organisationId)
      .returning('id')
      .executeTakeFirst();
    id = draft?.id ?? freshId;
    const ctx = { db: readOnly(tx) };
    const faults: Objection[] = [];
    if ((await deadlineFor({ ctx: { ...ctx, now: hand.ctx.now } }, call, organisationId, received)) === false)
      faults.push({ field: null, code: 'CALL_NOT_OPEN' });
    if (!isCurrent) faults.push({ field: null, code: 'CALL_CHANGED' });
    const files = await attachedFiles(ctx, draft?.id);
    const [request, ownFields] = [filedRequest(call, sent.values), ownFieldsOf(call.rules)];
    faults.push(...missingFiles(request, ownFields, files, lang));
    if (faults.length > 0) return refuse(...faults);
    const {
      askedCents,
      costCents,
      deMinimisCents,
      linkedSirens = null,
      answers,
      replies,
      ...said
    } = sent.values;
    await tx
      .withTables<FundingTables>()
      .insertInto('funding.application')
      .values({
        ...said,
        id,
        call_id: call.id,
        call_version: call.version,
        replies: JSON.stringify(replies),
        organisation_id: organisationId,
        asked_cents: askedCents,
        cost_cents: costCents,
        de_minimis_cents: deMinimisCents,
        linked_sirens: linkedSirens,
        answers: JSON.stringify(answers),
        on_day: hand.today,
        at: received,
      })
      .execute();
    const filed = filedFiles(request, ownFields, files);
    for (const file of files.filter((one) => !filed.includes(one)))
      await withdrawDocuments(tx, hand, applicationSubject(id), file.id);
    const application = {
      ...sent.values,
      id,
      call,
      organisationId,
      filedOn: hand.today,
      decision: null,
      proposal: null,
    };
    const news = { hand, application, amount: askedCents, day: hand.today };
    await tell(tx, [
      { ...news, to: ['applicant'], subject: 'receipt', says: mailWords.receipt },
      { ...news, to: ['manager'], subject: 'filed', says: mailWords.filed },
    ]);
    await noteCompanyApplication(tx, hand, application);
    await assignToJury(tx, hand, call);
    const also = await proposeOwnCorrection(tx, correction, hand.ctx.now());
    return ok({ event: 'application.filed', subject: applicationSubject(id), also });
  });
  return done.ok ? ok(id) : done;
}

/** Finds an application eligible and proposes its terms. Other terms are another version, on which no vote was taken yet. */
export const proposeTerms = stepAction('propose', planTerms);

export async function planTerms({
  hand,
  form,
  files,
  application,
  awards,
  row,
}: StepScene): Promise<StepResult> {
  const terms = readTerms(form, application, await awards(), hand.today, files);
  if (!terms.ok) return terms;
  const { tranches, partners, pariPassu, repayment, finalReportOn, yearlyReportOn, ...same } = terms.value;
  const id = newId(row.at);
  const version = (application.proposal?.version ?? application.lapsedTerms) + 1;
  const proposal = {
    ...row,
    ...same,
    id,
    version,
    asked_cents: application.askedCents,
    pari_passu: pariPassu,
    repayment: repayment && JSON.stringify(repayment),
    final_report_on: finalReportOn,
    yearly_report_on: yearlyReportOn,
  };
  const ranked = <T>(one: T, index: number) => ({ ...one, proposal_id: id, rank: index + 1 });
  return ok({
    event: 'application.examined',
    rows: {
      proposal: [proposal],
      tranche: tranches
        .map(({ dueOn, ...one }) => ({ ...one, id: newId(row.at), due_on: dueOn }))
        .map(ranked),
      partner: partners.map(ranked),
    },
    slot: contractSlot,
  });
}

export const withdrawApplication = stepAction('withdraw', (scene) => planEnd(scene, 'withdrawn'));

export async function planEnd(
  { application, form, row }: StepScene,
  outcome: 'refused' | 'withdrawn',
): Promise<StepResult> {
  const read = new FormReader(form);
  const typed = read.result({
    act: outcome === 'refused' ? read.text('act') : null,
    reasons: read.text('reasons', 5000),
  });
  if (!typed.ok) return typed;
  const rows = { decision: [{ ...row, ...typed.value, outcome, round: decisionRound(application) }] };
  const news = {
    to: ['applicant', 'manager'],
    subject: outcome,
    says: mailWords[outcome],
    text: typed.value.reasons,
  } as const;
  // The journal is public: it names a refusal as it names a proposal.
  return ok({ event: outcome === 'refused' ? 'application.examined' : 'application.withdrawn', rows, news });
}
