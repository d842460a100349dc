// Writes a plan a batch at a time. What needs the actors of later rows, or another order, is set aside and written after them.

import { orderedIds } from '#kit/base/ids.ts';
import { lazy, withPauses } from '#kit/base/sequence.ts';
import type { Tx } from '#kit/db/database.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { GroupedList } from '#kit/files/grouped-list.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { hashedAddress } from '#people/public.ts';
import { storeMailRefusals } from '#people/writes.ts';
import { takenSlugs } from '#register/actors/actors/lookup.queries.ts';
import { listAgain, showValues, storeActors, storeValues } from '#register/actors/actors/values.actions.ts';
import { type Counting, countingKey } from '#register/actors/core/counting.rules.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { storeChangeInParts } from '#register/actors/fields/history.actions.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { addOwnValues, type FieldAuthor, writeOwnValues } from '#register/actors/fields/values.actions.ts';
import { storeVisibility } from '#register/actors/fields/visibility.actions.ts';
import { importedIndicators } from '#register/actors/figures/built-in.rules.ts';
import { type NewFigure, storeFigures } from '#register/actors/figures/figures.actions.ts';
import { storeBuiltIn } from '#register/actors/figures/indicators.actions.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { storeLinks, storeSites } from '#register/actors/links/store.actions.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { PlacedLink } from '#register/actors/model/import-plan.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { contactsOfRow, type GivenContact, writeContacts } from '../changes/contacts.actions.ts';
import { isContactColumn, withoutContact } from '../changes/contacts.rules.ts';
import { standingRefusalsOfList } from '../changes/mail-refusals.queries.ts';
import { refusalsOfActorRow } from '../changes/mail-refusals.rules.ts';
import { EditedCells } from '../changes/raised.actions.ts';
import { createLinkTargets } from '../links/actions.ts';
import { ownEdits } from '../own.actions.ts';
import { countingOfRow } from '../perimeter/side.rules.ts';
import { type ActorIds, actorIds, type Naming, type PlacedRows, placeRows } from '../place-plan.rules.ts';
import type { ImportPlan } from '../plan.queries.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { supersedeInRows } from '../versions/actions.ts';
import { profilesOfReplacedFigures } from '../versions/queries.ts';
import { isTeamOnly } from '../visibility/rules.ts';
import type { KeptPlan } from './kept-plan.actions.ts';
import { batchLimits, inRowBatches, preparedAhead } from './limits.rules.ts';
import { type RowSources, storeRowSources } from './row-sources.actions.ts';
import { storeRows } from './stored-rows.actions.ts';

export interface Writing {
  readonly held: ImportNow;
  readonly plan: ImportPlan;
  readonly author: FieldAuthor;
  /** With the keys of the own columns that were just created. */
  readonly columns: readonly MappedColumn[];
  /** What the preview stored, if that is still known. Its plan is this one, unless rows were ticked. */
  readonly kept: KeptPlan | null;
  tell(done: number, total: number): void;
}

interface SetAside {
  /** A link may go to an actor that a later row creates. */
  readonly links: CompactList<PlacedLink>;
  /** By source. */
  readonly figures: GroupedList<NewFigure>;
  readonly indicatorIds: Set<string>;
  /** By actor. */
  readonly contacts: GroupedList<GivenContact>;
  readonly cells: EditedCells;
}

interface Run extends Writing, Naming {
  readonly writer: Writer;
  readonly sources: RowSources;
  readonly later: SetAside;
}

/** The rows take about this share of the time, in percent, and what was set aside the rest. */
const rowsShare = 80;

/** Answers the id of the list's source, and how to find the id of an actor that the plan names. */
export async function writePlan(
  writer: Writer,
  writing: Writing,
): Promise<{ readonly sourceId: string; readonly idOf: ActorIds }> {
  const { db: tx } = writer;
  const { held, plan, author, columns, kept, tell } = writing;
  const newId = orderedIds(author.at);
  const sources = await storeRowSources(tx, held.source, plan.citesSources ? plan.rows : [], author.at);
  const file = new TemporaryFile('import');
  const run: Run = {
    ...writing,
    writer,
    sources,
    slugs: plan.counts.created > 0 ? await takenSlugs(tx) : new Set(),
    names: plan.laterNames,
    originOf: sources.originOf,
    newId,
    idOf: kept?.idOf ?? actorIds(newId),
    later: {
      links: new CompactList(file),
      figures: new GroupedList(file),
      indicatorIds: new Set(),
      contacts: new GroupedList(file),
      cells: new EditedCells(columns, file),
    },
  };
  try {
    let done = 0;
    const batches = lazy(() => inRowBatches(plan.rows, (row) => row.cells));
    for await (const placed of preparedAhead(batches.map((rows) => place(run, rows)))) {
      await writeRows(run, placed);
      done += placed.rows.length;
      tell((rowsShare * done) / plan.rows.length, 100);
    }
    await writeSetAside(run);
  } finally {
    await file.close();
  }
  return { sourceId: sources.listId, idOf: run.idOf };
}

function place(run: Run, planned: readonly PlannedRow[]): PlacedRows {
  const { plan, sources, later } = run;
  const placed = placeRows(planned, run);
  for (const link of placed.links) later.links.add(link);
  for (const [at, row] of placed.rows.entries()) {
    const source = sources.rankOf(row);
    const actor = plan.repeated.get(planned[at]?.actor ?? '')?.first ?? row.line;
    const figures = figuresOfRow(row);
    for (const { indicator } of figures) later.indicatorIds.add(indicator.id);
    later.figures.add(source, figures);
    later.contacts.add(actor, contactsOfRow(row));
    later.cells.add(row, { actor, source });
  }
  return placed;
}

