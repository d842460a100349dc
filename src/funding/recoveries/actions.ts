import { sql } from 'kysely';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { Tx } from '#kit/db/database.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { MailAttachment } from '#people/writes.ts';
import { letterParties } from '../agreements/parties.queries.ts';
import { agreementLang } from '../agreements/queries.ts';
import type { News } from '../applications/notify.actions.ts';
import { type StepScene, stepAction } from '../applications/step.actions.ts';
import { mailFact } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { termsAsOf } from '../model/amendment.rules.ts';
import { type Application, type Claim, isAward, type Recovery } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { overpaymentOf, overpaymentToNotify } from '../model/debt.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import {
  issuerOf,
  openClaim,
  openRecovery,
  type RecoveryNow,
  recoveryVersion,
  usualDays,
} from '../model/recovery.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { claimDocument, claimFileName, noticeDocument, noticeFileName } from './documents.messages.ts';
import { overpaymentText, recoveryMails } from './messages.ts';

type Reader = FormReader<FundingRefusal>;

/** The journal is public, and a recovery is not: all its steps have the event of any other private work on an application. */
const event = 'application.examined';

type Scene = Pick<StepScene, 'db' | 'application' | 'row'>;
type Notice = Pick<Recovery, 'cents' | 'grounds' | 'calculation' | 'replyUntil'>;

/** For the `rows` and the `news` of the step that sends a notice. */
interface PlannedNotice {
  readonly rows: { readonly recovery: readonly FundingTables['funding.recovery'][] };
  readonly news: News;
}

function attached({ application, row }: Scene, name: string, document: PdfDocument): MailAttachment {
  const issuerId = managerOn(application.call.envelope, row.on_day)?.organisationId ?? null;
  return { name: `${name}.pdf`, content: JSON.stringify(document), issuerId, at: row.at.toISOString() };
}

async function planNotice(scene: Scene, notice: Notice, lang: Lang): Promise<PlannedNotice> {
  const { application, row } = scene;
  assert(isAward(application), 'only an award is paid');
  const { cents, grounds, calculation, replyUntil } = notice;
  const [id, number] = [newId(row.at), application.recoveries.length + 1];
  const overpaidCents = overpaymentOf(application)?.cents ?? 0n;
  const parties = { ...(await letterParties(scene, application)), issuer: issuerOf(application, lang) };
  const recovery: Recovery = {
    ...notice,
    ...{ id, number, overpaidCents, parties, day: row.on_day, at: row.at.toISOString() },
    ...{ replies: [], claims: [], abandonment: null, entryIds: [] },
  };
  const stored = {
    id,
    number,
    cents,
    grounds,
    calculation,
    overpaid_cents: overpaidCents,
    parties: JSON.stringify(parties),
    reply_until: replyUntil,
  };
  return {
    rows: { recovery: [{ ...row, ...stored }] },
    news: {
      to: ['applicant'],
      subject: 'recoveryNotice',
      says: recoveryMails.notified,
      amount: cents,
      day: replyUntil,
      text: calculation ? `${grounds}\n\n${calculation}` : grounds,
      attachment: attached(scene, noticeFileName(recovery), noticeDocument(application, recovery, lang)),
    },
  };
}

/**
 * The notice of an overpayment, for the step that accepts a final report: `scene.application` has that report as accepted.
 * Null when nothing is overpaid, or while another recovery is open: the manager gets a task once that one ends.
 */
export async function planOverpaymentNotice(
  scene: Scene,
  replyUntil: string = addDays(scene.row.on_day, usualDays),
): Promise<PlannedNotice | null> {
  const over = overpaymentToNotify(scene.application);
  if (!over) return null;
  const lang = await agreementLang(scene, scene.application.id);
  return planNotice(scene, { cents: over.cents, replyUntil, ...overpaymentText(over, lang) }, lang);
}

