import { isDeepStrictEqual } from 'node:util';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { amendmentDocument } from '../agreements/documents.actions.ts';
import { withOwnDetails } from '../agreements/parties.queries.ts';
import { partiesWith } from '../agreements/parties.rules.ts';
import { agreementLang } from '../agreements/queries.ts';
import { stepWithCopy } from '../agreements/signed-copy.actions.ts';
import { tell } from '../applications/notify.actions.ts';
import { awardsTo } from '../applications/queries.ts';
import { attachmentOf } from '../applications/queue.actions.ts';
import { type StepResult, type StepScene, stepAction } from '../applications/step.actions.ts';
import { reachesThreshold } from '../calls/ceilings.rules.ts';
import { favourableVote } from '../committee/queries.ts';
import { mailFact, trancheFact } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import {
  amendmentAct,
  approvedAmendments,
  awaitingDecision,
  isOtherHolder,
  pendingAmendment,
} from '../model/amendment.rules.ts';
import { type Amendment, type Award, isAward } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { readParties } from '../model/parties.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import { needsSignedTexts } from '../model/signature.rules.ts';
import { documentParts, draftAndIssuedPdfs } from './document.actions.ts';
import { amendmentMails } from './messages.ts';
import { amendmentObstacles, possibleHolders } from './queries.ts';
import { addedAdvance, changePostings, readChange, unchanged } from './rules.ts';

/** Drafts an amendment, in place of any earlier draft. Nothing changes until it is approved. */
export const draftAmendment = stepAction(
  'amend',
  async ({ hand, db, form, files, application: award, row }) => {
    assert(isAward(award), 'only an award is amended');
    const read = new FormReader<FundingRefusal>(form);
    const last = award.amendments.at(-1)?.terms ?? award.proposal;
    if (form.text('seen') !== last.id) read.object(null, 'CHANGED_MEANWHILE');
    const holderIds = (await possibleHolders({ db }, award, hand.today)).map((one) => one.id);
    const typed = read.result({
      change: readChange(read, { form, files }, award, holderIds),
      reasons: read.text('reasons', 5000),
      parties: readParties(read),
    });
    if (!typed.ok) return typed;
    const { change, reasons } = typed.value;
    const amended = await withOwnDetails({ db }, { ...award, ...change.holder });
    const parties = partiesWith(amended, typed.value.parties);
    const correctsParties = !isDeepStrictEqual(parties, amended.known?.parties);
    if (isDeepStrictEqual(change, unchanged(award)) && !correctsParties)
      return refuse({ field: null, code: 'NO_CHANGE' });
    const obstacles = await amendmentObstacles({ db }, hand, award, change);
    if (obstacles.length > 0) return refuse(...obstacles);
    const { terms, holder } = change;
    const id = newId(row.at);
    const proposal = {
      ...row,
      id,
      version: last.version + 1,
      asked_cents: award.askedCents,
      cents: terms.cents,
      stake: terms.stake,
      seat: award.proposal.seat,
      pari_passu: award.proposal.pariPassu,
      repayment: terms.repayment && JSON.stringify(terms.repayment),
      final_report_on: terms.finalReportOn,
      yearly_report_on: terms.yearlyReportOn,
    };
    const amendment = {
      ...row,
      proposal_id: id,
      reasons,
      parties: JSON.stringify(parties),
      organisation_id: holder.organisationId,
      beneficiary: holder.beneficiary,
      siret: holder.siret,
      country: holder.country,
      registration: holder.registration,
      de_minimis_cents: holder.deMinimisCents,
    };
    return ok({
      event: 'application.examined',
      rows: {
        proposal: [proposal],
        tranche: terms.tranches.map(({ dueOn, ...one }) => ({
          ...one,
          id: newId(row.at),
          proposal_id: id,
          due_on: dueOn,
        })),
        partner: terms.partners.map((one, index) => ({ ...one, proposal_id: id, rank: index + 1 })),
        amendment: [amendment],
      },
      slot: contractSlot,
    });
  },
);

export const approveAmendment = stepWithCopy('approveAmendment', approve, draftAndIssuedPdfs);

