// Applies a draft whose preview nobody has opened.
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { applyImport } from '../apply.actions.ts';
import { countRemarks } from '../changes/summary.queries.ts';
import { previewOf } from '../detail-forms.page.ts';
import { hasDues } from '../dues/actions.ts';
import { applyFactsImport } from '../facts.actions.ts';
import { plannedImport } from '../facts.queries.ts';
import type { ImportNow } from '../queries.ts';

/** Whether the preview has errors, or a question about what would be written. Rows that are set aside or have no name are listed on the result. */
export async function previewAsks(visit: Visit, one: ImportNow): Promise<boolean> {
  if (one.holdsFacts) {
    const draft = await plannedImport(visit.ctx, one.id, civilDay(visit.ctx.now()));
    const { besideTotals = [], dropped = [] } = draft?.plan ?? {};
    return [besideTotals, dropped, draft?.leftOut.errors].some((some) => some?.length);
  }
  const { doubtful, asked } = await previewOf(visit, one);
  const nameless = (await countRemarks(visit.ctx, one.id)).find(({ code }) => code === 'NAME_MISSING');
  return (
    hasDues(one) ||
    (one.judged?.counts.refused ?? 0) - (nameless?.rows ?? 0) + doubtful.total + asked.length > 0
  );
}

/** The preview's questions stay unanswered. If it is refused, the import is still a draft. */
export async function applyAsPreviewed({ ctx, viewer }: Visit, one: ImportNow): Promise<boolean> {
  const { id } = one;
  const difference = one.judged?.difference ?? '';
  const done = one.holdsFacts
    ? await applyFactsImport(ctx, viewer, id, difference, [], '')
    : await applyImport(ctx, viewer, { id, difference, accepted: new Set(), once: `import ${id}` });
  return done.ok;
}
