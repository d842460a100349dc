// Tells companies of their memberships and payments, and issues their receipts.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastLostNumber } from '#kit/context/obligations.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { findScope } from '#people/public.ts';
import { addMessages, retractMessages } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { companiesById } from '../companies/company.queries.ts';
import type { ListedCompany } from '../companies/company.rules.ts';
import { companyAddressees } from '../companies/people.queries.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import { lockMemberships } from './actions.ts';
import { deletedSinceMailed, isUntold } from './announcements.queries.ts';
import { aboutDues, membershipKey } from './mail-topics.queries.ts';
import { cancellationMail, deletionNotice, memberMail } from './member-mail.rules.ts';
import { paymentLines } from './payments/lines.rules.ts';
import { receiptDocument } from './payments/receipt-document.rules.ts';
import { findMembership } from './queries.ts';
import { readReceipts, receiptSeries } from './receipt.queries.ts';
import {
  currentReceipt,
  earnsReceipt,
  membershipsCovered,
  needsReceipt,
  printedPayments,
  type Receipt,
  receiptFileName,
  replacedNumbers,
} from './receipt.rules.ts';
import type { Membership } from './rules.ts';

/**
 * The membership's receipt, or the notice that cancels its last one, issued if need be. Nothing attests a payment before its day.
 * The caller holds the memberships' lock.
 */
export async function issueReceipt(
  tx: Tx,
  company: ListedCompany,
  membership: Membership,
  at: Date,
): Promise<Receipt | null> {
  const earlier = await readReceipts(tx, [membership]);
  if (!needsReceipt(membership, earlier)) return currentReceipt(membership, earlier);
  if (paymentLines(membership).some(({ paidOn }) => paidOn !== null && paidOn > civilDay(at))) return null;
  const replaces = replacedNumbers(membership, earlier);
  const territoryId = company.territory.id;
  const { rows } = await sql<{ number: number }>`
    select greatest(max(number), ${lastLostNumber(receiptSeries, territoryId)}) + 1 as number
    from register.dues_receipt where territory_id = ${territoryId}`.execute(tx);
  const { number } = present(rows[0], 'an aggregate gives a row');
  const document = JSON.stringify(receiptDocument(company, membership, { number, replaces, at }));
  await sql`insert into register.dues_receipt (id, territory_id, number, membership_id, actor_id, year, cents, document, at, payment,
      replaces, also_for)
    values (${newId(at)}, ${territoryId}, ${number}, ${membership.id}, ${company.id}, ${membership.year}, ${membership.receivedCents ?? 0n},
      ${document}, ${at}, ${JSON.stringify(printedPayments(membership))}::jsonb, ${JSON.stringify(replaces)}::jsonb,
      ${membershipsCovered(membership).slice(1)}::uuid[])`.execute(tx);
  return currentReceipt(membership, await readReceipts(tx, [membership]));
}

interface Sending {
  readonly at: Date;
  readonly publicUrl: string;
  readonly paymentUrl: string | null;
  readonly paymentDetails: string | null;
}

/** To those who get the company's mail about dues, with the receipt if it has paid. */
export async function mailMember(
  tx: Tx,
  company: ListedCompany,
  membership: Membership,
  sending: Sending,
): Promise<void> {
  const { at } = sending;
  const { territory } = company;
  const addressees =
    (await companyAddressees({ db: tx, territory }, [company.id], 'dues')).get(company.id) ?? [];
  if (addressees.length === 0) return;
  const receipt = await issueReceipt(tx, company, membership, at);
  const attachment = receipt && {
    name: receiptFileName(receipt),
    content: receipt.document,
    issuerId: territory.id,
    at: receipt.at.toISOString(),
  };
  await addMessages(
    tx,
    addressees.map(({ name, email }) => ({
      ...memberMail({ ...sending, company, membership, name, receipt }),
      recipient: email,
      companyId: company.id,
      keepsText: true,
      from: { role: 'territory_lead', organisationId: territory.id } as const,
      about: aboutDues(membership),
      announces: [membershipKey(membership.id)],
      attachment: attachment ?? undefined,
      at,
    })),
  );
}

