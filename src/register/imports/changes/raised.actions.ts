import { GroupedList } from '#kit/files/grouped-list.ts';
import type { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { writeChanges } from '#register/actors/fields/values.actions.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { writeAmounts } from '#register/team-table/table/amounts/actions.ts';
import { type Writer, writeCells } from '#register/team-table/table/change.actions.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { RowSources } from '../batches/row-sources.actions.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { editedCells } from './edits.queries.ts';
import { raisedColumns } from './raised.rules.ts';

/** The cells that an import edits. A list's funds raised cite their row's source, as its other figures do. */
export class EditedCells {
  /** By the cells' key, grouped by source. */
  readonly #raised = new Map<string, { readonly year: number; readonly cells: GroupedList<ChangedCell> }>();
  /** Grouped by actor. */
  readonly #others: GroupedList<ChangedCell>;

  constructor(columns: readonly MappedColumn[], file: TemporaryFile) {
    for (const { figure } of raisedColumns(columns))
      this.#raised.set(`raised_${figure.year}`, { year: Number(figure.year), cells: new GroupedList(file) });
    this.#others = new GroupedList(file);
  }

  get length(): number {
    return [...this.#raised.values()].reduce((sum, { cells }) => sum + cells.length, this.#others.length);
  }

  /** `ranks` stand for the row's actor and its source, and give the order of writing. */
  add(row: PlannedRow, ranks: { readonly actor: number; readonly source: number }): void {
    const cells = editedCells([row]).map(({ remark: _, ...cell }) => cell);
    for (const cell of cells) this.#raised.get(cell.key)?.cells.add(ranks.source, [cell]);
    this.#others.add(
      ranks.actor,
      cells.filter(({ key }) => !this.#raised.has(key)),
    );
  }

  /** Gives each batch once it is written, as the history keeps it. */
  async *write(
    writer: Writer,
    sources: RowSources,
    advance: (count: number) => void,
  ): AsyncGenerator<ChangedCell[], void, undefined> {
    for (const cells of this.#others.wholeGroups(batchLimits.rows)) {
      yield await writeCells(writer, cells, writeChanges);
      advance(cells.length);
    }
    for (const { year, cells } of this.#raised.values())
      for (const { group, items } of cells.withinGroups(batchLimits.rows)) {
        const { sourceId, mark, readOn } = sources.atRank(group);
        const origin = { sourceId, mark, readOn, mandateId: writer.acting.id, at: writer.at };
        yield await writeAmounts(writer, { type: 'raised', year }, items, origin);
        advance(items.length);
      }
  }
}
