import type { FactRequest } from '#register/actors/company-facts/requests.queries.ts';
import { declarationTitle } from '#register/actors/core/actor.rules.ts';
import { allReports, type FactReport } from '#register/actors/figures/data/fact.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { enteredAsPublic } from '#register/actors/figures/data/once-public.queries.ts';
import { readChoices } from '#register/actors/publishing/queries.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';

/** The public facts, latest first. A manager also reads those that the company hid, if it declared them or they were public, without remarks, which may be the team's. */
export async function readableFacts({ ctx, company }: CompanyVisit): Promise<FactReport[]> {
  const { id, reader } = company;
  const shown = allReports((await readFacts(ctx, 'public', [id])).get(id));
  const hiddenIds = reader.isManager ? (await readChoices(ctx.db, [id])).get(id)?.company : undefined;
  const publicIds = hiddenIds ? await enteredAsPublic(ctx.db, company.ids) : new Set();
  const hidden = allReports(hiddenIds && (await readFacts(ctx, 'team', [id])).get(id))
    .filter((one) => one.confidential && hiddenIds?.has(one.id))
    .filter((one) => one.source.title === declarationTitle || publicIds.has(one.id))
    .map((one) => ({ ...one, note: null }));
  return [...shown, ...hidden].sort((a, b) => b.date.localeCompare(a.date) || b.rank - a.rank);
}

export function mayCancel({ company: { reader } }: CompanyVisit, { answer, email }: FactRequest): boolean {
  return answer === null && (reader.isManager || email === reader.email);
}
