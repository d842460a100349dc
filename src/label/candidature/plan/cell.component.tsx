// One cell of the plan's tables, and the row that says what is wrong with the cells above it.
import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { FormState } from '#kit/http/form.ts';
import { funderKinds } from '../../model/plan.rules.ts';
import { cellName, cellOf, seenField } from './cell-names.rules.ts';
import { cellHash, seenCells } from './cells.rules.ts';
import { columnWords, funderKindNames } from './page.messages.ts';

export interface GridRow {
  /** A record's id, or one of the rows of `cell-names.rules.ts`. */
  readonly id: string;
  /** Names its cells for a screen reader. */
  readonly title: string;
  /** What is stored, for each of its columns. */
  readonly texts: Readonly<Record<string, string>>;
}

export interface Grid {
  readonly lang: Lang;
  /** What a refused post typed and got wrong. Null when the plan can only be read. */
  readonly posted: (FormState & { readonly seen: ReadonlyMap<string, string> }) | null;
}

export function gridOf(lang: Lang, state: FormState | null): Grid {
  return { lang, posted: state && { ...state, seen: seenCells(state.values[seenField] ?? '') } };
}

/** « Ouvrir le totem, 2027 ». */
export function cellLabel(rowTitle: string, column: string, lang: Lang): string {
  const words: Readonly<Record<string, Said>> = columnWords;
  return [rowTitle, Object.hasOwn(words, column) ? words[column]?.[lang] : column].filter(Boolean).join(', ');
}

/**
 * A cell that its author edited comes back as typed. It keeps the hash of what they saw until a fault has been shown on it,
 * so that a colleague's change is never replaced without a word.
 */
function shownCell({ posted }: Grid, name: string, stored: string): { text: string; seen: string } {
  const typed = posted?.values[name];
  const seen = posted?.seen.get(name);
  if (typed === undefined || seen === undefined || cellHash(typed) === seen)
    return { text: stored, seen: cellHash(stored) };
  return { text: typed, seen: posted?.faults.some(({ field }) => field === name) ? cellHash(stored) : seen };
}

export function SeenCells({ grid, rows }: { readonly grid: Grid; readonly rows: readonly GridRow[] }): VNode {
  const entries = rows.flatMap(({ id, texts }) =>
    Object.entries(texts).map(([column, stored]) => {
      const name = cellName(id, column);
      return `${name}:${shownCell(grid, name, stored).seen}`;
    }),
  );
  return <input type="hidden" name={seenField} value={entries.join(' ')} />;
}

interface CellProps {
  readonly grid: Grid;
  readonly row: GridRow;
  readonly column: string;
  readonly placeholder?: string | undefined;
}

export function Cell({ grid, row, column, placeholder }: CellProps): VNode {
  const { lang, posted } = grid;
  const name = cellName(row.id, column);
  const stored = row.texts[column] ?? '';
  const kind = column === 'funderKind' && funderKinds.find((one) => one === stored);
  if (!posted) return <span>{kind ? funderKindNames[kind][lang] : stored}</span>;
  const { text, seen } = shownCell(grid, name, stored);
  const isFaulty = posted.faults.some(({ field }) => field === name);
  const control = {
    id: `f-${name}`,
    name,
    'aria-label': cellLabel(row.title, column, lang),
    'aria-invalid': isFaulty || undefined,
    'aria-describedby': isFaulty ? `fault-${name}` : undefined,
    'data-seen': seen,
    'data-stored': stored,
  };
  if (column === 'ambition') return <textarea {...control} rows={2} placeholder={placeholder} value={text} />;
  if (column !== 'funderKind')
    return <input {...control} type="text" value={text} placeholder={placeholder} autocomplete="off" />;
  return (
    <select {...control}>
      <option value="">–</option>
      {funderKinds.map((one) => (
        <option key={one} value={one} selected={one === text}>
          {funderKindNames[one][lang]}
        </option>
      ))}
    </select>
  );
}

/** The script writes its faults in the same element. */
export function RowFaults({ grid, row }: { readonly grid: Grid; readonly row: GridRow }): VNode {
  const faults = grid.posted?.faults.filter(({ field }) => field && cellOf(field).row === row.id) ?? [];
  return (
    <div id={`faults-${row.id}`} class="plan-faults">
      {faults.map(({ field, code }) => (
        <p key={field} class="field-error" id={`fault-${field}`}>
          {code}
        </p>
      ))}
    </div>
  );
}
