import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { storeWithdrawals } from '#register/actors/company-facts/facts.actions.ts';
import type { AnswerEffect } from '#register/actors/company-facts/requests.actions.ts';
import { findRequest } from '#register/actors/company-facts/requests.queries.ts';
import type { Author } from '#register/actors/publishing/copies.actions.ts';
import { restoreFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { retractAnswer } from '#register/actors/updates/claims.actions.ts';
import { actingOf, editors, type Requester } from '#register/team-table/table/change.actions.ts';

export interface AnsweredRequest extends AnswerEffect {
  readonly id: string;
}

interface Reverted {
  /** The added fact has changed since, and is left alone. */
  readonly isKept: boolean;
  /** The new id of the disputed fact. */
  readonly restoredId: string | null;
}

async function revert(
  tx: Tx,
  actorId: string,
  { added, withdrawn }: AnswerEffect,
  author: Author,
): Promise<Reverted> {
  const before = new Map((await storedFigures({ db: tx }, [actorId])).map((one) => [one.id, one]));
  const fact = before.get(added ?? '');
  if (added !== null && !fact?.stands) return { isKept: true, restoredId: null };
  if (fact) await storeWithdrawals(tx, [fact.id], author.mandateId, author.at);
  if (withdrawn === null) return { isKept: false, restoredId: null };
  await restoreFigures(tx, [{ actorId, restored: [withdrawn], hiddenBy: fact?.hiddenBy }], author);
  const restored = (await storedFigures({ db: tx }, [actorId])).find((one) => !before.has(one.id));
  return { isKept: false, restoredId: restored?.id ?? null };
}

/** Undoes the answer, and makes a copy of the request wait. Answers the copy's id. */
export async function reopenFactRequest(
  requester: Requester,
  answered: AnsweredRequest,
): Promise<Result<{ readonly id: string; readonly isKept: boolean }, never>> {
  const { ctx } = requester;
  const author = { mandateId: actingOf(requester).id, at: ctx.now() };
  const { actorId, claimId } = found(await findRequest(ctx, answered.id));
  const id = newId(author.at);
  return runAction(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'company_fact.requested', subject: `register/company-fact-request/${id}` },
    work: async (tx) => {
      await retractAnswer(tx, { id: answered.id, claimId }, author.at);
      const { isKept, restoredId } = await revert(tx, actorId, answered, author);
      await sql`insert into register.company_fact_request (id, claim_id, actor_id, disputes, proposed, reason, at, reopens)
        select ${id}::uuid, claim_id, actor_id, coalesce(${restoredId}::uuid, disputes), proposed, reason, at, id
        from register.company_fact_request where id = ${answered.id}`.execute(tx);
      return ok({ id, isKept });
    },
  });
}
