import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { actorIndex, contactOwners } from '#register/actors/actors/finder.queries.ts';
import { cacheKey, owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { teamOnlyIds } from '#register/actors/core/visibility.queries.ts';
import { confidentialYears } from '#register/actors/fields/confidential-answers.queries.ts';
import { countFigures, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { measuredActors } from '#register/actors/figures/measure.queries.ts';
import { isBasedHere, standingOf } from '#register/actors/figures/measure.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { absenceOf, perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { readChoices } from '#register/actors/publishing/queries.ts';
import { removedFacts } from './changes/removed.queries.ts';
import type { Directory } from './facts/find-company.rules.ts';
import { LeftOut } from './facts/left-out.rules.ts';
import { type NewCompanies, planNewCompanies } from './facts/new-companies.queries.ts';
import { readStoredList } from './facts/parts.queries.ts';
import { type FactsDraft, readFileFacts } from './facts/read-rows.rules.ts';
import { localSitesOf } from './facts/row-company.rules.ts';
import { townContext } from './facts/towns.queries.ts';
import { type FactsPlan, type FactsRegister, planFacts } from './facts-plan.rules.ts';
import type { FactsLayout } from './facts-table.rules.ts';
import { factsGain } from './headline/queries.ts';
import type { Headline } from './headline/rules.ts';
import { findImport } from './queries.ts';
import { earlierList } from './versions/queries.ts';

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

export interface StoredImport extends FactsImport {
  readonly territoryId: string;
  readonly layout: FactsLayout;
  readonly source: ImportSource;
  readonly confidential: boolean;
  /** Of an earlier release, whose rows are in one value; else 0. */
  readonly rowsInValue: number;
}

/** An import of the territory, without its rows. */
export async function findFactsImport(ctx: Reader, id: string): Promise<StoredImport | null> {
  if (!isId(id)) return null;
  const { rows } =
    await sql<StoredImport>`select ${columns}, i.content - 'rows' - 'faults' as layout, i.territory_id as "territoryId", i.source, i.confidential,
      coalesce(jsonb_array_length(i.content -> 'rows'), 0) as "rowsInValue"
    from register.company_fact_import as i where i.id = ${id}::uuid and ${owned(ctx, 'i')}`.execute(ctx.db);
  return rows[0] ?? null;
}

type JobReader = Reader & Pick<Ctx, 'job' | 'now'>;

/** Reports the share of a step that is done, as the part of the whole check between two percentages. */
export function checkingFrom(ctx: Pick<Ctx, 'job'>, from: number, to: number): (share: number) => void {
  return (share) => reportProgress(ctx, 'checking', Math.floor(from + share * (to - from)), 100);
}

async function readDraft(
  ctx: JobReader,
  { id, layout, source, confidential }: StoredImport,
): Promise<FactsDraft> {
  const rows = (await readStoredList(ctx.db, id, 'rows', checkingFrom(ctx, 0, 10))) ?? [];
  const faults = (await readStoredList(ctx.db, id, 'faults')) ?? [];
  return { table: { ...layout, rows, faults }, source, confidential };
}

async function readDirectory(ctx: Reader): Promise<Directory> {
  return { index: await actorIndex(ctx), contacts: await contactOwners(ctx), towns: await townContext(ctx) };
}

/** The companies whose funds will not count in the territory, once the file has given its `places`. */
async function countedApart(ctx: Reader, places: NewCompanies['places']): Promise<Set<string>> {
  const perimeter = perimeterOf(await perimeterCodes(ctx));
  const apart = new Set<string>();
  if (perimeter.codes.length === 0) return apart;
  for (const [id, place] of places) if (absenceOf({ communeCode: null, ...place }, perimeter)) apart.add(id);
  for (const actor of await measuredActors(ctx)) {
    if (isBasedHere(standingOf({ ...actor, ...places.get(actor.id) }, perimeter))) apart.delete(actor.id);
    else apart.add(actor.id);
  }
  return apart;
}

async function readRegister(
  ctx: Reader,
  directory: Directory,
  companies: NewCompanies | null,
  places: NewCompanies['places'],
): Promise<FactsRegister> {
  return {
    ...directory,
    teamOnly: new Set([...(await teamOnlyIds(ctx)), ...(companies?.teamOnly ?? [])]),
    countedApart: await countedApart(ctx, places),
    confidential: await confidentialYears(ctx),
    counts: new Map((await countFigures(ctx)).map(({ id, count }) => [id, count])),
    read: async (ids) => ({
      facts: await readFacts(ctx, 'team', ids.filter(isId)),
      removed: await removedFacts(ctx, ids.filter(isId)),
      choices: await readChoices(ctx.db, ids.filter(isId)),
    }),
  };
}

export interface DraftPlan extends FactsPlan {
  readonly headline: Headline;
  readonly companies: NewCompanies | null;
}

/** The plan of a draft; of any other import, only what it left out. */
async function planImport(ctx: JobReader, one: StoredImport, today: string): Promise<DraftPlan | LeftOut> {
  const applied = one.state === 'draft' ? null : await readStoredList(ctx.db, one.id, 'left_out');
  if (applied !== null) {
    const leftOut = new LeftOut();
    for await (const fault of withPauses(applied)) leftOut.add(fault);
    return leftOut;
  }
  const draft = await readDraft(ctx, one);
  const advance = checkingFrom(ctx, 10, 100);
  // An earlier release did not keep the faults of what it applied.
  if (one.state !== 'draft') return readFileFacts(draft, await readDirectory(ctx), today, advance);
  const directory = await readDirectory(ctx);
  const upload = draft.table.profileColumns ? await findImport(ctx.db, one.territoryId, one.id) : null;
  const companies = upload && (await planNewCompanies(ctx, upload, draft, directory, today));
  const createdAt = (line: number): string | undefined => companies?.actors.get(line);
  const places = new Map(companies?.places);
  for (const { id } of localSitesOf(one.layout.companies).flatMap((slug) => directory.index.named(slug)))
    places.set(id, { counting: 'local_site' });
  const register = await readRegister(
    ctx,
    upload ? { ...directory, createdAt, notLocal: companies?.notLocal } : directory,
    companies,
    places,
  );
  const earlier = await earlierList(ctx.db, one.layout.replaces);
  const plan = await planFacts(draft, { ...register, earlier }, today, { advance });
  return {
    ...plan,
    companies,
    headline: await factsGain(ctx, today, plan, register, { ...companies, places }),
  };
}

export interface PlannedImport extends StoredImport {
  /** What a draft would add to the register today. Null once it is applied. */
  readonly plan: DraftPlan | null;
  readonly leftOut: LeftOut;
}

/** An import of the territory. The last few are kept, in temporary files, so that paging through one or confirming it plans nothing. */
export const plannedImport: (ctx: JobReader, id: string, today: string) => Promise<PlannedImport | null> =
  cached({
    dependsOn: ['register'],
    key: (ctx: JobReader, id: string, today: string) => cacheKey(ctx, id, today),
    limit: 3,
    load: async (ctx: JobReader, id: string, today: string): Promise<PlannedImport | null> => {
      const one = await findFactsImport(ctx, id);
      if (one === null) return null;
      const planned = await planImport(ctx, one, today);
      return planned instanceof LeftOut
        ? { ...one, plan: null, leftOut: planned }
        : { ...one, plan: planned, leftOut: planned.leftOut };
    },
  });
