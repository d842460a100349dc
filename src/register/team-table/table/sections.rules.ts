// The rows that the grid has read so far, by group. Each group fills from its top, so a folded one is never read.
import type { GridBlock, GridGroup, GridRow } from './grid.rules.ts';

export interface Section<Row> {
  /** Null for the rows of a table without groups, and for new rows below the groups. */
  group: GridGroup | null;
  rows: Row[];
  isFolded: boolean;
  /** Places in the server's order: the next row to read, and the first of the next section. */
  next: number;
  end: number;
}

export function randomKey(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

export class RowSections<Row extends { readonly saved: GridRow | null }> {
  readonly all: Section<Row>[] = [];
  /** The place after the furthest row read. */
  lastLoaded = 0;
  readonly #makeRow: (saved: GridRow) => Row;

  constructor(first: GridBlock, folded: readonly string[], makeRow: (saved: GridRow) => Row) {
    this.#makeRow = makeRow;
    let next = 0;
    for (const group of first.groups) {
      this.all.push({ group, rows: [], isFolded: folded.includes(group.key), next, end: next + group.count });
      next += group.count;
    }
    this.all.push({ group: null, rows: [], isFolded: false, next, end: first.total });
    this.append(first, 0);
  }

  get #unfinished(): Section<Row> | undefined {
    return this.all.find(({ isFolded, next, end }) => !isFolded && next < end);
  }

  /** Where the next block starts; null once every open group is whole. */
  get nextOffset(): number | null {
    return this.#unfinished?.next ?? null;
  }

  /** Down to the first one whose end is not read yet. */
  get shown(): Section<Row>[] {
    const last = this.#unfinished;
    return last ? this.all.slice(0, this.all.indexOf(last) + 1) : this.all;
  }

  /** The rows of the open groups, read or not, and one for each group's heading. */
  get rowCount(): number {
    const sizeOf = ({ group, isFolded, rows, next, end }: Section<Row>): number =>
      (group ? 1 : 0) + (isFolded ? 0 : rows.length + Math.max(0, end - next));
    return this.all.reduce((sum, section) => sum + sizeOf(section), 0);
  }

  append({ rows, total }: GridBlock, offset: number): void {
    const known = new Set(this.all.flatMap((section) => section.rows.map((row) => row.saved?.id)));
    const byGroup = Map.groupBy(rows, (row) => row.group);
    const reached = offset + rows.length;
    for (const section of this.all) {
      if (this.all.length === 1) section.end = total;
      if (section.next < offset) continue;
      const fresh = byGroup.get(section.group?.key)?.filter((row) => !known.has(row.id)) ?? [];
      section.rows.push(...fresh.map(this.#makeRow));
      // The list may have become shorter since its groups were counted.
      section.next =
        reached >= total || rows.length === 0
          ? section.end
          : Math.max(section.next, Math.min(section.end, reached));
    }
    this.lastLoaded = Math.max(this.lastLoaded, reached);
  }

  updateGroups(groups: readonly GridGroup[]): void {
    const latest = new Map(groups.map((group) => [group.key, group]));
    for (const section of this.all) section.group &&= latest.get(section.group.key) ?? section.group;
  }

  /** Before this row, or else at the very end. */
  insert(rows: readonly Row[], before: Row | undefined): void {
    const section = this.all.find((one) => before && one.rows.includes(before)) ?? this.all.at(-1);
    if (section)
      section.rows = section.rows.toSpliced(
        before ? section.rows.indexOf(before) : section.rows.length,
        0,
        ...rows,
      );
  }

  keep(test: (row: Row) => boolean): void {
    for (const section of this.all) section.rows = section.rows.filter(test);
  }
}
