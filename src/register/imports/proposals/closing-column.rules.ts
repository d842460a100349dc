// Finds the column that says when each organisation closed.
import { plainWords } from '#kit/base/text.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { saysClosed } from '../kinds/questions.rules.ts';
import { dateOf, eventWords } from './founding-column.rules.ts';
import type { Changes, Sample } from './samples.rules.ts';

const closing =
  /^(?:fermeture|fermee?|cessation|cessee?|liquidation|liquidee?|dissolution|faillite|closure|ceased|dissolved|shutdown)$/;
/** These may also date the end of a membership or of a round. */
const ending =
  /^(?:fin|arret|radiation|radiee?|disparition|end(?:ed)?|clos(?:ed|ing)|statut|status|situation)$/;
const qualifier = /^(?:definitive|judiciaire)$/;

function datesClosing(sample: Sample, samples: readonly Sample[], rows: readonly SheetRow[]): boolean {
  const { field, index, words, cells } = sample;
  const events = eventWords(words).filter((word) => !qualifier.test(word));
  if (field !== null || !events.every((word) => closing.test(word) || ending.test(word))) return false;
  if (cells.length > 0 && cells.flatMap(dateOf).length <= cells.length * 0.6) return false;
  if (cells.length === 0 && !/\b(?:annee|year|date)\b/.test(words)) return false;
  if (events.some((word) => closing.test(word)) || /\bfin d activite\b/.test(words)) return true;
  const dated = rows.filter((row) => dateOf(row.cells[index] ?? '').length > 0);
  // If every row has it, a bare « Année » may as well be the year of founding.
  if (dated.length === 0 || (events.length === 0 && dated.length === rows.length)) return false;
  return samples.some((status) =>
    dated.every((row) => saysClosed(status.words, plainWords(row.cells[status.index] ?? ''))),
  );
}

/** By its heading, or under a vague heading by dates that only the closed rows have. */
export function closingColumn(samples: readonly Sample[], rows: readonly SheetRow[]): Changes {
  if (samples.some(({ field }) => field === 'active_until')) return [];
  const found = samples.find((one) => datesClosing(one, samples, rows));
  return found ? [[found.index, 'active_until']] : [];
}