/** Tells the beneficiary why money may be asked back, and until when they can reply. */
export const notifyRecovery = stepAction('notifyRecovery', async (scene) => {
  const { hand, form, application } = scene;
  const read: Reader = new FormReader(form);
  const notice = {
    cents: read.amount('amount'),
    replyUntil: read.day('replyUntil'),
    grounds: read.text('grounds', 5000),
    calculation: read.has('calculation') ? read.text('calculation', 5000) : null,
  };
  const limit = awardTotals(application).outstanding;
  if (notice.cents > limit) read.object('amount', 'OVER_OUTSTANDING', { amount: notice.cents, limit });
  const earliest = addDays(hand.today, 1);
  if (notice.replyUntil < earliest) read.object('replyUntil', 'DAY_BEFORE', { day: earliest });
  const typed = read.result(notice);
  if (!typed.ok) return typed;
  return ok({ event, ...(await planNotice(scene, notice, await agreementLang(scene, application.id))) });
});

/** The recovery that the form showed, with a reader that objects if it has changed since. */
function readOpen({ form, application }: StepScene): { read: Reader; recovery: RecoveryNow } {
  const recovery = present(openRecovery(application), 'a recovery is open');
  const read: Reader = new FormReader(form);
  if (form.text('seen') !== recoveryVersion(recovery)) read.object(null, 'CHANGED_MEANWHILE');
  return { read, recovery };
}

/** Accepted until the decision, even after the deadline. A further reply completes or corrects the first. */
export const replyToRecovery = stepAction('replyToRecovery', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const id = newId(at);
  const reply = {
    id,
    recovery_id: recovery.id,
    said: read.text('said', 10_000),
    is_copied: false,
    on_day,
    at,
  };
  return read.result({
    event,
    rows: { recovery_reply: [reply] },
    slot: id,
    news: {
      to: ['manager'],
      subject: 'recoveryReply',
      says: recoveryMails.replied,
      facts: recoveryFacts(scene.application),
    },
  });
});

/** Decides the recovery once the beneficiary has replied or could have, or corrects its claim. */
export const issueClaim = stepAction('claim', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const shared = { recovery_id: recovery.id, on_day, at };
  const copied = !recovery.claim && read.has('reply') ? [read.text('reply', 10_000)] : [];
  if (recovery.replies.length + copied.length === 0 && on_day <= recovery.replyUntil)
    read.object(null, 'REPLY_AWAITED', { day: recovery.replyUntil });
  const amount = read.amount('amount');
  const settled = recovery.received + recovery.writtenOff;
  const limit = awardTotals(scene.application).outstanding + settled;
  if (amount > recovery.cents) read.object('amount', 'OVER_NOTICE', { amount, limit: recovery.cents });
  if (amount > limit) read.object('amount', 'OVER_OUTSTANDING', { amount, limit });
  if (amount < settled) read.object('amount', 'UNDER_SETTLED', { amount, limit: settled });
  const claim = {
    ...shared,
    version: recovery.claims.length + 1,
    cents: amount,
    reference: read.text('reference', 100),
    grounds: read.text('grounds', 5000),
    calculation: read.text('calculation', 5000),
    appeal: read.text('appeal', 2000),
    signatory: read.has('signatory') ? read.text('signatory', 140) : null,
    capacity: read.text('capacity'),
    due_on: read.day('dueOn'),
  };
  const first = recovery.claims[0]?.day ?? on_day;
  if (claim.due_on < first) read.object('dueOn', 'DAY_BEFORE', { day: first });
  const isSameCalculation = claim.calculation.replace(/\s/g, '') === recovery.calculation?.replace(/\s/g, '');
  if (read.sound('amount') && amount < recovery.cents && isSameCalculation)
    read.object('calculation', 'CALCULATION_UNCHANGED', { amount, limit: recovery.cents });
  const typed = read.result(claim);
  if (!typed.ok) return typed;
  const replies = copied.map((said) => ({ id: newId(at), said, isCopied: true, day: on_day }));
  const { funder, beneficiary } = await letterParties(scene, scene.application);
  const lang = await agreementLang(scene, scene.application.id);
  const parties = { funder, beneficiary, issuer: issuerOf(scene.application, lang) };
  const attachment = claimAttachment(
    scene,
    { ...recovery, replies: [...recovery.replies, ...replies] },
    { ...claim, parties, dueOn: claim.due_on, day: on_day, at: at.toISOString() },
    lang,
  );
  const says = recovery.claim ? recoveryMails.corrected : recoveryMails.claimed;
  return ok({
    event,
    rows: {
      recovery_reply: replies.map(({ id, said }) => ({ ...shared, id, said, is_copied: true })),
      recovery_claim: [{ ...claim, parties: JSON.stringify(parties) }],
    },
    news: {
      to: ['applicant'],
      subject: recovery.claim ? 'claimCorrected' : 'claim',
      says,
      amount,
      day: claim.due_on,
      text: claim.reference,
      facts: [
        parties.issuer.iban
          ? mailFact('repayTo', { text: formatIban(parties.issuer.iban) })
          : mailFact('collected'),
      ],
      attachment,
    },
  });
});