/** Tells those who were asked to pay that the membership is cancelled. Call it while the membership still gives its address. */
export async function mailCancellation(
  tx: Tx,
  company: ListedCompany,
  year: number,
  at: Date,
): Promise<void> {
  const { territory } = company;
  const addressees = await companyAddressees({ db: tx, territory }, [company.id], 'dues');
  await addMessages(
    tx,
    (addressees.get(company.id) ?? []).map(({ name, email }) => ({
      ...cancellationMail(company, year, name),
      recipient: email,
      companyId: company.id,
      keepsText: true,
      from: { role: 'territory_lead', organisationId: territory.id } as const,
      at,
    })),
  );
}

/** For one territory in one run, so that the job holds the lock briefly. */
const batchSize = 100;

async function announceIn(tx: Tx, ctx: Ctx, publicUrl: string): Promise<number> {
  const [reader, at] = [{ db: tx, territory: ctx.territory }, ctx.now()];
  const { mailsMembers, paymentUrl, paymentDetails } = await readCompanySettings(reader);
  const { rows } = await sql<{ id: string; announced: string }>`select id, announced from register.membership
    where territory_id = ${ctx.territory?.id} and ${isUntold} order by id limit ${batchSize}`.execute(tx);
  const thisYear = Number(civilDay(at).slice(0, 4));
  for (const { id, announced } of mailsMembers ? rows : []) {
    const membership = await findMembership(reader, id);
    const [company] = await companiesById(reader, membership?.actorId ? [membership.actorId] : []);
    if (!membership || membership.passedOn || !company?.isActive) continue;
    // An earlier year's new row is history, but its late payment earns a receipt.
    const isNews = announced === 'nothing' ? membership.year >= thisYear : earnsReceipt(membership);
    if (isNews || announced === 'changed')
      await mailMember(tx, company, membership, { at, publicUrl, paymentUrl, paymentDetails });
  }
  await sql`update register.membership set announced = case when paid then 'paid' else 'member' end
    where id = any(${rows.map((row) => row.id)}::uuid[])`.execute(tx);
  return rows.length;
}

/** One that an undo brings back is announced again. */
async function retractDeleted(ctx: Ctx): Promise<void> {
  if ((await deletedSinceMailed(ctx)).length === 0) return;
  await runAction<number, never>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (count) => ({ event: 'memberships.announced', subject: 'register/memberships', data: { count } }),
    work: async (tx) => {
      const ids = await deletedSinceMailed({ db: tx });
      await retractMessages(tx, ids.map(membershipKey), deletionNotice, ctx.now());
      await sql`update register.membership set announced = 'nothing' where id = any(${ids}::uuid[])`.execute(
        tx,
      );
      return ok(ids.length);
    },
  });
}

/** The job. A membership is written from a form, a cell, a selection or the API, and each is announced here, once. */
export async function announceMemberships(job: Ctx, publicUrl: string): Promise<void> {
  await retractDeleted({ ...job, author: { kind: 'system', id: 'memberships', mandateId: null } });
  const { rows } = await sql<{ id: string }>`
    select distinct territory_id as id from register.membership where ${isUntold}`.execute(job.db);
  for (const { id } of rows) {
    const territory = present(await findScope(job, 'territory', id), 'a membership has a territory');
    const ctx: Ctx = { ...job, territory, author: { kind: 'system', id: 'memberships', mandateId: null } };
    await runAction<number, never, unknown>(ctx, {
      allowed: those(registerPermissions, 'actor.edit'),
      once: null,
      events: (count) => ({
        event: 'memberships.announced',
        subject: 'register/memberships',
        data: { count },
      }),
      lock: (tx) => lockMemberships(tx, ctx),
      work: async (tx) => ok(await announceIn(tx, ctx, publicUrl)),
    });
  }
}

/** For a payment that was imported, corrected or recorded without mail. It mails nobody. */
export function issueReceiptAsTeam(
  ctx: Ctx,
  id: string,
  once: string,
): Promise<Result<null, 'NO_RECEIPT' | Repeated>> {
  return runAction<null, 'NO_RECEIPT', unknown>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: { event: 'membership.receipt_issued', subject: 'register/memberships' },
    lock: (tx) => lockMemberships(tx, ctx),
    work: async (tx) => {
      const reader = { db: tx, territory: ctx.territory };
      const membership = found(await findMembership(reader, id));
      const [company] = await companiesById(reader, membership.actorId ? [membership.actorId] : []);
      const receipt = company && (await issueReceipt(tx, company, membership, ctx.now()));
      return receipt ? ok(null) : refuse('NO_RECEIPT');
    },
  });
}
