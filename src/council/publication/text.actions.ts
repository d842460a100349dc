import { keyWithContent, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { shareText } from '../agenda/papers.writes.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { DeliberationText } from '../model/resolution-text.rules.ts';
import { isItemPublished, readText } from './extract.queries.ts';

type Refusal = Objection<'TEXT_PUBLISHED' | 'ALREADY_DONE' | FieldRefusal>;

/** Saves a new version of an item's text, until its deliberation is published. `shares` makes that version public. */
export async function saveText(
  ctx: Ctx,
  {
    assemblyId,
    itemId,
    shares,
  }: { readonly assemblyId: string; readonly itemId: string; readonly shares?: boolean },
  sent: Sent,
): Promise<Result<null, Refusal>> {
  const read = new FormReader(sent.form);
  const part = (field: string): string =>
    read.has(field) ? read.markdown(field, 50_000).replaceAll('\r\n', '\n') : '';
  const text = read.result({
    report: part('report'),
    visas: part('visas'),
    recitals: part('recitals'),
    articles: part('articles'),
  });
  if (!text.ok) return text;
  return runAction<null, Refusal>(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: keyWithContent(sent),
    work: async (tx) => {
      await lockRegister(tx, assemblyId);
      if (await isItemPublished(tx, itemId)) return refuse({ field: null, code: 'TEXT_PUBLISHED' });
      await storeText(tx, itemId, text.value, ctx.now());
      if (shares) await shareText(tx, itemId, 'later', ctx.now());
      return ok(null);
    },
    events: { event: 'item_text.saved', subject: `council/assembly/${assemblyId}` },
  });
}

export async function storeText(tx: Tx, itemId: string, text: DeliberationText, at: Date): Promise<void> {
  const version = ((await readText(tx, itemId))?.version ?? 0) + 1;
  await tx
    .withTables<RecordTables>()
    .insertInto('council.item_text')
    .values({ ...text, item_id: itemId, version, at })
    .execute();
}
