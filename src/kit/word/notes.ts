// Finds a footnote or an endnote, and numbers it as Word does.
import { formatNumber } from './number-formats.ts';
import type { Part } from './package.ts';
import { type Reading, relatedParts } from './reading.ts';
import { child, integer, valueAt, type Xml } from './xml.ts';

export interface FoundNote {
  readonly number: string;
  /** Undefined when the file lacks the note. */
  readonly source: { readonly element: Xml; readonly part: Part } | undefined;
}

export type NoteFinder = (reference: Xml, mark: string | undefined) => FoundNote;

export function noteFinder(reading: Reading): NoteFinder {
  const finders = { foot: finderOf('footnote', reading), end: finderOf('endnote', reading) };
  const taken = new Map<string, number>();
  return (reference, mark) => {
    const { number, source } = finders[reference.name === 'w:footnoteReference' ? 'foot' : 'end'](
      reference,
      mark,
    );
    const count = (taken.get(number) ?? 0) + 1;
    taken.set(number, count);
    reading.notices.add('footnotes');
    return { number: count > 1 ? `${number}-${count}` : number, source };
  };
}

function finderOf(kind: 'footnote' | 'endnote', { file, notices }: Reading): NoteFinder {
  const [part] = relatedParts(file, `${kind}s`);
  const notes = new Map(part?.root.children.map((note) => [note.attributes['id'], note]));
  const settings = [child(file.main.root, 'w:body', 'w:sectPr'), relatedParts(file, 'settings')[0]?.root];
  const setting = (name: string): string | undefined =>
    settings.map((one) => valueAt(one, `w:${kind}Pr`, name)).find(Boolean);
  const format = setting('w:numFmt') ?? (kind === 'footnote' ? 'decimal' : 'lowerRoman');
  const restarts = (setting('w:numRestart') ?? 'continuous') !== 'continuous';
  let count = (integer(setting('w:numStart')) ?? 1) - 1;
  return (reference, mark) => {
    const element = notes.get(reference.attributes['id']);
    if (mark === undefined) count += 1;
    const number = mark?.trim().slice(0, 20) ?? formatNumber(count, format);
    if (!number || restarts) notices.add('numbers');
    return { number: number || String(count), source: part && element && { element, part } };
  };
}
