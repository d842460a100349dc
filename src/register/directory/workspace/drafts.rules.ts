// Which drafts still need finishing. The others stay in the list of imports, without a task.
import { plainText } from '#kit/base/text.ts';

export interface ImportSummary {
  readonly fileName: string;
  readonly fileSha256: string;
  readonly holdsFacts: boolean;
  readonly startedAt: Date;
}

export interface DraftSummary extends ImportSummary {
  /** False until its columns are chosen. */
  readonly isPreviewed: boolean;
  /** The first rows of its file. */
  readonly rows: readonly (readonly string[])[];
}

export interface FinishedImport extends ImportSummary {
  readonly appliedAt: Date;
  readonly isUndone: boolean;
}

/** « Liste (2).xlsx », « liste v3.csv » and « liste corrigée.csv » are versions of one file. */
function stemOf(fileName: string): string {
  const name = fileName.replace(/\.\w+$/, '').replace(/\(\d+\)/g, '');
  return plainText(name)
    .replace(/\b(v\d+|copie|copy|corrigee?|corrected|finale?|bis)\b/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** `names`: the organisations that imports of the draft's kind have written since it was begun. */
export function isSuperseded(
  draft: DraftSummary,
  finished: readonly FinishedImport[],
  names: readonly string[],
): boolean {
  const replaces = (one: FinishedImport): boolean => {
    const isLater = one.appliedAt >= draft.startedAt;
    // A workbook may be sent twice: once for its organisations, once for its funding rounds.
    if (draft.isPreviewed && draft.holdsFacts !== one.holdsFacts) return false;
    if (one.fileSha256 === draft.fileSha256) return isLater || !one.isUndone;
    return isLater && stemOf(one.fileName) === stemOf(draft.fileName);
  };
  if (finished.some(replaces)) return true;
  const written = new Set(names.map(plainText));
  const known = draft.rows.filter((cells) => cells.some((cell) => written.has(plainText(cell))));
  // One of the rows holds the headings.
  return known.length > 0 && 2 * known.length >= draft.rows.length - 1;
}
