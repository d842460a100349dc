import type { Lang } from '#kit/base/i18n.ts';
import { issuedBefore09, ranReleaseAt } from '#kit/context/releases.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { letterheadOf } from '#people/public.ts';
import type { Edition, Format } from '../core/rules.ts';
import { renderReport } from './document.component.ts';
import { legacyDocument } from './legacy-document.component.ts';

/** A file that was not stored at publication, as the release that published the edition drew it. */
export async function redrawEdition(
  visit: Visit,
  edition: Edition,
  format: Format,
  lang: Lang,
): Promise<Uint8Array> {
  const { ctx } = visit;
  const { content, publishedAt } = edition;
  // The choice of headline figures came with the brochure layout.
  if (format === 'pdf' || content.headlines)
    return renderReport(visit, edition, format, lang, await issuedBefore09(ctx, publishedAt));
  const release = (await ranReleaseAt(ctx, '27228120', publishedAt)) ? '27228120' : 'b8768ae6';
  const head = await letterheadOf(ctx, found(ctx.territory).id, publishedAt);
  return renderDocx(legacyDocument(edition, release, lang), head);
}
