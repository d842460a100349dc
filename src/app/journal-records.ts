import { publicSittingTitles } from '#council/sittings/titles.queries.ts';
import { fundingRecords } from '#funding/audit/records.queries.ts';
import type { NamedRecord } from '#journal/entries.component.tsx';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { eyesOf } from '#label/candidature/candidatures/access.page.ts';
import { listCandidatures } from '#label/candidature/candidatures/queries.ts';

/**
 * For the journal's page: those of these records that the reader may open. For auditors only: a name beside each step
 * would show anybody else how an application is being examined.
 */
export async function readableRecords(visit: Visit, ids: readonly string[]): Promise<NamedRecord[]> {
  const { ctx, viewer, lang } = visit;
  if (ids.length === 0 || !viewer.mandates.some((one) => one.role === 'auditor')) return [];
  const candidatures = (await listCandidatures(ctx, eyesOf(viewer))).filter((one) => ids.includes(one.id));
  const sittings = await publicSittingTitles(ctx, ids);
  return [
    ...candidatures.map(({ id, slug, title }) => ({ id, name: title[lang], path: `/candidatures/${slug}` })),
    ...sittings.map(({ id, path, title }) => ({ id, name: title[lang], path })),
    ...(await fundingRecords(actionContextOf(visit), ids, lang)),
  ];
}
