import type { CompanyVisit } from '../companies/company.rules.ts';
import type { FactRequest } from '../company-facts/requests.queries.ts';
import { allReports, type FactReport } from '../figure-data/fact.rules.ts';
import { readFacts } from '../figure-data/figures.queries.ts';
import { enteredAsPublic } from '../figure-data/once-public.queries.ts';
import { readChoices } from '../publishing/queries.ts';
import { declarationTitle } from '../updates/corrections.rules.ts';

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
