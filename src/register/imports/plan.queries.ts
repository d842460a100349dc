import { createHash } from 'node:crypto';
import { CompactList } from '#kit/files/compact-list.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { subdomainWords } from '#register/actors/actors/subdomains.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { fieldsAndSectors } from '#register/actors/fields/queries.ts';
import { nonCompanyIds } from '#register/actors/links/names.queries.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { type Outcome, outcomes } from '#register/actors/model/import-plan.rules.ts';
import { isSectorParent, ownFieldContent } from '#register/actors/model/subdomain.rules.ts';
import type { OutcomeCounts } from '#register/actors/model/tables.ts';
import { isDomain } from '#register/actors/model/taxonomy.rules.ts';
import type { TableReader } from '#register/team-table/table/rows.queries.ts';
import { identifyRows, readList, type Ticked } from './batches/identify.queries.ts';
import { plannedBatches } from './batches/plan-batch.queries.ts';
import type { RowList } from './batches/row-list.rules.ts';
import { townContext } from './facts/towns.queries.ts';
import { withoutMatch } from './identity/remarks.rules.ts';
import { chosenTerms } from './own-terms.rules.ts';
import type { ActorLines, ImportTerms, PlannedRow } from './plan-import.rules.ts';
import type { ImportNow } from './queries.ts';

export interface ImportPlan {
  readonly rows: CompactList<PlannedRow>;
  readonly counts: OutcomeCounts;
  /** Of every row and what it changes: the same fingerprint, the same difference. */
  readonly difference: string;
  /** The actors that several rows are about. */
  readonly repeated: ReadonlyMap<string, ActorLines>;
  /** The name that a new actor will show, where it is not that of its first row. */
  readonly laterNames: ReadonlyMap<string, string>;
  /** Whether some row has a source of its own. */
  readonly citesSources: boolean;
  /** The rows as they were read, for a plan with other ticks. Null for a very long list. */
  readonly list: RowList | null;
}

export interface ChosenColumns {
  readonly columns: readonly MappedColumn[];
  readonly defaultKind: Kind | null;
  readonly defaultInclusion: string | null;
  /** By line, the slug of the actor that a row is already known to be about. */
  readonly sameAs?: ReadonlyMap<number, string>;
}

/** The sectors and kinds that a list's words stand for: the territory's own, and those that the team chose or asked to create. */
async function termsOf(
  ctx: Reader,
  columns: readonly MappedColumn[],
  fields: readonly Field[],
): Promise<Pick<Required<ImportTerms>, 'ownDomains' | 'ownKinds'>> {
  const stored = await subdomainWords(ctx);
  const ownDomains = new Map(stored);
  const contentOf = (code: string): string => (isDomain(code) ? code : (stored.get(headingKey(code)) ?? ''));
  for (const { key, name, code, parent } of chosenTerms(columns, 'domains')) {
    const content =
      parent !== null && isSectorParent(parent)
        ? (stored.get(headingKey(name)) ?? ownFieldContent(parent, name))
        : code.split(' ').map(contentOf).join('\n');
    if (!stored.has(key)) ownDomains.set(key, content);
  }
  const own = fields.find(({ key }) => key === 'kind')?.choices.filter(({ parent }) => parent !== null) ?? [];
  const ownKinds = new Map([
    ...chosenTerms(columns, 'kind').map(({ key, code }) => [key, code] as const),
    ...own.flatMap(({ code, label }) =>
      [code, label.en, label.fr].map((name) => [headingKey(name), code] as const),
    ),
  ]);
  return { ownDomains, ownKinds };
}

export async function kindsOfWords(
  ctx: TableReader,
  columns: readonly MappedColumn[],
): Promise<ReadonlyMap<string, string>> {
  return (await termsOf(ctx, columns, (await fieldsAndSectors(ctx)).fields)).ownKinds;
}

/** What is known of a longer list's websites and addresses takes too much memory to be kept with its plan. */
const keptListRowsMax = 10_000;

export interface PlanOptions {
  readonly ticked?: Ticked;
  /** From a plan with the same columns, on the register as it is now. It stands for the rows. */
  readonly list?: RowList | null;
  /** Told of each row twice: once it is read, and once it is planned. */
  advance(count: number): void;
}

/** What these rows would change in the register as it is now: the same for the preview and for the act. */
export async function planOfImport(
  ctx: TableReader,
  one: ImportNow,
  chosen: ChosenColumns,
  rows: Iterable<ChosenRow>,
  { ticked = { accepted: new Set() }, list: known, advance }: PlanOptions,
): Promise<ImportPlan> {
  const { fields, perimeter } = await fieldsAndSectors(ctx);
  const terms: ImportTerms = {
    ...chosen,
    source: one.source,
    perimeter,
    ...(await termsOf(ctx, chosen.columns, fields)),
    accepted: ticked.accepted,
    countings: (await townContext(ctx)).countings,
    nonCompanies: chosen.columns.some(({ linkTargets }) => linkTargets)
      ? await nonCompanyIds(ctx)
      : undefined,
  };
  const planned = { one, terms, ticked, advance, scratch: new TemporaryFile('import') };
  const file = new TemporaryFile('import');
  let kept: RowList | null = null;
  try {
    const actors = await actorIndex(ctx);
    const list = known ?? (await readList(ctx, planned, rows, { actors, file }));
    if (known) advance(known.rows.length);
    const identified = await identifyRows(ctx, planned, list, actors);
    const plan = await gather(plannedBatches(ctx, planned, identified), chosen.columns);
    if (list.rows.length <= keptListRowsMax) kept = list;
    return { ...plan, repeated: identified.repeated, list: kept };
  } finally {
    await planned.scratch.close();
    if (!kept) await file.close();
  }
}

/** Drafts store their fingerprint, so the text that is hashed may not change: the confidential columns, then one JSON array. */
async function gather(
  batches: AsyncIterable<readonly PlannedRow[]>,
  columns: readonly MappedColumn[],
): Promise<Omit<ImportPlan, 'repeated' | 'list'>> {
  const confidential = columns.flatMap(({ index, figure }) => (figure?.confidential ? index : []));
  const hash = createHash('sha256').update(`${confidential.join()}[`);
  const rows = new CompactList<PlannedRow>();
  const counts = Object.fromEntries(outcomes.map((one) => [one, 0])) as Record<Outcome, number>;
  const laterNames = new Map<string, string>();
  let citesSources = false;
  for await (const batch of batches) {
    hash.update((rows.length > 0 ? ',' : '') + JSON.stringify(batch.map(hashedPart)).slice(1, -1));
    for (const row of batch) {
      // A match that changes nothing is not worth a look.
      rows.add(row.outcome === 'unchanged' ? { ...row, remarks: withoutMatch(row.remarks) } : row);
      counts[row.outcome] += 1;
      citesSources ||= row.source !== null;
      const name = row.changes.find(({ field, kind }) => field === 'name' && kind === 'shown');
      if (name && row.actor?.startsWith('line:')) laterNames.set(row.actor, String(name.after));
    }
  }
  return { rows, counts, difference: hash.update(']').digest('hex'), laterNames, citesSources };
}

function hashedPart({ line, outcome, actor, changes, remarks, links, site, source }: PlannedRow): unknown[] {
  // A remark's text already says these two.
  const said = withoutMatch(remarks).map(({ column: _column, shown: _shown, ...rest }) => rest);
  return [line, outcome, actor, changes, said, links, site, source];
}
