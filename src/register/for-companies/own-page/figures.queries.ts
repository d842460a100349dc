import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { FactRequest } from '#register/actors/company-facts/requests.queries.ts';
import { allReports, type FactReport } from '#register/actors/figures/data/fact.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { enteredAsPublic } from '#register/actors/figures/data/once-public.queries.ts';
import { readChoices } from '#register/actors/publishing/queries.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';

/** The facts that were entered by accepting one of the company's requests, and the copies that kept their value. */
async function declaredFacts(db: ReadDb, actorIds: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`with recursive declared as (
      select f.id, f.cents, f.number from register.company_fact_request as r
      join register.company_fact_answer as a on a.request_id = r.id and a.answer = 'accepted'
      join register.company_fact as f on (f.actor_id, f.entered_at) = (r.actor_id, a.at)
        and (f.type, f.date, f.cents::text, f.number::text) is not distinct from
          (r.proposed ->> 'type', r.proposed ->> 'date', r.proposed ->> 'cents', r.proposed ->> 'number')
      where ${among('r.actor_id', actorIds)}
      union select f.id, f.cents, f.number from declared as was join register.company_fact as f on f.replaces = was.id
      where (f.cents, f.number) is not distinct from (was.cents, was.number))
    select id from declared`.execute(db);
  return rows.map((row) => row.id);
}

/** The public facts, latest first. A manager also reads those that the company hid, if it declared them or they were public, without remarks, which may be the team's. */
export async function readableFacts({ ctx, company }: CompanyVisit): Promise<FactReport[]> {
  const { id, reader } = company;
  const shown = allReports((await readFacts(ctx, 'public', [id])).get(id));
  const hiddenIds = reader.isManager ? (await readChoices(ctx.db, [id])).get(id)?.company : undefined;
  const knownIds = new Set(
    hiddenIds && [
      ...(await enteredAsPublic(ctx.db, company.ids)),
      ...(await declaredFacts(ctx.db, company.ids)),
    ],
  );
  const hidden = allReports(hiddenIds && (await readFacts(ctx, 'team', [id])).get(id))
    .filter((one) => one.confidential && hiddenIds?.has(one.id))
    .filter((one) => knownIds.has(one.id))
    .map((one) => ({ ...one, note: null }));
  return [...shown, ...hidden].sort((a, b) => b.date.localeCompare(a.date) || b.rank - a.rank);
}

export function mayCancel({ company: { reader } }: CompanyVisit, { answer, email }: FactRequest): boolean {
  return answer === null && (reader.isManager || email === reader.email);
}
