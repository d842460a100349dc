import { type Piece, pieceStream } from '#evidence/public.ts';
import { withCheckpoint } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { replacementBytes } from '#people/documents/actions.ts';
import { letterheadOf, renderSource } from '#people/public.ts';
import { insideReader } from '../assemblies/closed-doors.rules.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { extractPath } from '../deliberations/scdl/mapping.rules.ts';
import { CorrectionsNotice } from '../minutes/corrections.component.tsx';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { extractCheckpoint } from './checkpoint.queries.ts';
import { reportedExtract } from './extract.component.ts';
import { type HeldRecord, readExtractDetails, readIssuedContent } from './extract.queries.ts';
import { extractWords } from './messages.ts';
import { extractFilename } from './publicity.rules.ts';
import { findPublicity, readPublishedExtract } from './queries.ts';
import { registerExtract } from './register.component.ts';
import { preparingWords, registerWords } from './register.messages.ts';
import { FilePrint } from './stamp.component.tsx';

/**
 * The extract with today's stamp. Once published, the rest is what its last file says. Until then, its names and its text are
 * for the clerk and the president.
 */
async function extractToday(
  { ctx, viewer, lang }: Visit,
  act: Deliberation,
  held?: HeldRecord,
): Promise<PdfDocument> {
  if (act.standing === 'historical') return reportedExtract(lang, act);
  const publicity = await findPublicity(ctx, act.id);
  const { organisationId, openTo } = act.assembly;
  const issued = openTo === 'everybody' ? await readIssuedContent(ctx.db, act) : null;
  if (issued) return registerExtract(lang, act, publicity, null, issued[lang]);
  const prepares = mayWithAny(viewer, convocationPermissions, 'sitting.prepare', organisationId);
  const isShown = openTo === 'everybody' && (prepares || publicity.publishedAt !== null);
  return registerExtract(lang, act, publicity, isShown ? await readExtractDetails(ctx, act, held) : null);
}

async function drawToday(visit: Visit, act: Deliberation, held?: HeldRecord): Promise<Uint8Array> {
  const { ctx } = visit;
  const document = withCheckpoint(
    await extractToday(visit, act, held),
    await extractCheckpoint(ctx, act.id),
    visit.site.publicUrl,
  );
  return renderPdf(document, await letterheadOf(ctx, act.assembly.organisationId));
}

/** The published file, or else today's. Null when the store lost the file. */
export async function extractBytes(
  visit: Visit,
  act: Deliberation,
  held: HeldRecord,
): Promise<Uint8Array | null> {
  const published = await readPublishedExtract(visit.ctx, act.id, visit.lang);
  if (published === null) return drawToday(visit, act, held);
  const file = await pieceStream(visit.ctx, published);
  return file && new Uint8Array(await file.arrayBuffer());
}

/** GET /conseil/deliberations/:slug/extrait: the extract as a sheet to read or to print, with what is known today. */
export const showExtract: Screen = async (visit) => {
  const deliberation = await deliberationHere(visit);
  const published = await readPublishedExtract(visit.ctx, deliberation.id, visit.lang);
  const { title, subtitle = '', meta, blocks } = await extractToday(visit, deliberation);
  const isRebuilt = published !== null && (await readIssuedContent(visit.ctx.db, deliberation)) === null;
  return page(visit, {
    title: extractWords.extract[visit.lang],
    crumbs: [{ path: `/conseil/deliberations/${deliberation.slug}`, label: deliberation.title[visit.lang] }],
    body: (
      <>
        <CorrectionsNotice
          visit={visit}
          sittingSlug={deliberation.sitting?.slug ?? ''}
          corrections={deliberation.corrections}
        />
        <Files visit={visit} deliberation={deliberation} published={published} />
        {isRebuilt && <p>{registerWords.rebuilt[visit.lang]}</p>}
        <article class="extract">
          <header class="extract-head">
            <h1>{title}</h1>
            {subtitle.split('\n').map((line) => (
              <p key={line}>{line}</p>
            ))}
          </header>
          <DocumentBlocks top={2} blocks={[{ kind: 'facts', rows: meta }, ...blocks]} />
        </article>
      </>
    ),
  });
};

