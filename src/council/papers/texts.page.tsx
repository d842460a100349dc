// An item's note and draft resolution, for those who vote on it.
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { letterheadOf } from '#people/public.ts';
import { NoteText, PieceLine } from '../agenda/item.component.tsx';
import { ApplicationLink, DraftResolution, draftBlocks, PaperLinks } from '../agenda/papers.component.tsx';
import { itemPapersWords } from '../agenda/papers.messages.ts';
import { findSlides, sharedPapersOf } from '../agenda/papers.queries.ts';
import { itemPapersPath } from '../agenda/papers.rules.ts';
import { letterWords } from '../convocations/letter.messages.ts';
import { type ConvenedItem, findConvocation } from '../convocations/queries.ts';
import { councilWords } from '../model/messages.ts';
import { seatOf } from '../model/sitting.rules.ts';
import { itemHeading, itemName } from '../sittings/item.component.tsx';
import { addressOf, sittingCrumbs } from '../sittings/request.page.ts';
import { papersDate, type ReadItem, readableItem } from './request.page.ts';
import { slidesControl } from './slides.page.tsx';

/** A rehearsal has no notice, and so no note. A demo, where anybody may enter as the clerk, shows that of its public slides. */
async function papersOf(
  { ctx, site }: Visit,
  { sitting, item }: ReadItem,
): Promise<Omit<ConvenedItem, 'itemId' | 'carriedFrom'>> {
  const sent = (await findConvocation(ctx, sitting.id))?.items.get(item.id);
  if (sent) return sent;
  const shared = await sharedPapersOf(ctx.db, item.id);
  const slides = site.demo && shared.hasSlides ? await findSlides(ctx.db, item.id) : undefined;
  return { ...shared, note: slides?.note ?? null, pieces: [] };
}

/** GET /conseil/seances/:slug/points/:rank/textes */
export const showItemTexts: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(itemPapersWords, lang);
  const { sitting, item } = await readableItem(visit);
  const { note, texts, pieces, hasSlides } = await papersOf(visit, { sitting, item });
  const draft = texts.at(-1);
  const convened = texts.find((text) => text.withNotice && text !== draft);
  const hasSeat = seatOf(sitting, visit.viewer.personId) !== null;
  return page(visit, {
    title: itemHeading(item, lang),
    heading: { kicker: sitting.assembly.name, lead: item.object !== item.title.fr && item.object },
    crumbs: sittingCrumbs(visit, sitting),
    actions: [
      hasSeat && { path: addressOf(sitting, '/ma-place'), label: councilWords.ownSeat[lang], main: true },
    ],
    body: (
      <>
        <ApplicationLink visit={visit} item={item} />
        {(note !== null || draft) && (
          <PaperLinks visit={visit} slug={sitting.slug} rank={item.rank} hasSlides={hasSlides} />
        )}
        <section class="stack" aria-labelledby="draft">
          <h2 id="draft">{w.draft}</h2>
          {draft ? <DraftResolution lang={lang} text={draft} topHeading={3} /> : <p>{w.noDraft}</p>}
          {convened && (
            <details>
              <summary>{w.asConvened}</summary>
              <DraftResolution lang={lang} text={convened} topHeading={3} />
            </details>
          )}
        </section>
        {note !== null && (
          <section class="stack" aria-labelledby="note">
            <h2 id="note">{w.note}</h2>
            <div lang="fr">
              <NoteText text={note} topHeading={3} />
            </div>
          </section>
        )}
        {pieces.length > 0 && (
          <ul class="pieces">
            {pieces.map((piece) => (
              <PieceLine
                key={piece.id}
                visit={visit}
                piece={piece}
                path={itemPapersPath(sitting.slug, item.rank, `pieces/${piece.id}`)}
              />
            ))}
          </ul>
        )}
        {await slidesControl(visit, { sitting, item, hasSlides })}
      </>
    ),
  });
};

/** GET …/points/:rank/textes.pdf, under the meeting or under a personal link. */
export function downloadItemTexts(load: (visit: Visit) => Promise<ReadItem>): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const { sitting, item } = await load(visit);
    const { note, texts } = await papersOf(visit, { sitting, item });
    const { plannedAt, assembly } = sitting;
    const noteBlocks: PdfBlock[] =
      note === null
        ? [{ kind: 'paragraph', text: item.object }]
        : [
            { kind: 'heading', level: 1, text: itemPapersWords.note[lang] },
            { kind: 'markdown', text: note, lang: 'fr' },
          ];
    const document: PdfDocument = {
      standard: 'ua-1',
      lang,
      title: itemName(item, lang),
      subtitle: item.title[lang],
      meta: plannedAt ? [{ label: letterWords.when[lang], value: formatInstant(plannedAt, lang) }] : [],
      blocks: [...noteBlocks, ...draftBlocks(texts.at(-1), lang, 1)],
      footer: sitting.title[lang],
      at: texts.at(-1)?.at ?? papersDate(sitting, ctx.now()),
    };
    const file = await renderPdf(document, await letterheadOf(ctx, assembly.organisationId));
    const response = download(file, `${sitting.slug}-point-${item.rank}.pdf`, mediaTypes.pdf);
    response.headers.set('cache-control', 'private, no-store');
    return response;
  };
}
