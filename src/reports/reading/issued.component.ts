import type { Lang } from '#kit/base/i18n.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import type { Visit } from '#kit/http/visit.ts';
import { replacementBytes } from '#people/documents/actions.ts';
import type { Edition, Format } from '../core/rules.ts';
import { renderReport } from './document.component.ts';

/** The file of an edition that the store does not have. It is a replacement, except for the example's editions, which have no original. */
export async function unstoredEdition(
  visit: Visit,
  edition: Edition,
  format: Format,
  lang: Lang,
): Promise<Uint8Array> {
  const { ctx } = visit;
  const render = (note?: string): Promise<Uint8Array> => renderReport(visit, edition, format, lang, note);
  const issuedAt = edition.publishedAt;
  if (edition[format][lang] === null && !(await issuedBefore09(ctx, issuedAt))) return render();
  return replacementBytes(ctx, {
    kind: 'reports.edition',
    record: edition.id,
    lang,
    format,
    issuedAt,
    render,
  });
}
