// The version of a form is a short hash of each field as it was shown. It tells which fields somebody else changed since,
// and which ones the person changed, without a version column in each table.
import { createHash } from 'node:crypto';

export const versionField = '_version';

type Texts = Readonly<Record<string, string>>;

export function versionOf(names: readonly string[], saved: Texts): string {
  return names.map((name) => fieldHash(name, saved)).join('.');
}

export interface Conflict {
  /** What was typed, with the other person's changes in the fields that this one left alone. */
  readonly merged: Texts;
  /** Fields in which the other person's change was taken. */
  readonly taken: readonly string[];
  /** Fields that both changed, to different values. */
  readonly disputed: readonly string[];
}

/** Null when saving what was typed undoes nobody's change. */
export function conflictOf(
  names: readonly string[],
  { version, saved, typed }: { readonly version: string; readonly saved: Texts; readonly typed: Texts },
): Conflict | null {
  const shown = new Set(version.split('.'));
  const undone = names.filter(
    (name) => !shown.has(fieldHash(name, saved)) && fieldHash(name, saved) !== fieldHash(name, typed),
  );
  if (undone.length === 0) return null;
  // A field that was not sent may be newer than the form.
  const taken = undone.filter((name) => !(name in typed) || shown.has(fieldHash(name, typed)));
  return {
    merged: { ...typed, ...Object.fromEntries(taken.map((name) => [name, saved[name] ?? ''])) },
    taken,
    disputed: undone.filter((name) => !taken.includes(name)),
  };
}

function fieldHash(name: string, texts: Texts): string {
  const text = (texts[name] ?? '').replaceAll('\r\n', '\n').trim();
  return createHash('sha256').update(`${name}=${text}`).digest('base64url').slice(0, 8);
}
