// Plans the unlisted companies of a file of facts, and what its listed ones lack, as a list of organisations.

import { isId } from '#kit/base/ids.ts';
import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isNotLocal, type NotLocalCode, type RowCode } from '#register/actors/model/import-row.rules.ts';
import type { Located } from '#register/actors/places/in-perimeter.rules.ts';
import type { TableReader } from '#register/team-table/table/rows.queries.ts';
import { inRowBatches } from '../batches/limits.rules.ts';
import { countingOfRow } from '../perimeter/side.rules.ts';
import { type ImportPlan, planOfImport } from '../plan.queries.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { isTeamOnly } from '../visibility/rules.ts';
import { type Directory, rowIdentity } from './find-company.rules.ts';
import { filledProfiles, missingCells } from './missing-values.queries.ts';
import { type FactsDraft, readFileFacts } from './read-rows.rules.ts';

export interface CompanyRows {
  readonly columns: readonly MappedColumn[];
  readonly rows: Sequence<ChosenRow>;
  /** By line, the slug of the listed company that a row completes, or `line:<n>` for that of a row above. */
  readonly sameAs: ReadonlyMap<number, string>;
  /** The lines that are not the listed company that they match. */
  readonly apart: ReadonlySet<number>;
  /** By line, the ids of the listed companies that the team said it is not. */
  readonly others: ReadonlyMap<number, readonly string[]>;
}

export interface NewCompanies extends CompanyRows {
  /** The fingerprint of their plan. */
  readonly difference: string;
  readonly planned: Iterable<PlannedRow>;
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
  { columns, rows, sameAs, apart }: CompanyRows,
): Promise<ImportPlan> {
  const accepted = new Set(rows.map(({ line }) => line));
  const chosen = { columns, sameAs, defaultKind: 'startup', defaultInclusion: null } as const;
  const plan = await planOfImport(ctx, upload, chosen, rows, {
    ticked: { accepted, apart },
    advance: () => {},
  });
  // A listed company keeps its names.
  const planned = new CompactList<PlannedRow>();
  for await (const row of withPauses(plan.rows)) {
    const changes = row.changes.filter(({ field }) => field !== 'name' && field !== 'other_names');
    planned.add(sameAs.has(row.line) ? { ...row, changes } : row);
  }
  return { ...plan, rows: planned };
}

const unlisted = 'unlisted';

interface LineCompany {
  /** Or `unlisted`. */
  readonly id: string;
  /** Only a public row completes a profile. */
  readonly isPublic: boolean;
}

/** By line, the company of each row that brings a fact. */
async function companiesByLine(
  draft: FactsDraft,
  directory: Directory,
  today: string,
): Promise<Map<number, LineCompany>> {
  const isPublic = !draft.table.profileColumns?.some(({ publicValues }) => publicValues);
  const lines = new Map<number, LineCompany>();
  await readFileFacts(
    draft,
    { ...directory, createdAt: () => unlisted },
    today,
    () => {},
    ({ line, actor, content }) => {
      if (!lines.get(line)?.isPublic)
        lines.set(line, { id: actor.id, isPublic: isPublic && !content.confidential });
    },
  );
  return lines;
}

async function companyRows(
  { db }: TableReader,
  { table }: FactsDraft,
  directory: Directory,
  lines: Map<number, LineCompany>,
): Promise<CompanyRows> {
  const columns = table.profileColumns ?? [];
  const rows = new CompactList<ChosenRow>();
  const [sameAs, apart] = [new Map<number, string>(), new Set<number>()];
  // By key, the listed company that one of its rows names, or else its first row.
  const owners = new Map<string | null, string>();
  const keys = new Map<number, string>();
  const others = new Map<number, string[]>();
  for await (const row of withPauses(table.rows)) {
    const id = lines.get(row.line)?.id;
    const { key, isApart, refused } = rowIdentity(directory, table, row);
    if (id === unlisted && refused.length > 0)
      others.set(
        row.line,
        refused.map((one) => one.id),
      );
    if (id === undefined || key === null) continue;
    if (isApart && !owners.has(key)) apart.add(row.line);
    if (id === unlisted) keys.set(row.line, key);
    if (id !== unlisted || !owners.has(key)) owners.set(key, id === unlisted ? `line:${row.line}` : id);
  }
  const ownerAt = (line: number): string => owners.get(keys.get(line) ?? null) ?? lines.get(line)?.id ?? '';
  for await (const batch of withPauses(inRowBatches(table.rows, (row) => row.cells))) {
    const profiles = await filledProfiles(db, batch.map(({ line }) => ownerAt(line)).filter(isId));
    for (const { line, profile = [] } of batch) {
      const [company, owner] = [lines.get(line), ownerAt(line)];
      const listed = profiles.get(owner);
      const missing = listed && company?.isPublic ? missingCells(profile, columns, listed) : null;
      if (!lines.delete(line) || (company?.id !== unlisted && missing === null)) continue;
      const known = profile.map((cell, at) => (!listed || columns[at]?.field === 'name' ? cell : ''));
      rows.add({ line, cells: missing ?? known });
      if (owner !== unlisted && owner !== `line:${line}`) sameAs.set(line, listed?.slug ?? owner);
    }
  }
  return { columns, rows, sameAs, apart, others };
}

function placeOf({ changes, remarks }: PlannedRow): Partial<Located> {
  const [commune, country] = ['commune', 'country'].map(
    (name) => changes.find(({ field }) => field === name)?.after,
  );
  const counting = countingOfRow(remarks);
  return {
    ...(typeof commune === 'object' && { communeCode: commune.code }),
    ...(typeof country === 'string' && { country }),
    ...(counting && { counting }),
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
  const given = await companyRows(ctx, draft, directory, await companiesByLine(draft, directory, today));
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
    if (given.sameAs.has(row.line) && isId(row.actor) && row.changes.length > 0) completed.add(row.actor);
    if (isTeamOnly(row)) teamOnly.add(row.actor);
  }
  return {
    ...given,
    planned: plan.rows,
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
