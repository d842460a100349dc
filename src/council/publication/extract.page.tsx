import { type Piece, pieceStream } from '#evidence/public.ts';
import { withCheckpoint } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { letterheadOf } from '#people/public.ts';
import { insideReader } from '../assemblies/closed-doors.rules.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { extractPath } from '../deliberations/scdl/mapping.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { extractCheckpoint } from './checkpoint.queries.ts';
import { type Extract, extractOf, extractPdf } from './extract.component.ts';
import { extractWords } from './messages.ts';
import { extractFilename } from './publicity.rules.ts';
import { findPublicity, readPublishedExtract } from './queries.ts';
import { FilePrint } from './stamp.component.tsx';

/** The extract as a sheet on the page: same words as its PDF. */
export function ExtractSheet({ extract }: { extract: Extract }) {
  const w = inLang(extractWords, extract.lang);
  return (
    <article class="extract">
      <header class="extract-head">
        <h1>{extract.title}</h1>
        <p>{extract.subtitle}</p>
      </header>
      <Facts rows={extract.meta} />
      <h2>{w.members}</h2>
      <Facts rows={extract.members} />
      <h2>{w.decision}</h2>
      {extract.recitals.length > 0 && (
        <div class="extract-recitals">
          {extract.recitals.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      )}
      <p class="extract-vote">{extract.sentence}</p>
      {extract.positions.length > 0 && (
        <>
          <h2>{w.positions}</h2>
          <p>{w.positionsNote}</p>
          <Facts rows={extract.positions.map(([label, value]) => ({ label, value }))} />
        </>
      )}
      {extract.stamp !== null && (
        <>
          <h2>{w.stamp}</h2>
          <Facts rows={extract.stamp.rows} />
          {extract.stamp.says.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </>
      )}
      {extract.unknown.length > 0 && <Listed title={w.unknownTitle} items={extract.unknown} />}
      {extract.sources.length > 0 && <Listed title={w.sources} items={extract.sources} />}
      <footer class="extract-foot">
        <p>{extract.note}</p>
      </footer>
    </article>
  );
}

function Facts({ rows }: { rows: readonly PdfFact[] }) {
  return (
    <dl class="facts">
      {rows.map(({ label, value }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Listed({ title, items }: { title: string; items: readonly string[] }) {
  return (
    <>
      <h2>{title}</h2>
      <ul>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </>
  );
}

/** GET /conseil/deliberations/:slug/extrait: the extract as a sheet to read or to print, with what is known today. */
export const showExtract: Screen = async (visit) => {
  const w = inLang(extractWords, visit.lang);
  const deliberation = await deliberationHere(visit);
  const published = await readPublishedExtract(visit.ctx, deliberation.id, visit.lang);
  const publicity = await findPublicity(visit.ctx, deliberation.id);
  const path = `/conseil/deliberations/${deliberation.slug}`;
  return page(visit, {
    title: w.extract,
    crumbs: [{ path, label: deliberation.title[visit.lang] }],
    body: (
      <>
        <Files visit={visit} deliberation={deliberation} published={published} />
        <ExtractSheet extract={extractOf(visit.lang, deliberation, publicity)} />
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
  const published = await readPublishedExtract(visit.ctx, deliberation.id, visit.lang);
  if (published !== null && visit.url.searchParams.get('mentions') !== today)
    return found(await pieceStream(visit.ctx, published));
  const publicity = await findPublicity(visit.ctx, deliberation.id);
  const checkpoint = await extractCheckpoint(visit.ctx, deliberation.id);
  const bytes = await renderPdf(
    withCheckpoint(extractPdf(extractOf(visit.lang, deliberation, publicity)), checkpoint),
    await letterheadOf(visit.ctx, deliberation.assembly.organisationId),
  );
  return download(bytes, extractFilename(deliberation.slug, visit.lang), 'application/pdf');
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
