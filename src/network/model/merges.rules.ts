import { type Archived, archivedKey } from './details.rules.ts';

/** Of profiles that were listed together and are one today: by the slug of each duplicate, that of the one which counts. */
export function duplicatesAmong(slugs: readonly string[], archived: Archived): Map<string, string> {
  const survivors = new Map(
    archived.flatMap(({ key, mergedInto }) => (mergedInto ? [[key, mergedInto] as const] : [])),
  );
  const duplicates = new Map<string, string>();
  if (survivors.size === 0) return duplicates;
  const counted = new Map(slugs.map((slug) => [archivedKey(slug), slug]));
  for (const [key, survivor] of survivors) {
    const [slug, into] = [counted.get(key), counted.get(survivor)];
    if (slug === undefined || slug === into) continue;
    // A survivor that was listed later is not among them: its first duplicate stands for it.
    if (into === undefined) counted.set(survivor, slug);
    else duplicates.set(slug, into);
  }
  return duplicates;
}
