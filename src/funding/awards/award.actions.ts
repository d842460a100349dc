import { buffer } from 'node:stream/consumers';
import { letterWords } from '#intake/public.ts';
import { attachFiles } from '#intake/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { sumCents } from '#kit/base/money.ts';
import { assert, ok, present, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { worded } from '#kit/http/objection.ts';
import { aboutLatest } from '#people/public.ts';
import { letterRefusal } from '../agreements/answer-fields.rules.ts';
import { type DocumentOptions, letterMailText } from '../agreements/content.actions.ts';
import { decisionDocuments, readDocumentOptions } from '../agreements/documents.actions.ts';
import { withLetterDetails } from '../agreements/letter-details.actions.ts';
import { isDamagedPdf, stepWithCopy } from '../agreements/signed-copy.actions.ts';
import { acceptBy } from '../applications/deadlines.rules.ts';
import { planEnd } from '../applications/request.actions.ts';
import {
  type StepAction,
  type StepResult,
  type StepScene,
  stepAction,
} from '../applications/step.actions.ts';
import { ceilingsPassed, reachesThreshold } from '../calls/ceilings.rules.ts';
import { favourableVote } from '../committee/queries.ts';
import { mailWords } from '../core/mail.messages.ts';
import { mailFact, trancheFact } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { hasAccount, statementSlot } from '../model/account-check.rules.ts';
import { decisionRound, isAward } from '../model/application.rules.ts';
import { advancePostings, awardTotals, unclaimedTranches } from '../model/application-state.rules.ts';
import { accountEnding, isSameAccount, readAccount } from '../model/bank-account.rules.ts';
import { awaitsSiret } from '../model/beneficiary.rules.ts';
import { accountInForce, isWithAccountant, type Order } from '../model/order.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { accountWords } from '../payments/account.messages.ts';

/** Reads the template before the envelope is locked. */
export const awardApplication: StepAction = async (hand, seen, sent) => {
  const options = await readDocumentOptions({ db: hand.ctx.db, hand, form: sent.form }, 'award');
  const award = stepAction('award', async (scene) =>
    options.ok ? planAward(scene, options.value) : options,
  );
  return award(hand, seen, sent);
};

export const refuseApplication = stepAction('refuse', async (scene) => {
  const options = await readDocumentOptions(scene, 'refusal');
  return options.ok ? planRefusal(scene, options.value) : options;
});

/** With its reasons and its letter, which the applicant reads. */
export async function planRefusal(scene: StepScene, options: DocumentOptions): Promise<StepResult> {
  const { application, form, row } = scene;
  const foreign = letterRefusal(options.template.body, application.call);
  if (foreign) return refuse(foreign);
  const ended = await planEnd(scene, 'refused');
  if (!ended.ok) return ended;
  const decision = {
    outcome: 'refused',
    act: form.text('act'),
    reasons: form.text('reasons'),
    vote: null,
    day: row.on_day,
  } as const;
  const refused = { ...application, decision };
  const detailed = await withLetterDetails(scene, options);
  const letter = letterMailText(refused, detailed);
  const signature = worded(letterWords.signedBy, { text: detailed.signatory ?? '' }, options.template.lang);
  return ok({
    ...ended.value,
    news: {
      to: ['applicant', 'manager'],
      toManager: 'copy',
      subject: 'refused',
      about: aboutLatest(`funding/refusal/${application.id}`),
      says: letter === null ? mailWords.refused : mailWords.refusedWithText,
      text: letter ?? [decision.reasons, detailed.signatory && signature].filter(Boolean).join('\n'),
    },
    documents: () => decisionDocuments(row, refused, detailed),
  });
}

/** Awards the terms that were read, on the committee's vote where the call wants one, and commits every tranche or none. */
export async function planAward(scene: StepScene, options: DocumentOptions): Promise<StepResult> {
  const { hand, db, form, application, counted, row } = scene;
  const { call } = application;
  const foreign = letterRefusal(options.template.body, application.call);
  if (foreign) return refuse(foreign);
  const proposal = present(application.proposal, 'a proposed application has terms');
  const read = new FormReader<FundingRefusal>(form);
  if (form.text('seen') !== proposal.id) read.object(null, 'CHANGED_MEANWHILE');
  if (awaitsSiret(application)) read.object(null, 'SIRET_AWAITED');
  if (await scene.awaitsRegime()) read.object(null, 'REGIME_REQUIRED');
  const needsVote = call.rules.demands.includes('committee');
  const vote = needsVote ? await favourableVote({ db }, application, read) : null;
  for (const one of ceilingsPassed(application, proposal, await counted(), hand.today))
    read.object(null, one.code, one);
  const typed = read.result({
    outcome: 'awarded' as const,
    act: read.text('act'),
    reasons: read.text('reasons', 5000),
  });
  if (!typed.ok) return typed;
  const terms = {
    envelope_id: call.envelope.id,
    proposal_id: proposal.id,
    vote: vote && JSON.stringify(vote),
  };
  const award = { ...application, decision: { ...typed.value, vote, day: hand.today } };
  const day = acceptBy(award);
  const detailed = await withLetterDetails(scene, options);
  const letter = letterMailText(award, detailed);
  const says = day ? mailWords.awardedUntil : mailWords.awarded;
  return ok({
    event: 'application.awarded',
    rows: { decision: [{ ...row, ...typed.value, ...terms, round: decisionRound(application) }] },
    documents: () => decisionDocuments(row, award, detailed),
    postings: proposal.tranches.map(({ id, cents }) => ({
      kind: 'commitment',
      trancheId: id,
      cents,
      act: typed.value.act,
    })),
    news: {
      to: ['applicant'],
      subject: 'awarded',
      amount: proposal.cents,
      after: award,
      facts: proposal.tranches.map((one) => trancheFact(one)),
      ...(day && { day }),
      says: letter === null ? says : { fr: `{text}\n\n${says.fr}`, en: `{text}\n\n${says.en}` },
      text: letter ?? '',
    },
  });
}

/** The laureate accepts in time, says where to pay, and joins the signed agreement where the law wants one. */
export const acceptAward = stepWithCopy('agree', async (scene, fault) => {
  const { hand, form, files, application, awards, row } = scene;
  assert(isAward(application), 'only an award is accepted');
  const read = new FormReader<FundingRefusal>(form);
  const day = acceptBy(application);
  if (day !== null && hand.today > day) read.object(null, 'TOO_LATE', { day });
  const account = readAccount(read, application);
  await checkStatement(read, scene);
  if (!read.has('attests')) read.object('attests', 'NOT_ATTESTED');
  if (fault) read.object(fault.field, fault.code, fault);
  if (files.length === 0 && reachesThreshold(application, await awards()))
    read.object('files', 'AGREEMENT_REQUIRED', { limit: BigInt(application.call.rules.threshold.cents) });
  const typed = read.result(account);
  if (!typed.ok) return typed;
  const given = accountRow(scene, account);
  const withoutCopy = application.instrument === 'grant' ? mailWords.agreed : mailWords.agreedUnsigned;
  return ok({
    event: 'award.accepted',
    rows: {
      agreement: [row],
      signed_copy: files.length > 0 ? [{ ...row, number: 1 }] : [],
      bank_account: [given],
    },
    // With a signed copy, the advance waits until the manager accepts it.
    postings: files.length > 0 ? [] : advancePostings(application),
    elsewhere: (tx: Tx) => attachStatement(tx, scene, given),
    news: {
      to: ['manager'],
      subject: 'agreed',
      says: files.length > 0 ? mailWords.agreedWithCopy : withoutCopy,
      facts: [mailFact('account', { text: accountEnding(account) })],
    },
  });
});

/** Both sides are told: a changed account is how payments are stolen. */
export const changeAccount = stepAction('changeAccount', async (scene) => {
  const read = new FormReader<FundingRefusal>(scene.form);
  await checkStatement(read, scene);
  const account = read.result(readAccount(read, scene.application));
  if (!account.ok) return account;
  const { application } = scene;
  const given = accountRow(scene, account.value);
  const isSame = hasAccount(application) && isSameAccount(given, accountInForce(application), application);
  const toFormer = (await scene.orders()).filter((one) => !isSameAccount(given, one.account, application));
  return ok({
    event: 'account.changed',
    rows: { bank_account: [given] },
    elsewhere: (tx: Tx) => attachStatement(tx, scene, given),
    news: {
      to: ['applicant', 'manager'],
      subject: isSame ? 'accountGivenAgain' : 'accountChanged',
      says: isSame ? accountWords.givenAgain : mailWords.accountChanged,
      text: accountEnding(account.value),
      facts: isSame
        ? []
        : [mailFact('changedOn', { day: scene.hand.today }), ...toFormer.flatMap(formerAccountFacts)],
    },
  });
});

/** What becomes of an order that was approved for an account that is being replaced. */
function formerAccountFacts(order: Order): Said[] {
  const particulars = { amount: order.cents, text: `${order.rank}` };
  if (order.state === 'approved' || order.state === 'blocked') return [mailFact('orderHeld', particulars)];
  return order.state === 'sent' || isWithAccountant(order) ? [mailFact('orderLeft', particulars)] : [];
}

async function checkStatement(read: FormReader<FundingRefusal>, { otherFiles }: StepScene): Promise<void> {
  const [file, another] = otherFiles?.get('statement') ?? [];
  if (another) read.object('statement', 'TOO_MANY_FILES');
  if (file && !['pdf', 'png', 'jpeg'].includes(file.type)) read.object('statement', 'FILE_TYPE_NOT_ALLOWED');
  if (file?.type === 'pdf' && isDamagedPdf(await buffer(await file.open())))
    read.object('statement', 'COPY_DAMAGED', { text: file.name });
}

async function attachStatement(tx: Tx, scene: StepScene, account: { readonly id: string }): Promise<void> {
  const { hand, application, row, otherFiles } = scene;
  await attachFiles(tx, otherFiles?.get('statement') ?? [], {
    subject: applicationSubject(application.id),
    slot: statementSlot(account),
    at: row.at,
    addedBy: `person/${hand.viewer.personId}`,
  });
}

function accountRow({ hand, row }: StepScene, account: ReturnType<typeof readAccount>) {
  return {
    ...row,
    id: newId(row.at),
    ...account,
    given_by: present(hand.viewer.personId, 'an applicant is somebody'),
  };
}

/** Gives back to the envelope what is left of one tranche, or of all. What is already payable is owed, and stays. */
export const decommitAward = stepAction('decommit', async ({ form, application }) => {
  const read = new FormReader<FundingRefusal>(form);
  const left = unclaimedTranches(application);
  const chosen = read.choice('tranche', ['all', ...left.map((one) => one.id)]);
  const act = read.text('act');
  if (
    read.has('seenCents') &&
    form.text('seenCents') !== `${sumCents(left.map((one) => one.balances.committed))}`
  )
    read.object(null, 'CHANGED_MEANWHILE');
  const released = left.filter((one) => chosen === 'all' || one.id === chosen);
  const postings = released.map((one) => ({
    kind: 'decommitment' as const,
    trancheId: one.id,
    cents: one.balances.committed,
    act,
  }));
  const amount = sumCents(postings.map((one) => one.cents));
  return read.result({
    event: 'award.reduced',
    postings,
    news: {
      to: ['applicant'],
      subject: amount === awardTotals(application).committed ? 'cancelled' : 'decommitted',
      says: mailWords.decommitted,
      amount,
      text: act,
      facts: [
        ...released.map((one) => trancheFact(one, one.balances.committed)),
        mailFact('stillAwarded', { amount: awardTotals(application).committed - amount }),
      ],
    },
  });
});
