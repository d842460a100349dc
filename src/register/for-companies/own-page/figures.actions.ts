// A company proposes a figure from its account, or cancels its request. The journal is public, so its rows do not name the company.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import {
  readRequest,
  type SendRefusal,
  type TypedRequest,
} from '#register/actors/company-facts/requests.actions.ts';
import { ownRequests, waitingOwnRequests } from '#register/actors/company-facts/requests.queries.ts';
import type { RequestContent } from '#register/actors/company-facts/requests.rules.ts';
import { aboutFact } from '#register/actors/publishing/rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { addWaitingFigures } from './correction.writes.ts';
import { mayCancel, readableFacts } from './figures.queries.ts';
import { ownPageWords } from './messages.ts';

const ownPeople = hidden(companyPermissions, 'company.read');
const waitingMax = 50;

/** A cancellation is stored as a refusal under the company's own mandate. */
async function cancel(tx: Tx, { ctx, viewer }: CompanyVisit, ids: readonly string[]): Promise<void> {
  await sql`insert into register.company_fact_answer (request_id, answer, reason, at, mandate_id)
    select id, 'refused', ${ownPageWords.replaced.fr}, ${ctx.now()}::timestamptz, ${found(viewer.acting).id}::uuid
    from unnest(${ids}::uuid[]) as id on conflict do nothing`.execute(tx);
}

function topicOf({ disputes, proposed }: RequestContent): string | null {
  return (
    disputes ??
    (proposed && [aboutFact(proposed).subject, proposed.date, proposed.city, proposed.separate].join(' '))
  );
}

/** It replaces a waiting request about the same thing, if the sender may cancel that one. */
export async function proposeOwnFigure(
  visit: CompanyVisit,
  typed: TypedRequest,
  key: string,
): Promise<Result<null, SendRefusal>> {
  const { ctx, company } = visit;
  const read = readRequest(typed, await readableFacts(visit), ctx.now());
  if (!read.ok) return read;
  return runAction<null, SendRefusal>(ctx, {
    allowed: ownPeople,
    once: key,
    events: { event: 'company_fact.requested', subject: `register/company-fact-request/${newId(ctx.now())}` },
    work: async (tx) => {
      await holdValues(tx);
      const waiting = await waitingOwnRequests(tx, company.ids);
      const replaced = waiting.filter((one) => topicOf(one) === topicOf(read.value) && mayCancel(visit, one));
      if (waiting.length - replaced.length >= waitingMax)
        return refuse({ field: null, code: 'TOO_MANY_REQUESTS' });
      await cancel(
        tx,
        visit,
        replaced.map((one) => one.id),
      );
      await addWaitingFigures(tx, visit, [read.value]);
      return ok(null);
    },
  });
}

type CancelRefusal = 'ALREADY_DONE' | 'ANSWERED_SINCE';

export function cancelOwnFigure(visit: CompanyVisit, id: string): Promise<Result<null, CancelRefusal>> {
  return runAction<null, CancelRefusal>(visit.ctx, {
    allowed: ownPeople,
    once: null,
    events: () => ({
      event: 'company_fact.answered',
      subject: `register/company-fact-request/${id}`,
      data: { answer: 'withdrawn' },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const request = found((await ownRequests(tx, visit.company.ids)).find((one) => one.id === id));
      if (request.answer !== null)
        return refuse(request.answer === 'withdrawn' ? 'ALREADY_DONE' : 'ANSWERED_SINCE');
      await cancel(tx, visit, [found(mayCancel(visit, request) ? id : null)]);
      return ok(null);
    },
  });
}
