// Plans the unlisted companies of a file of facts, and what its listed ones lack, as a list of organisations.
import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import { isNotLocal, type NotLocalCode, type RowCode } from '../../model/import-row.rules.ts';
import type { Located } from '../../places/in-perimeter.rules.ts';
import type { TableReader } from '../../table/rows.queries.ts';
import { inRowBatches } from '../batches/limits.rules.ts';
import { type Directory, type FactsDraft, readFileFacts } from '../facts-plan.rules.ts';
import { type ImportPlan, planOfImport } from '../plan.queries.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { isTeamOnly } from '../visibility/rules.ts';
import { filledProfiles, missingCells } from './missing-values.queries.ts';

export interface CompanyRows {
  readonly columns: readonly MappedColumn[];
  readonly rows: Sequence<ChosenRow>;
  /** By line, the slug of the listed company that a row completes. */
  readonly sameAs: ReadonlyMap<number, string>;
}

export interface NewCompanies extends CompanyRows {
  /** The fingerprint of their plan. */
  readonly difference: string;
  readonly count: number;
  /** How many listed companies get a value that they lacked. */
  readonly completed: number;
  /** By line, the actor as the plan names it. */
  readonly actors: ReadonlyMap<number, string>;
  readonly teamOnly: ReadonlySet<string>;
  /** By line, why a company is not created. */
  readonly notLocal: ReadonlyMap<number, NotLocalCode>;
  /** By actor, what the file says of its place. */
  readonly places: ReadonlyMap<string, Partial<Located>>;
  readonly remarkCounts: ReadonlyMap<RowCode, number>;
}

/** A name that has a round or accounts is a company's, even if it looks like a person's or a web address. */
export async function planCompanyRows(
  ctx: TableReader,
  upload: ImportNow,
  { columns, rows, sameAs }: CompanyRows,
): Promise<ImportPlan> {
  const accepted = new Set(rows.map(({ line }) => line));
  const chosen = { columns, sameAs, defaultKind: 'startup', defaultInclusion: null } as const;
  const plan = await planOfImport(ctx, upload, chosen, rows, { ticked: { accepted }, advance: () => {} });
  // A listed company keeps its names.
  const planned = new CompactList<PlannedRow>();
  for await (const row of withPauses(plan.rows)) {
    const changes = row.changes.filter(({ field }) => field !== 'name' && field !== 'other_names');
    planned.add(sameAs.has(row.line) ? { ...row, changes } : row);
  }
  return { ...plan, rows: planned };
}

const unlisted = 'unlisted';

/** By line, `unlisted` or the id of a listed company, for the rows that bring a fact. Only a public row completes a profile. */
async function companiesByLine(
  draft: FactsDraft,
  directory: Directory,
  today: string,
): Promise<Map<number, string>> {
  const isPublic = !draft.table.profileColumns?.some(({ publicValues }) => publicValues);
  const lines = new Map<number, string>();
  await readFileFacts(
    draft,
    { ...directory, createdAt: () => unlisted },
    today,
    () => {},
    ({ line, actor, content }) => {
      if (actor.id === unlisted || (isPublic && !content.confidential)) lines.set(line, actor.id);
    },
  );
  return lines;
}

async function companyRows(
  { db }: TableReader,
  { table }: FactsDraft,
  lines: Map<number, string>,
): Promise<CompanyRows> {
  const columns = table.profileColumns ?? [];
  const rows = new CompactList<ChosenRow>();
  const sameAs = new Map<number, string>();
  for await (const batch of withPauses(inRowBatches(table.rows, (row) => row.cells))) {
    const ids = batch.flatMap(({ line }) => lines.get(line) ?? []).filter((id) => id !== unlisted);
    const profiles = await filledProfiles(db, ids);
    for (const { line, profile = [] } of batch) {
      const listed = profiles.get(lines.get(line) ?? '');
      const cells = listed ? missingCells(profile, columns, listed) : profile;
      if (!lines.delete(line) || cells === null) continue;
      rows.add({ line, cells });
      if (listed) sameAs.set(line, listed.slug);
    }
  }
  return { columns, rows, sameAs };
}

function placeOf({ changes, remarks }: PlannedRow): Partial<Located> {
  const [commune, country] = ['commune', 'country'].map(
    (name) => changes.find(({ field }) => field === name)?.after,
  );
  return {
    ...(typeof commune === 'object' && { communeCode: commune.code }),
    ...(typeof country === 'string' && { country }),
    ...(remarks.some(({ code }) => code === 'COUNTS_BY_TOWN') && { counting: 'by_town' }),
  };
}

/** Null if the file changes no profile. */
export async function planNewCompanies(
  ctx: TableReader,
  upload: ImportNow,
  draft: FactsDraft,
  directory: Directory,
  today: string,
): Promise<NewCompanies | null> {
  if (draft.table.profileColumns === undefined) return null;
  const given = await companyRows(ctx, draft, await companiesByLine(draft, directory, today));
  if (given.rows.length === 0) return null;
  const plan = await planCompanyRows(ctx, upload, given);
  const completed = new Set<string>();
  const [actors, teamOnly] = [new Map<number, string>(), new Set<string>()];
  const notLocal = new Map<number, NotLocalCode>();
  const places = new Map<string, Partial<Located>>();
  const remarkCounts = new Map<RowCode, number>();
  for await (const row of withPauses(plan.rows)) {
    for (const { code } of row.remarks) {
      remarkCounts.set(code, (remarkCounts.get(code) ?? 0) + 1);
      if (isNotLocal(code)) notLocal.set(row.line, code);
    }
    if (row.actor === null) continue;
    actors.set(row.line, row.actor);
    places.set(row.actor, { ...placeOf(row), ...places.get(row.actor) });
    if (given.sameAs.has(row.line) && row.changes.length > 0) completed.add(row.actor);
    if (isTeamOnly(row)) teamOnly.add(row.actor);
  }
  return {
    ...given,
    completed: completed.size,
    difference: plan.difference,
    count: plan.counts.created,
    actors,
    teamOnly,
    notLocal,
    remarkCounts,
    places,
  };
}