function figuresOfRow({ actor, line, figures = [] }: PlannedRow): NewFigure[] {
  if (actor === null) return [];
  return figures.map((one) => ({ ...one, actorId: actor, note: one.note ?? null, replaces: null, line }));
}

async function writeRows(run: Run, placed: PlacedRows): Promise<void> {
  const { writer, held, author, columns, sources } = run;
  const tx: Tx = writer.db;
  const { mark, readOn } = held.source;
  const origin = { importId: held.id, mandateId: author.acting.id, at: author.at };
  await storeActors(tx, held.territoryId, placed.created);
  await listAgain(tx, placed.listedAgain);
  await storeVisibility(tx, visibilitiesAgain(placed), author.at);
  await storeValues(tx, placed.values, { sourceId: sources.listId, mark, readOn, ...origin });
  await storeSites(tx, placed.sites, origin);
  const corrected = await supersedeInRows(tx, placed.rows, origin);
  await showValues(tx, [...new Set([...placed.touched, ...corrected])]);
  const edits = [...ownEdits(columns, placed.rows), ...countingEdits(placed)];
  const created = new Set(placed.created.map(({ id }) => id));
  const byIsNew = Map.groupBy(edits, ({ actorId }) => created.has(actorId));
  await addOwnValues(tx, byIsNew.get(true) ?? [], author);
  await writeOwnValues(tx, byIsNew.get(false) ?? [], author);
  const given = placed.rows.flatMap((row) => refusalsOfActorRow(row.cells, columns));
  const refusals = (await standingRefusalsOfList(writer, given, columns)).map(({ email, ...one }) => ({
    ...one,
    ...hashedAddress(email),
  }));
  await storeMailRefusals(tx, refusals, { ...origin, organisationId: held.territoryId, source: 'import' });
}

/** One that comes back after its import was undone does not keep that import's answer. */
function countingEdits({ rows, listedAgain }: PlacedRows): FieldEdit[] {
  const values = new Map<string, Counting | null>(listedAgain.map((id) => [id, null]));
  for (const { actor, remarks } of rows) {
    const counting = countingOfRow(remarks);
    if (actor !== null && counting) values.set(actor, counting);
  }
  return [...values].map(([actorId, value]) => ({ actorId, key: countingKey, value }));
}

/** An actor that comes back is team-only if its row is: the file says so, or the team had hidden it. */
function visibilitiesAgain({ rows, listedAgain }: PlacedRows): FieldEdit[] {
  const hidden = new Set(rows.filter(isTeamOnly).map((row) => row.actor));
  return listedAgain.map((actorId) => ({
    actorId,
    key: visibilityKey,
    value: hidden.has(actorId) ? 'team' : 'public',
  }));
}

async function writeSetAside(run: Run): Promise<void> {
  const { writer, held, plan, author, columns, kept, idOf, later, sources } = run;
  const { db: tx } = writer;
  const hasContacts = columns.some(isContactColumn);
  const storesAgain = hasContacts || kept?.plan !== plan;
  const counts = [later.links, later.figures, later.contacts, later.cells, storesAgain ? plan.rows : []];
  const total = counts.reduce((sum, list) => sum + list.length, 0);
  let done = 0;
  const advance = (count: number): void => {
    done += count;
    run.tell(rowsShare + ((100 - rowsShare) * done) / total, 100);
  };
  const origin = { importId: held.id, mandateId: author.acting.id, at: author.at };
  const targets = await createLinkTargets(tx, held, later.links, sources.listId, author);
  const links = later.links.map((link) => ({ ...link, toId: targets.get(link.toId) ?? idOf(link.toId) }));
  for await (const some of withPauses(links.batches(batchLimits.rows))) {
    await storeLinks(tx, some, origin);
    advance(some.length);
  }
  await writeFigures(run, advance);
  if (storesAgain) {
    const rows = hasContacts ? plan.rows.map((row) => withoutContact(row, columns)) : plan.rows;
    const stored = kept?.plan.rows[Symbol.iterator]();
    await storeRows(tx, { importId: held.id, idOf, stored }, rows, advance);
  }
  if (hasContacts)
    await writeContacts(writer, held.id, later.contacts.wholeGroups(batchLimits.rows), advance);
  const cells = later.cells.write(writer, sources, advance);
  // The change takes the import's id, by which undoing the import finds it.
  await storeChangeInParts(tx, writer, cells, writer, { id: held.id, partSize: 2 * batchLimits.rows });
}

async function writeFigures(
  { writer, held, author, sources, later }: Run,
  advance: (count: number) => void,
): Promise<void> {
  if (later.figures.length === 0) return;
  const { db: tx } = writer;
  const by = { mandateId: author.acting.id, at: author.at };
  const indicators = new Map<string, Indicator>();
  for (const one of importedIndicators(await readIndicators(tx, writer.territory)))
    if (one.source === null && later.indicatorIds.has(one.id))
      indicators.set(
        one.id,
        await storeBuiltIn(tx, one, { ...by, sourceId: sources.listId, territoryId: held.territoryId }),
      );
  const profiles = await profilesOfReplacedFigures(tx, held.id);
  for (const { group, items } of later.figures.withinGroups(2 * batchLimits.rows)) {
    const { sourceId, mark, readOn } = sources.atRank(group);
    const figures = items.map((one) => ({
      ...one,
      actorId: profiles.get(`${one.actorId} ${one.indicator.id} ${one.period}`) ?? one.actorId,
      indicator: indicators.get(one.indicator.id) ?? one.indicator,
    }));
    await storeFigures(tx, figures, { sourceId, mark, readOn, importId: held.id, ...by });
    advance(items.length);
  }
}
