import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import type { DraftFault } from '../agenda/form.rules.ts';
import { setSlidesPublic, storeSlides } from '../agenda/papers.writes.ts';
import { changeDraft } from '../agenda/sitting.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { noteOf } from '../model/draft.rules.ts';
import { storeText } from '../publication/text.actions.ts';
import type { SentPapers } from './rules.ts';

/** Makes them the note and the text of the item with their subject, which is added if the agenda lacks it. Answers its id. */
export function takePapers(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly papers: SentPapers; readonly once: string },
): Promise<Result<string, DraftFault>> {
  const { subject, title, note, text, deck } = given.papers;
  const change = { ...given, event: 'papers.taken', data: (item: string) => ({ item }) };
  return changeDraft<string>(ctx, viewer, change, async (tx, draft, at) => {
    const db = tx.withTables<ConvocationTables>();
    const item = draft.items.find((one) => one.subject === subject);
    const id = item?.id ?? newId(at);
    if (!item)
      await db
        .insertInto('council.draft_item')
        .values({
          id,
          sitting_id: draft.id,
          rank: draft.items.length + 1,
          title_fr: title.fr,
          title_en: title.en,
          object: title.fr,
          subject,
          rapporteur: null,
          matter_code: null,
          carried_from: null,
        })
        .execute();
    const version = ((item && noteOf(item))?.version ?? 0) + 1;
    await db.insertInto('council.item_note').values({ item_id: id, version, text: note, at }).execute();
    await lockRegister(tx, draft.assembly.id);
    await storeText(tx, id, text, at);
    await storeSlides(tx, id, deck && { deck, subject, note, articles: text.articles });
    return ok(id);
  });
}

export function changeSlidesVisibility(
  ctx: Ctx,
  given: {
    readonly assemblyId: string;
    readonly itemId: string;
    readonly isPublic: boolean;
    readonly once: string;
  },
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.once,
    work: async (tx) => {
      await setSlidesPublic(tx, given.itemId, given.isPublic);
      return ok(null);
    },
    events: {
      event: given.isPublic ? 'slides.shown' : 'slides.hidden',
      subject: `council/assembly/${given.assemblyId}`,
      data: { item: given.itemId },
    },
  });
}
