// The first half of a plan: reads every row, and finds who it is about.
import { type LazySequence, mapWithPauses, withPauses } from '#kit/base/sequence.ts';
import type { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { contactOwners } from '#register/actors/actors/finder.queries.ts';
import type { ContactOwners } from '#register/actors/actors/known-actor.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { TableReader } from '#register/team-table/table/rows.queries.ts';
import { legalStandings } from '#sirene/public.ts';
import { type ExportReader, exportReader, isExport } from '../changes/edits.queries.ts';
import {
  type EarlierFindings,
  earlierEditions,
  findInEarlierEditions,
} from '../changes/same-list.queries.ts';
import { nearbyNamesakes } from '../identity/nearby.rules.ts';
import { doubtOf, isNearSpelling, lineOfActor } from '../identity/remarks.rules.ts';
import { withLocalRows } from '../perimeter/rows.rules.ts';
import {
  type ActorLines,
  type Directory,
  type ImportTerms,
  type MatchedRow,
  type Matches,
  matchRows,
} from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { type ReadRow, readRow } from '../read-row.rules.ts';
import { removedRows } from '../versions/removed.queries.ts';
import { inRowBatches } from './limits.rules.ts';
import { type ListRow, listRows, type RowList } from './row-list.rules.ts';

/** The lines that the team ticked in the preview. */
export interface Ticked {
  /** Set aside, and to be imported even so. */
  readonly accepted: ReadonlySet<number>;
  /** They are the listed actor that they resemble. */
  readonly same?: ReadonlySet<number>;
  /** Of those with a near spelling, the ones that give the actor their name. All do if it is absent. */
  readonly respelled?: ReadonlySet<number>;
  /** They are not the actor that they were matched with. */
  readonly apart?: ReadonlySet<number>;
  /** They replace what was typed in Totem since the last import. */
  readonly replaced?: ReadonlySet<number>;
  /** The slug of the one that they are, among namesakes. */
  readonly which?: ReadonlyMap<number, string>;
}

export interface PlannedImport {
  readonly one: ImportNow;
  readonly terms: ImportTerms;
  readonly ticked: Ticked;
  /** For the lists that are needed only until the plan is made. */
  readonly scratch: TemporaryFile;
  /** Told of each row twice: once it is read, and once it is planned. */
  advance(count: number): void;
}

export interface IdentifiedRows {
  readonly rows: LazySequence<MatchedRow>;
  readonly repeated: ReadonlyMap<string, ActorLines>;
}

/** Reads every row into `file`. No tick changes what is read. */
export async function readList(
  ctx: TableReader,
  planned: PlannedImport,
  rows: Iterable<ChosenRow>,
  { actors, file }: { readonly actors: ActorIndex; readonly file: TemporaryFile },
): Promise<RowList> {
  return listRows(readBatches(ctx, planned, rows, actors), file);
}

/** Finds who each row is about, then again with what earlier editions and the team's answers settle. */
export async function identifyRows(
  ctx: TableReader,
  planned: PlannedImport,
  list: RowList,
  actors: ActorIndex,
): Promise<IdentifiedRows> {
  const { one, terms, ticked, scratch } = planned;
  const directory: Directory = { actors, contactsOf: (some) => contactsOf(ctx, some) };
  const first = await matchRows(list, terms, directory, scratch);
  const editions = await earlierEditions(ctx, one, terms.columns);
  const earlier = await findInEarlierEditions(ctx, editions, terms.columns, first, directory);
  const nearby = [...(await nearbyNamesakes(first, actors, terms))].filter(
    ([line]) => !earlier.repeated.has(line),
  );
  const listed = new Map([...nearby, ...earlier.renamed]);
  const removed = await removedRows(ctx, { one, editions, columns: terms.columns }, first, {
    directory,
    isSettled: (line) => earlier.repeated.has(line) || listed.get(line)?.code === 'FOUND_AGAIN',
  });
  const renamed = new Map([...listed, ...removed.sure]);
  const { sameAs, apart, said, keptNames } = await settledLines(first, { ...earlier, renamed }, ticked);
  const last =
    sameAs.size + apart.size + removed.doubtful.size > 0
      ? await matchRows(
          list,
          {
            ...terms,
            sameAs: new Map([...sameAs, ...(terms.sameAs ?? [])]),
            apart,
            doubtful: removed.doubtful,
          },
          directory,
          scratch,
        )
      : first;
  const withRenaming = (met: MatchedRow): MatchedRow => {
    const remark = said.get(met.row.line);
    return remark ? { ...met, remarks: [...met.remarks, remark] } : met;
  };
  const matched = last.rows.map((met) => withName(withRenaming(met), keptNames.get(met.row.line)));
  const chosen = terms.columns.find(({ localRows }) => localRows)?.localRows;
  return {
    rows: chosen ? await withLocalRows({ ...last, rows: matched }, actors, chosen, terms) : matched,
    repeated: last.repeated,
  };
}

function withName(met: MatchedRow, name: string | undefined): MatchedRow {
  if (name === undefined) return met;
  const values = met.row.values.map((one) => (one.field === 'name' ? { ...one, content: name } : one));
  return { ...met, row: { ...met.row, values } };
}

async function contactsOf(ctx: TableReader, rows: readonly ReadRow[]): Promise<ContactOwners> {
  const emails = rows.flatMap(({ email }) => email.trim().toLowerCase() || []);
  return emails.length > 0 ? contactOwners(ctx, emails) : new Map();
}

async function* readBatches(
  ctx: TableReader,
  { one, terms, advance }: PlannedImport,
  rows: Iterable<ChosenRow>,
  actors: ActorIndex,
): AsyncGenerator<ListRow[], void, undefined> {
  const { columns, ownDomains, ownKinds, perimeter } = terms;
  const readExport: ExportReader | null = isExport(one, columns)
    ? await exportReader(ctx, columns, rows, actors)
    : null;
  for (const batch of inRowBatches(rows, (row) => row.cells)) {
    const exported = await readExport?.(batch);
    const read = await mapWithPauses(batch, (row) =>
      readRow(exported?.get(row.line)?.rest ?? row, columns, ownDomains, ownKinds, perimeter),
    );
    const standings = await legalStandings(ctx, [...new Set(read.flatMap(({ siren }) => siren ?? []))]);
    yield read.map((row) =>
      Object.assign(row, {
        legalStanding: standings.get(row.siren ?? '') ?? null,
        exportEdits: exported?.get(row.line)?.edits,
      }),
    );
    advance(batch.length);
  }
}

/** Each by line. */
interface SettledLines {
  readonly sameAs: Map<number, string>;
  readonly apart: Map<number, RowRemark>;
  /** A remark to add to the row. */
  readonly said: Map<number, RowRemark>;
  /** The actor's name, where it stays in place of the row's. */
  readonly keptNames: Map<number, string | undefined>;
}

async function settledLines(
  first: Matches,
  { repeated, renamed }: EarlierFindings,
  ticked: Ticked,
): Promise<SettledLines> {
  const settled: SettledLines = {
    sameAs: new Map(repeated),
    apart: new Map(),
    said: new Map(),
    keptNames: new Map(),
  };
  const { sameAs, apart, said, keptNames } = settled;
  if (![repeated, renamed, ticked.same, ticked.apart, ticked.which].some((lines) => lines?.size))
    return settled;
  for await (const { row, remarks, actor } of withPauses(first.rows)) {
    const { line } = row;
    const remark = renamed.get(line) ?? doubtOf(remarks) ?? remarks.find(({ code }) => code === 'MATCHED');
    const chosen = ticked.which?.get(line);
    if (remark && remark.code !== 'MAY_BE_KNOWN' && ticked.apart?.has(line)) {
      apart.set(line, { ...remark, code: 'KEPT_APART' });
    } else if (remark?.slug && (remark.code === 'FOUND_AGAIN' || ticked.same?.has(line))) {
      sameAs.set(line, remark.slug);
      said.set(line, remark.code === 'FOUND_AGAIN' ? remark : { ...remark, code: 'MATCHED' });
    } else if (remark && renamed.has(line)) {
      said.set(line, remark);
    } else if (chosen && remarks.some(({ candidates }) => candidates?.includes(chosen))) {
      sameAs.set(line, chosen);
    } else if (actor !== null && !sameAs.has(line)) {
      // A row that repeats a row above goes where that one goes.
      const above = lineOfActor(actor) ?? line;
      if (sameAs.has(above) || apart.has(above)) sameAs.set(line, actor);
      if (keptNames.has(above)) keptNames.set(line, keptNames.get(above));
    }
    const keepsName = repeated.has(line) || !ticked.respelled?.has(line);
    if (remark && keepsName && isNearSpelling(remark.reason) && sameAs.get(line) === remark.slug)
      keptNames.set(line, remark.actors?.[0]);
  }
  return settled;
}
