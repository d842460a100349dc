// Plans the unlisted companies of a file of facts as a list of organisations.
import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { TableReader } from '../../table/rows.queries.ts';
import { type Directory, type FactsDraft, readFileFacts } from '../facts-plan.rules.ts';
import { type ImportPlan, planOfImport } from '../plan.queries.ts';
import type { ImportNow } from '../queries.ts';
import { isTeamOnly } from '../visibility/rules.ts';

export interface CompanyRows {
  readonly columns: readonly MappedColumn[];
  readonly rows: Sequence<ChosenRow>;
}

export interface NewCompanies extends CompanyRows {
  /** The fingerprint of their plan. */
  readonly difference: string;
  readonly count: number;
  /** By line, the actor as the plan names it. */
  readonly actors: ReadonlyMap<number, string>;
  readonly teamOnly: ReadonlySet<string>;
}

/** A name that has a round or accounts is a company's, even if it looks like a person's or a web address. */
export function planCompanyRows(
  ctx: TableReader,
  upload: ImportNow,
  { columns, rows }: CompanyRows,
): Promise<ImportPlan> {
  const accepted = new Set(rows.map(({ line }) => line));
  const chosen = { columns, defaultKind: 'startup', defaultInclusion: null } as const;
  return planOfImport(ctx, upload, chosen, rows, { ticked: { accepted }, advance: () => {} });
}

/** The rows of unlisted companies that bring a fact. */
async function unlistedRows(
  draft: FactsDraft,
  directory: Directory,
  today: string,
): Promise<Sequence<ChosenRow>> {
  const unlisted = 'unlisted';
  const lines = new Set<number>();
  await readFileFacts(
    draft,
    { ...directory, createdAt: () => unlisted },
    today,
    () => {},
    ({ line, actor }) => {
      if (actor.id === unlisted) lines.add(line);
    },
  );
  const rows = new CompactList<ChosenRow>();
  for await (const { line, profile = [] } of withPauses(draft.table.rows))
    if (lines.delete(line)) rows.add({ line, cells: profile });
  return rows;
}

/** Null if the file creates none. */
export async function planNewCompanies(
  ctx: TableReader,
  upload: ImportNow,
  draft: FactsDraft,
  directory: Directory,
  today: string,
): Promise<NewCompanies | null> {
  const columns = draft.table.profileColumns;
  if (columns === undefined) return null;
  const rows = await unlistedRows(draft, directory, today);
  if (rows.length === 0) return null;
  const plan = await planCompanyRows(ctx, upload, { columns, rows });
  const [actors, teamOnly] = [new Map<number, string>(), new Set<string>()];
  for await (const row of withPauses(plan.rows)) {
    if (row.actor === null) continue;
    actors.set(row.line, row.actor);
    if (isTeamOnly(row)) teamOnly.add(row.actor);
  }
  return { columns, rows, difference: plan.difference, count: plan.counts.created, actors, teamOnly };
}
