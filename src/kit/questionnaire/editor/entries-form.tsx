// The choices of a question, or the lines of a budget. Each has its own field, so that it keeps its key when it is reworded.
import { inLang, type Lang } from '../../base/i18n.ts';
import type { Question } from '../../forms/questions.tsx';
import type { Texts } from '../answers.ts';
import { type Entry, limits } from '../definition.ts';
import type { Keys } from './edits.ts';
import { editorWords } from './messages.ts';
import { pastedLabel, pastedLines } from './paste.ts';
import { type EditorReader, saidValues } from './reader.ts';

type ListName = 'choices' | 'costs' | 'resources';

export function entryQuestions(name: ListName, held: readonly Entry[], lang: Lang): Question[] {
  const w = inLang(editorWords, lang);
  const rows = held.map(({ key }, index): Question[] => {
    const entry = w.entry(name, index + 1);
    return [
      { kind: 'text', name: `${name}.${key}.Fr`, label: entry },
      { kind: 'text', name: `${name}.${key}.En`, label: w.inEnglish(entry) },
      { kind: 'number', name: `${name}.${key}.rank`, label: w.rankOf(entry) },
    ];
  });
  const list: Question = {
    kind: 'custom',
    name: `${name}.held`,
    label: '',
    questions: rows.flat(),
    draw: ({ ask }) => (
      <div class="stack" data-gap="small">
        <p class="field-hint">{w.entriesHint}</p>
        {rows.map((row) => (
          <div key={row[0]?.name} class="editor-entry">
            {row.map(ask)}
          </div>
        ))}
      </div>
    ),
  };
  const label = w.newEntries(name, held.length > 0);
  const optional = held.length > 0 || name !== 'choices';
  return [
    ...(held.length > 0 ? [list] : []),
    { kind: 'long', name, label, hint: w.onePerLine, lines: 4, optional },
  ];
}

export function entryValues(name: ListName, held: readonly Entry[] = []): Texts {
  return Object.assign(
    {},
    ...held.map(({ key, label }, index) => ({
      ...saidValues(`${name}.${key}.`, label),
      [`${name}.${key}.rank`]: String(index + 1),
    })),
  );
}

/** A cleared entry is removed. One that the form did not send stays as it is. */
export function readEntries(read: EditorReader, name: ListName, held: readonly Entry[], keys: Keys): Entry[] {
  const kept = held.flatMap((entry, index) => {
    const prefix = `${name}.${entry.key}.`;
    if (!(`${prefix}Fr` in read.form.values)) return [{ entry, rank: index + 1 }];
    if (!read.has(`${prefix}Fr`)) return [];
    const asked = read.has(`${prefix}rank`) ? read.count(`${prefix}rank`, 0, 1000) : index + 1;
    // An entry that was given another's rank passes it.
    const rank = asked + Math.sign(asked - index - 1) / 2;
    return [{ entry: { key: entry.key, label: read.said(prefix, limits.label) }, rank }];
  });
  const lines = pastedLines(read.form.text(name));
  if (lines.some((line) => line.length > limits.label))
    read.object(name, 'LINE_TOO_LONG', { text: String(limits.label) });
  if (kept.length + lines.length > limits.entries)
    read.object(name, 'TOO_MANY_ENTRIES', { text: String(limits.entries) });
  if (!read.sound(name)) return [];
  const entries = [
    ...kept.sort((a, b) => a.rank - b.rank).map((one) => one.entry),
    ...lines.map((line) => ({ key: keys.next(name === 'choices' ? 'c' : 'l'), label: pastedLabel(line) })),
  ];
  const twice = [...Map.groupBy(entries, (one) => one.label.fr)].find(([, same]) => same.length > 1);
  if (twice) read.object(name, 'ENTRY_TWICE', { text: twice[0] });
  return entries;
}
