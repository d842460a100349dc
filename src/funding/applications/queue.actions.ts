import { setImmediate } from 'node:timers/promises';
import type { Insertable } from 'kysely';
import { contentHash } from '#journal/action.ts';
import { onceConstraint } from '#journal/once.ts';
import { nextBatch } from '#journal/public.ts';
import type { JournalEvent } from '#journal/record.ts';
import { type Accepted, recordTogether } from '#journal/record-together.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { prepared } from '#kit/db/connection.ts';
import { readOnly, sendAhead, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import type { MailAttachment } from '#people/writes.ts';
import { withLinkedUnits } from '../beneficiaries/linked-units.queries.ts';
import { type Books, bookEntries, type LedgerRefusal, ledgerConstraints } from '../ledger/booking.rules.ts';
import { holdEnvelopes, readBooks } from '../ledger/locking.queries.ts';
import { insertEntries } from '../ledger/record.actions.ts';
import { isOtherHolder, pendingAmendment } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { documentFileNames } from '../model/document.rules.ts';
import { entryEvent, type SignedPosting } from '../model/entry.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { type HeldInQueue, holdApplications, legalUnitsOf, lockLegalUnits } from './locking.queries.ts';
import { type Letter, readRecipients } from './notify.actions.ts';

/** Each after those that it refers to. */
const tables = [
  'proposal',
  'tranche',
  'partner',
  'decision',
  'refusal_withdrawal',
  'agreement',
  'signed_copy',
  'signed_copy_review',
  'bank_account',
  'report',
  'foreign_receipt',
  'report_review',
  'valuation',
  'approval',
  'de_minimis_check',
  'amendment',
  'amendment_decision',
  'recovery',
  'recovery_reply',
  'recovery_claim',
  'recovery_abandonment',
  'insolvency',
  'report_waiver',
  'cost_review',
  'reminder',
] as const;
type ChildTable = (typeof tables)[number];

/** What an act adds to an application, by table. */
type ApplicationChildRows = {
  readonly [Table in ChildTable]?: readonly Insertable<FundingTables[`funding.${Table}`]>[];
};

export type DocumentRow = Insertable<FundingTables['funding.document']>;

export function attachmentOf({
  kind,
  number,
  on_day,
  content,
  organisation_id,
  at,
}: DocumentRow): MailAttachment {
  const name = [documentFileNames[kind], number, on_day].filter(Boolean).join('-');
  return { name: `${name}.pdf`, content, issuerId: organisation_id ?? null, at: at.toISOString() };
}

/** All that an act leaves if the books take its entries. */
export interface Outcome {
  /** Its own row in the journal, unless its entry is all there is to it. */
  readonly act?: JournalEvent;
  readonly entries: readonly SignedPosting[];
  readonly rows?: ApplicationChildRows;
  /** Called only if the act is accepted: the text is written while the database books the entries. The first goes with the mail. */
  readonly documents?: () => readonly DocumentRow[];
  readonly letter?: Letter | undefined;
  /** What it writes through the verbs of other modules. */
  readonly elsewhere?: (tx: Tx) => Promise<void>;
}

type Planned<Code extends string = string> = Result<Outcome, Objection<Code>>;

/** Work on an application, planned from its state under the lock. */
export interface ApplicationJob<Code extends string = string> {
  readonly application: Application;
  /** Reads and never writes: it runs again if its batch is rolled back. */
  readonly plan: (held: HeldInQueue) => Promise<Planned<Code>>;
}

/** Work that depends on balances alone is planned before it is queued. */
type Job = ApplicationJob | { readonly planned: Planned };

interface Batch {
  readonly plans: ReadonlyMap<Job, Planned>;
  readonly books: Books;
  readonly sendMail: (letters: readonly Letter[]) => Promise<void>;
}

type Answer<Code extends string> = Promise<Result<readonly JournalEvent[], Objection<Code | LedgerRefusal>>>;

/**
 * Queues an action on an application, all or nothing, and answers after the commit. The caller has checked the permission.
 * Two actions for one legal unit, or two awards to linked ones, never share a batch, since its ceilings count both.
 */
export async function enqueueForApplication<Code extends string>(
  hand: ActionContext,
  seen: Application,
  sent: Sent,
  plan: ApplicationJob<Code>['plan'],
): Answer<Code> {
  const mayGrantAid = (seen.proposal && !seen.decision) || pendingAmendment(seen);
  const [application = seen] = mayGrantAid ? await withLinkedUnits(hand.ctx, [seen]) : [];
  // A queue mixes all kinds of jobs, but each gets only its own refusals and the ledger's.
  return enqueue(hand.ctx, {
    key: application.call.envelope.id,
    apart: legalUnitsOf(application),
    once: sent.once,
    print: contentHash(sent),
    asked: { application, plan },
  }) as Answer<Code>;
}

/** Queues entries that concern no application. `envelopeIds` are sorted. A refused plan is queued too: a spent idempotency key is reported first. */
export function enqueueForEnvelopes<Code extends string>(
  hand: ActionContext,
  envelopeIds: readonly string[],
  submission: { readonly once: string; readonly print?: string },
  planned: Planned<Code>,
): Answer<Code> {
  return enqueue(hand.ctx, { ...submission, key: envelopeIds.join(), asked: { planned } }) as Answer<Code>;
}

/**
 * The jobs that wait for an envelope share one transaction (decision 0034), which runs the four steps below in order.
 * An idempotency key sent again is `ALREADY_DONE`, or `KEY_REUSED` with another payload (L6).
 */
const enqueue = recordTogether<Job, void, Batch, Outcome, Objection<string>>({
  lock: lockEnvelopes,
  read: planBatch,
  decide: bookJob,
  write: writeBatch,
  constraints: { ...ledgerConstraints, [onceConstraint]: { field: null, code: 'ALREADY_DONE' } },
  reused: { field: null, code: 'KEY_REUSED' },
  full: { field: null, code: 'BUSY' },
});

/**
 * Runs jobs in the caller's transaction instead of the queue, for a caller that may have to undo them all. It holds their envelopes,
 * and journals the events that each job answers.
 */
export async function runJobs(
  tx: Tx,
  jobs: readonly ApplicationJob[],
): Promise<Map<ApplicationJob, Awaited<Answer<string>>>> {
  const linked = await withLinkedUnits(
    { db: readOnly(tx) },
    jobs.map((job) => job.application),
  );
  const line = jobs.map((given, rank) => {
    const application = linked[rank] ?? given.application;
    return { given, job: { ...given, application }, act: { apart: legalUnitsOf(application) } };
  });
  // All at once, since locks taken batch by batch would not be in everybody's order.
  await lockLegalUnits(tx, [...new Set(line.flatMap((one) => one.act.apart))]);
  const answers = new Map<ApplicationJob, Awaited<Answer<string>>>();
  while (line.length > 0) {
    const next = nextBatch(line);
    const batch = await planBatch(
      tx,
      null,
      next.map((one) => one.job),
    );
    const accepted = next.flatMap(({ given, job }) => {
      const booked = bookJob(batch, job);
      answers.set(given, booked.ok ? ok(booked.value.events) : booked);
      return booked.ok ? booked.value.rows : [];
    });
    if (accepted.length > 0) await writeBatch(tx, accepted, batch);
  }
  return answers;
}

/** 1. Locks the envelope, or both envelopes of a transfer. */
async function lockEnvelopes(tx: Tx, queueKey: string): Promise<void> {
  await sendAhead(tx, (ahead) => holdEnvelopes(ahead, queueKey.split(',')));
}

/** 2. Locks and reloads the applications, plans each job, then reads the addresses and the balances that the plans need. */
async function planBatch(tx: Tx, _locked: unknown, jobs: readonly Job[]): Promise<Batch> {
  const plans = new Map<Job, Planned>();
  const unplanned: ApplicationJob[] = [];
  for (const job of jobs) {
    if ('planned' in job) plans.set(job, job.planned);
    else unplanned.push(job);
  }
  if (unplanned.length > 0) {
    const heldOf = await holdApplications(
      tx,
      unplanned.map((job) => job.application),
    );
    for (const job of unplanned) {
      const held = heldOf(job.application);
      // Rights were checked, and the legal unit locked, for the holder that the request saw.
      const hasMoved = isOtherHolder(job.application, held.application);
      plans.set(job, hasMoved ? refuse({ field: null, code: 'CHANGED_MEANWHILE' }) : await job.plan(held));
    }
  }
  const outcomes = [...plans.values()].flatMap((planned) => (planned.ok ? [planned.value] : []));
  const sendMail = await readRecipients(tx, lettersOf(outcomes));
  return { plans, sendMail, books: await readBooks(tx, entriesOf(outcomes)) };
}

function entriesOf(outcomes: readonly Outcome[]): SignedPosting[] {
  return outcomes.flatMap((one) => one.entries);
}

function lettersOf(outcomes: readonly Outcome[]): Letter[] {
  return outcomes.flatMap((one) => one.letter ?? []);
}

/** 3. Applies one job's entries to the balances in memory, in order of arrival. A refused job changes nothing. */
function bookJob({ plans, books }: Batch, job: Job): Result<Accepted<Outcome>, Objection<string>> {
  const planned = present(plans.get(job), 'every job of a batch is planned');
  if (!planned.ok) return planned;
  const { act, entries } = planned.value;
  const [first, ...others] = [...(act ? [act] : []), ...entries.map(entryEvent)];
  const objections = bookEntries(books, entries);
  if (objections.length > 0) return refuse(...objections);
  return ok({ rows: [planned.value], events: [present(first, 'every job has a journal event'), ...others] });
}

/** 4. Writes the rows, entries, documents and mail of the accepted jobs. The journal then appends their events and commits. */
async function writeBatch(tx: Tx, outcomes: readonly Outcome[], { sendMail }: Batch): Promise<void> {
  for (const table of tables)
    await insertRows(
      tx,
      table,
      outcomes.flatMap((one) => [...(one.rows?.[table] ?? [])]),
    );
  await sendAhead(tx, (ahead) => insertEntries(ahead, entriesOf(outcomes)));
  // Lets the statements leave, so that the database works while the documents, the mail and the journal's rows are written.
  await setImmediate();
  const documents = outcomes.map((one) => one.documents?.() ?? []);
  await insertRows(tx, 'document', documents.flat());
  // The same again: documents are the largest rows of a batch.
  if (documents.some((one) => one.length > 0)) await setImmediate();
  for (const one of outcomes) await one.elsewhere?.(tx);
  await sendMail(
    outcomes.flatMap((one, rank) => {
      const first = documents[rank]?.[0];
      return lettersOf([one]).map((letter) =>
        first ? { ...letter, attachment: attachmentOf(first) } : letter,
      );
    }),
  );
}

/** Each number of rows makes another statement, which a connection keeps for good. */
const preparedRowsMax = 16;

/** One statement for each table, however many acts they come from. */
async function insertRows(
  tx: Tx,
  table: ChildTable | 'document',
  rows: readonly Insertable<FundingTables[`funding.${ChildTable | 'document'}`]>[],
): Promise<void> {
  if (rows.length === 0) return;
  await sendAhead(tx, (ahead) =>
    ahead
      .withTables<FundingTables>()
      .insertInto(`funding.${table}`)
      .values(rows)
      .$if(rows.length <= preparedRowsMax, (insert) => insert.modifyEnd(prepared))
      .execute(),
  );
}
