// What the team is told of the unpaid memberships that a merge sets aside.
import type { Lang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mergedDuesWords } from './merges.messages.ts';
import { priceText } from './offer.rules.ts';
import { readMemberships } from './queries.ts';
import { duplicatesAmong, type Membership } from './rules.ts';

export function priceNote(membership: Membership, lang: Lang): string {
  const price = priceText(membership, lang);
  return price && ` (${price})`;
}

/** For the history of the organisation that was kept. */
export async function droppedDues({ ctx, lang }: Visit, actorId: string): Promise<string[]> {
  if (!hasArea(ctx, 'members')) return [];
  return duplicatesAmong(await readMemberships(ctx, [actorId])).map((row) =>
    mergedDuesWords.dropped[lang](row.year, priceNote(row, lang)),
  );
}
