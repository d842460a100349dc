import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { readCompanyLinks } from './queries.ts';
import {
  type LinkAnswers,
  type LinkProposal,
  linkQuestions,
  type ProposedLink,
  wantedProposals,
} from './rules.ts';

function isAmong(link: ProposedLink, others: readonly ProposedLink[]): boolean {
  return others.some(
    (one) => one.question === link.question && one.name === link.name && one.unlinks === link.unlinks,
  );
}

/** Replaces what waits for the questions that are answered. Answers whether anything changed. */
export async function storeLinkProposals(
  tx: Tx,
  answers: LinkAnswers,
  { actorId, sentFrom, at }: Pick<LinkProposal, 'actorId' | 'sentFrom' | 'at'>,
): Promise<boolean> {
  const links = await readCompanyLinks(tx, actorId);
  const wanted = codesOf(linkQuestions).flatMap((question) => {
    const names = answers[question];
    return names ? wantedProposals(links, question, names) : [];
  });
  const cancelled = links.waiting
    .filter((one) => answers[one.question] && !isAmong(one, wanted))
    .map(({ id }) => id);
  const added = wanted
    .filter((one) => !isAmong(one, links.waiting))
    .map((one) => ({ ...one, id: newId(at) }));
  if (cancelled.length + added.length === 0) return false;
  await sql`update register.link_proposal set state = 'cancelled' where id = any(${cancelled}::uuid[]) and state = 'waiting'`.execute(
    tx,
  );
  await sql`insert into register.link_proposal (id, actor_id, question, name, unlinks, sent_from, state, at)
    select id, ${actorId}::uuid, question, name, unlinks, ${sentFrom}, 'waiting', ${at}::timestamptz
    from jsonb_to_recordset(${JSON.stringify(added)}::jsonb) as one (id uuid, question text, name text, unlinks uuid)
    on conflict do nothing`.execute(tx);
  return true;
}

export function proposeOwnLinks(
  { ctx, company }: CompanyVisit,
  answers: LinkAnswers,
  key: string,
): Promise<Result<null, 'NO_LINK_CHANGED' | Repeated>> {
  return runAction<null, 'NO_LINK_CHANGED'>(ctx, {
    allowed: hidden(companyPermissions, 'company.read'),
    once: key,
    events: { event: 'link.proposed', subject: `register/actor/${company.id}` },
    work: async (tx) => {
      await holdValues(tx);
      const isChanged = await storeLinkProposals(tx, answers, {
        actorId: company.id,
        sentFrom: 'page',
        at: ctx.now(),
      });
      return isChanged ? ok(null) : refuse('NO_LINK_CHANGED');
    },
  });
}
