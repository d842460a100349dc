import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { actorIndex, contactOwners } from '../actors/finder.queries.ts';
import { companiesWithConfidentialFacts } from '../company-facts/facts.queries.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { confidentialYears } from '../fields/confidential-answers.queries.ts';
import { removedFacts } from './changes/removed.queries.ts';
import { type FactsDraft, type FactsPlan, planFacts } from './facts-plan.rules.ts';

export interface FactsImport {
  readonly id: string;
  readonly fileName: string;
  readonly state: 'draft' | 'applied' | 'undone';
  readonly at: Date;
  /** The facts that it added and that were not withdrawn or corrected since. */
  readonly standing: number;
}

const columns = sql`i.id, i.file_name as "fileName", i.state, i.at,
  (select count(*)::int from register.standing_company_fact as f where f.import_id = i.id) as standing`;

/** The imports of earlier releases, which have no row in `register.import`. */
export async function listFactImports(ctx: Reader): Promise<FactsImport[]> {
  const { rows } = await sql<FactsImport>`select ${columns} from register.company_fact_import as i
    where ${owned(ctx, 'i')} and not exists (select from register.import as later where later.id = i.id) order by i.at desc, i.id desc`.execute(
    ctx.db,
  );
  return rows;
}

export type PlannedImport = FactsImport & FactsDraft & { readonly plan: FactsPlan };

/** An import of the territory, with what its file would add to the register today. */
export const plannedImport: (ctx: Reader, id: string, today: string) => Promise<PlannedImport | null> =
  keptByArguments(async (ctx: Reader, id: string, today: string) => {
    if (!isId(id)) return null;
    const { rows } = await sql<
      FactsImport & FactsDraft
    >`select ${columns}, i.content as "table", i.source, i.confidential
      from register.company_fact_import as i where i.id = ${id}::uuid and ${owned(ctx, 'i')}`.execute(ctx.db);
    const [draft] = rows;
    if (draft === undefined) return null;
    const register = {
      index: await actorIndex(ctx),
      contacts: await contactOwners(ctx),
      companies: await companiesWithConfidentialFacts(ctx),
      removed: await removedFacts(ctx),
      confidential: await confidentialYears(ctx),
    };
    return { ...draft, plan: planFacts(draft, register, today) };
  });