/** Numbers the draft that was read, on the committee's vote where the call wants one, and posts the differences. */
async function approve(scene: StepScene, fault: Objection<FundingRefusal> | null): Promise<StepResult> {
  const { hand, db, form, files, application: award, row } = scene;
  assert(isAward(award), 'only an award is amended');
  const draft = present(pendingAmendment(award), 'a draft waits');
  const read = new FormReader<FundingRefusal>(form);
  if (form.text('seen') !== draft.terms.id) read.object(null, 'CHANGED_MEANWHILE');
  const needsVote = award.call.rules.demands.includes('committee');
  const vote = needsVote ? await favourableVote({ db }, awaitingDecision(award), read) : null;
  for (const { field: _, code, ...figures } of await amendmentObstacles({ db }, hand, award, draft))
    read.object(null, code, figures);
  if (fault) read.object(fault.field, fault.code, fault);
  if (files.length === 0 && (await needsSignedCopy(scene, award, draft)))
    read.object('files', 'SIGNED_AMENDMENT_REQUIRED', { limit: BigInt(award.call.rules.threshold.cents) });
  const typed = read.result({ number: approvedAmendments(award).length + 1, act: read.text('act') });
  if (!typed.ok) return typed;
  const closedAccount = isOtherHolder(award, draft.holder) ? award.accounts.at(-1) : undefined;
  const decision = {
    ...row,
    ...typed.value,
    proposal_id: draft.terms.id,
    vote: vote && JSON.stringify(vote),
    closed_account_id: closedAccount?.id ?? null,
  };
  const lang = await agreementLang({ db }, award.id);
  const parts = await documentParts({ db }, award, draft, { act: typed.value.act, day: hand.today }, lang);
  const document = amendmentDocument(row, ...parts, lang);
  const news = {
    to: ['applicant'],
    subject: 'amended',
    amount: draft.terms.cents,
    text: `${typed.value.number}`,
    after: { ...award, ...draft.holder, proposal: draft.terms },
  } as const;
  const { organisationId } = draft.holder;
  const says = closedAccount ? amendmentMails.received : amendmentMails.amended;
  const facts = draft.terms.tranches.filter((one) => one.cents > 0n).map((one) => trancheFact(one));
  const isUnsigned = files.length === 0 && needsSignedTexts(award) && award.agreedOn !== null;
  if (isUnsigned) facts.push(mailFact('sendSigned'));
  const letters = [
    {
      ...news,
      hand,
      says,
      attachment: attachmentOf(document),
      facts,
      application: { ...award, organisationId },
    },
    ...(organisationId === award.organisationId
      ? []
      : [{ ...news, hand, says: amendmentMails.moved, application: award }]),
  ];
  return ok({
    event: 'award.amended',
    data: { number: typed.value.number },
    rows: { amendment_decision: [decision] },
    documents: () => [document],
    postings: [
      ...changePostings(award, draft.terms.tranches, amendmentAct(typed.value)),
      ...addedAdvance(award, draft.terms.tranches),
    ],
    slot: draft.terms.id,
    elsewhere: (tx: Tx) => tell(tx, letters),
  });
}

/** An accepted grant that grows or changes hands needs a signed text above the threshold, as its acceptance would have. */
async function needsSignedCopy(
  { db }: StepScene,
  award: Award,
  { terms, holder }: Amendment,
): Promise<boolean> {
  const added = terms.cents - awardTotals(award).committed;
  if (award.agreedOn === null || (added <= 0n && !isOtherHolder(award, holder))) return false;
  const amended = { ...award, ...holder };
  const others = (await awardsTo({ db }, legalUnitOf(holder))).filter((one) => one.id !== award.id);
  return reachesThreshold(amended, [...others, amended], added);
}

export const abandonAmendment = stepAction('abandonAmendment', async ({ form, application, row }) => {
  const { id } = present(pendingAmendment(application), 'a draft waits').terms;
  if (form.text('seen') !== id) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  return ok({ event: 'application.examined', rows: { amendment_decision: [{ ...row, proposal_id: id }] } });
});
