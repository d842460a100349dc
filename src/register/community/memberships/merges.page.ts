import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { profilesNow } from '#register/actors/actors/lookup.queries.ts';
import { priceNote } from './merges.component.ts';
import { mergedDuesWords } from './merges.messages.ts';
import { readMemberships } from './queries.ts';
import { duplicatesIfMerged, type Membership } from './rules.ts';

function paymentWarnings(ofBoth: readonly Membership[], lang: Lang): string[] {
  const paid = ofBoth.filter((row) => row.receivedCents !== 0n);
  return [...Map.groupBy(paid, (row) => row.year)].flatMap(([year, rows]) => {
    const payers = rows.map((row) => `${row.organisation} (${formatAmount(row.receivedCents, lang)})`);
    const areBoth = new Set(rows.map((row) => row.slug)).size > 1;
    return areBoth ? mergedDuesWords.bothPaid[lang](year, payers.join(', ')) : [];
  });
}

/** The unpaid memberships that merging each of these pairs of slugs would set aside, and the payments that it would add up. */
export async function duesWarnings(
  { ctx, lang }: Visit,
  pairs: readonly (readonly string[])[],
): Promise<string[]> {
  if (!hasArea(ctx, 'members')) return [];
  const ids = [...(await profilesNow(ctx, pairs.flat())).values()].map((one) => one.id);
  const bySlug = Map.groupBy(await readMemberships(ctx, ids), (row) => row.slug);
  return pairs.flatMap((slugs) => {
    const ofBoth = slugs.flatMap((slug) => bySlug.get(slug) ?? []);
    const dropped = duplicatesIfMerged(ofBoth).map((row) =>
      mergedDuesWords.wouldDrop[lang](row.year, row.organisation ?? '', priceNote(row, lang)),
    );
    return [...dropped, ...paymentWarnings(ofBoth, lang)];
  });
}
