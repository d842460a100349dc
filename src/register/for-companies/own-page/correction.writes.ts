// A correction that a company's person sends from their account.

import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { Visit } from '#kit/http/visit.ts';
import { newLink, storeLinks } from '#people/writes.ts';
import type { RequestContent } from '#register/actors/company-facts/requests.rules.ts';
import { claimLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import type { AskedChange } from '#register/actors/updates/corrections.rules.ts';
import { storeCorrection } from '#register/actors/updates/corrections.writes.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';
import type { OwnCorrection } from './rules.ts';

/** It has expired, and nobody has its link. */
export async function addClaim(tx: Tx, { ctx, lang }: Visit, actorId: string): Promise<string> {
  const at = ctx.now();
  const id = newId(at);
  const link = { ...newLink(claimLinkKind, at), expiresAt: at };
  await storeLinks(tx, [{ link, id, actor_id: actorId, proof: 'account', lang, at }]);
  return id;
}

export async function addCorrection(
  tx: Tx,
  visit: Visit,
  actorId: string,
  changes: readonly AskedChange[],
): Promise<{ readonly id: string; readonly claimId: string }> {
  const at = visit.ctx.now();
  const [id, claimId] = [newId(at), await addClaim(tx, visit, actorId)];
  await storeCorrection(
    tx,
    { id, claim_id: claimId, actor_id: actorId, kind: 'corrects', reason: '', at },
    changes,
  );
  return { id, claimId };
}

/** It waits in the inbox, and its sender is mailed the answer. */
export async function addWaitingCorrection(
  tx: Tx,
  visit: CompanyVisit,
  changes: readonly AskedChange[],
): Promise<void> {
  const { claimId } = await addCorrection(tx, visit, visit.company.id, changes);
  await addSender(tx, visit, claimId);
}

export async function addSender(tx: Tx, { ctx, company }: CompanyVisit, claimId: string): Promise<void> {
  await sql`insert into register.claim_contact (claim_id, email, at)
    values (${claimId}, ${company.reader.email}, ${ctx.now()})`.execute(tx);
}

/** They wait in the inbox, and the sender is mailed each answer. */
export async function addWaitingFigures(
  tx: Tx,
  visit: CompanyVisit,
  requests: readonly RequestContent[],
): Promise<void> {
  const { ctx, company } = visit;
  const claimId = await addClaim(tx, visit, company.id);
  const rows = requests.map((one) => ({ id: newId(ctx.now()), ...one }));
  await sql`insert into register.company_fact_request (id, claim_id, actor_id, disputes, proposed, reason, at)
    select id, ${claimId}::uuid, ${company.id}::uuid, disputes, proposed, reason, ${ctx.now()}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as one (id uuid, disputes uuid, proposed jsonb, reason text)`.execute(
    tx,
  );
  await addSender(tx, visit, claimId);
}

/** For the action that files an application. Its event names neither the company nor the author, so it does not tell who applied. */
export async function proposeOwnCorrection(
  tx: Tx,
  correction: OwnCorrection | null,
  at: Date,
): Promise<JournalEvent[]> {
  if (!correction) return [];
  const { visit, changes, figures } = correction;
  if (changes.length > 0) await addWaitingCorrection(tx, visit, changes);
  const requests = figures.map((proposed) => ({ proposed, disputes: null, reason: '' }));
  if (requests.length > 0) await addWaitingFigures(tx, visit, requests);
  return [{ event: 'correction.sent', subject: `register/applicant/${newId(at)}` }];
}