function recoveryFacts(application: Application): Said[] {
  const recovery = openRecovery(application);
  return recovery
    ? [mailFact('recovery', { amount: recovery.claim?.cents ?? recovery.cents, day: recovery.day })]
    : [];
}

function claimAttachment(scene: Scene, recovery: Recovery, claim: Claim, lang: Lang): MailAttachment {
  const { application } = scene;
  assert(isAward(application), 'only an award is paid');
  const document = claimDocument(termsAsOf(application, recovery.day), recovery, claim, lang);
  return attached(scene, claimFileName(recovery, claim), document);
}

/** Also withdraws a mistaken notice, or a claim on which nothing was received. */
export const abandonRecovery = stepAction('abandonRecovery', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const reasons = read.text('reasons', 2000);
  return read.result({
    event,
    rows: { recovery_abandonment: [{ recovery_id: recovery.id, reasons, on_day, at }] },
    news: {
      to: ['applicant'],
      subject: 'recoveryAbandoned',
      says: recoveryMails.abandoned,
      text: reasons,
      facts: recoveryFacts(scene.application),
    },
  });
});

/** Records or corrects the dates. Left blank, they withdraw what was recorded. */
export const noteInsolvency = stepAction('noteInsolvency', async ({ hand, form, application, row }) => {
  const read: Reader = new FormReader(form);
  const isWithdrawn =
    application.insolvency?.publishedOn && !read.has('publishedOn') && !read.has('declaredOn');
  const dates = {
    published_on: isWithdrawn ? null : read.day('publishedOn', hand.today),
    declared_on: read.has('declaredOn') ? read.day('declaredOn', hand.today) : null,
  };
  return read.result({ event, rows: { insolvency: [{ ...row, ...dates }] } });
});

/** The id of the notice that came with a final report, if this repayment fits it; else blank. Any repayment reduces an overpayment. */
function noticeRepaidBy(application: Application, { cents, day }: Pick<Posting, 'cents' | 'day'>): string {
  const open = openRecovery(application);
  if (!open || open.claim || cents > open.left || day < open.day) return '';
  const reviews = application.reports.flatMap((one) => one.costReviews);
  return reviews.some((one) => one.recoveryId === open.id) ? open.id : '';
}

/**
 * Sets a receipt or a write-off against the open claim, or a receipt against the notice, if the form's field `claim` asks for it.
 * A grant is written off in no other way.
 * `once` is the form's idempotency key, from which the entry's key is made.
 */
export function setAgainstClaim(
  application: Application,
  form: Form,
  once: string,
  [posting]: readonly Pick<Posting, 'kind' | 'cents' | 'day'>[],
): Result<{ readonly elsewhere?: (tx: Tx) => Promise<void> }, Objection<FundingRefusal>> {
  if (posting?.kind !== 'repayment' && posting?.kind !== 'write_off') return ok({});
  const asked =
    form.text('claim') || (posting.kind === 'repayment' ? noticeRepaidBy(application, posting) : '');
  if (asked === '' && (posting.kind === 'repayment' || application.instrument !== 'grant')) return ok({});
  const recovery = posting.kind === 'repayment' ? openRecovery(application) : openClaim(application);
  if (!recovery || (asked !== '' && asked !== recovery.id))
    return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  if (posting.cents > recovery.left)
    return refuse({ field: 'amount', code: 'OVER_CLAIM', amount: posting.cents, limit: recovery.left });
  if (posting.day < recovery.day) return refuse({ field: 'day', code: 'DAY_BEFORE', day: recovery.day });
  return ok({
    elsewhere: async (tx) => {
      await sql`insert into funding.recovery_entry
        values ((select id from funding.entry where key = ${`${once}/0`}), ${recovery.id})`.execute(tx);
    },
  });
}
