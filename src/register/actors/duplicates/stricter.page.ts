import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { profilesNow } from '../actors/lookup.queries.ts';
import { publishingWords } from '../publishing/messages.ts';
import { readMergeHidings } from './stricter.queries.ts';

/** Says how much merging these pairs of slugs would take off public pages. */
export async function hidingWarnings(
  { ctx, lang }: Visit,
  slugs: readonly (readonly string[])[],
): Promise<string[]> {
  const profiles = await profilesNow(ctx, slugs.flat());
  const pairs = slugs.flatMap((pair) => {
    const [a, b] = pair.map((slug) => profiles.get(slug)?.id);
    return a && b ? [[a, b] as const] : [];
  });
  const { figures, needs } = await readMergeHidings(ctx.db, pairs, civilDay(ctx.now()));
  const count =
    figures.filter((one) => one.figure.stands).length + needs.filter((one) => one.isPublic).length;
  return count > 0 ? [publishingWords.mergeHides[lang](count)] : [];
}