const today = 'aujourd-hui';

/**
 * GET /conseil/deliberations/:slug/extrait.pdf: once published, the file that was (R2131-1 CGCT), byte for byte. Before, and
 * with `?mentions=aujourd-hui`, the words of the page: PDF/A-2a, the same facts give the same bytes.
 */
export const downloadExtract: Screen = async (visit) => {
  const deliberation = await deliberationHere(visit);
  const asked = visit.url.searchParams.get('rectificatif');
  if (asked !== null) {
    const { number } = found(deliberation.corrections?.find((one) => String(one.number) === asked));
    const corrected = found(await readPublishedExtract(visit.ctx, deliberation.id, visit.lang, number));
    return found(await pieceStream(visit.ctx, corrected));
  }
  const published = await readPublishedExtract(visit.ctx, deliberation.id, visit.lang);
  const name = extractFilename(deliberation.slug, visit.lang);
  if (published === null || visit.url.searchParams.get('mentions') === today)
    return download(await drawToday(visit, deliberation), name, mediaTypes.pdf);
  const file = await pieceStream(visit.ctx, published);
  return file ?? download(await replacementExtract(visit, deliberation), name, mediaTypes.pdf);
};

/** For a published file that is lost. Stops with "not found" unless its text is stored and has not been corrected since. */
async function replacementExtract(visit: Visit, act: Deliberation): Promise<Uint8Array> {
  const { ctx, lang } = visit;
  const publicity = await findPublicity(ctx, act.id);
  const issuedAt = found(publicity.publishedAt);
  const content = found(act.corrections?.length ? null : await readIssuedContent(ctx.db, act));
  const document = registerExtract(lang, act, publicity, null, content[lang]);
  const head = await letterheadOf(ctx, act.assembly.organisationId, issuedAt);
  const render = (note: string): Promise<Uint8Array> => renderSource(ctx, { document, head }, 'pdf', note);
  return replacementBytes(ctx, {
    kind: 'council.extract',
    record: act.id,
    lang,
    format: 'pdf',
    issuedAt,
    render,
  });
}

/** GET /conseil/deliberations/:slug/extrait.docx: the words of the page, to edit. */
export const downloadExtractDocx: Screen = async (visit) => {
  const act = await deliberationHere(visit);
  const letterhead = await letterheadOf(visit.ctx, act.assembly.organisationId);
  const name = extractFilename(act.slug, visit.lang).replace(/pdf$/, 'docx');
  return download(await renderDocx(await extractToday(visit, act), letterhead), name, mediaTypes.docx);
};

interface FilesProps {
  readonly visit: Visit;
  readonly deliberation: Deliberation;
  readonly published: Piece | null;
}

function Files({ visit, deliberation, published }: FilesProps) {
  const w = inLang(extractWords, visit.lang);
  const path = extractPath(deliberation.slug);
  return (
    <div class="stack no-print">
      <div class="row">
        <a class="button" data-kind="secondary" href={visit.href(path)}>
          {published === null ? w.pdf : w.published}
        </a>
        <a href={visit.href(path.replace(/pdf$/, 'docx'))}>{preparingWords.docx[visit.lang]}</a>
        <a href={visit.href(`/conseil/deliberations/${deliberation.slug}`)}>{w.back}</a>
      </div>
      {published !== null && (
        <>
          <FilePrint visit={visit} file={published} />
          <p>
            {w.todayHint} <a href={visit.href(`${path}?mentions=${today}`)}>{w.today}</a>.
          </p>
        </>
      )}
    </div>
  );
}

async function deliberationHere(visit: Visit): Promise<Deliberation> {
  return found(await findDeliberation(visit.ctx, visit.params['slug'] ?? '', insideReader(visit.viewer)));
}
