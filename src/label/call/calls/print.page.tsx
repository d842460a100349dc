import { DocumentBlocks } from '#council/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import { unbreakable } from '#kit/http/typography.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { issuedDownload } from '#people/documents/actions.ts';
import { programmeLetterhead } from '#people/public.ts';
import { noCallSlug } from '../../model/no-call.rules.ts';
import { type CallArticle, callArticles } from './articles.component.ts';
import { editionWords } from './edition-words.messages.ts';
import { callWords } from './messages.ts';
import { printCallWords } from './print.messages.ts';
import { type Call, findCall, publishedAt } from './queries.ts';

/** GET /appels/:slug/imprimer?version=…: a whole edition as numbered articles, for whoever must read it to the letter. */
export const printCall: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(printCallWords, lang);
  const call = await askedCall(visit);
  const articles = callArticles(call, lang, editionWords(lang));
  return page(visit, {
    title: `${call.name[lang]}, ${w.versionTerm.toLowerCase()} ${call.version}`,
    crumbs: [
      { path: '/appels', label: callWords.calls[lang] },
      { path: `/appels/${call.slug}`, label: call.name[lang] },
    ],
    heading: { kicker: w.subtitle(call.version), text: call.name[lang], lead: w.lead },
    actions: [{ path: `/appels/${call.slug}/edition.pdf?version=${call.version}`, label: w.pdf, main: true }],
    body: (
      <>
        <nav class="stack contents" aria-labelledby="contents">
          <h2 id="contents">{w.contents}</h2>
          <ol>
            {articles.map((one, rank) => (
              <li key={one.title}>
                <a href={`#article-${rank + 1}`}>{one.title}</a>
              </li>
            ))}
          </ol>
        </nav>
        {articles.map((one, rank) => (
          <section key={one.title} class="stack call-article" aria-labelledby={`article-${rank + 1}`}>
            <h2 id={`article-${rank + 1}`}>{w.article(rank + 1, one.title)}</h2>
            <DocumentBlocks blocks={one.blocks} />
          </section>
        ))}
      </>
    ),
  });
};

export const callEdition: IssuedKind = {
  name: 'label.edition',
  issued: `select slug || '/' || version, '', added_at from label.edition
    where organisation_id is null and slug <> '${noCallSlug}'`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const [slug = '', version] = record.split('/');
    const call = (await findCall(ctx, slug, Number(version)))?.call;
    if (!call) return null;
    const at = await publishedAt(ctx, call.id);
    const head = await programmeLetterhead(ctx, at);
    const texts = editionWords(lang);
    const w = texts.print;
    const blocks = spaced(lang, callArticles(call, lang, texts)).flatMap((one, rank): PdfBlock[] => [
      { kind: 'heading', level: 1, text: w.article(rank + 1, one.title) },
      ...one.blocks.map(below),
    ]);
    const document: PdfDocument = {
      standard: 'ua-1',
      lang,
      title: call.name[lang],
      subtitle: w.subtitle(call.version),
      meta: [{ label: w.published, value: formatDay(at, lang) }],
      contents: w.contents,
      blocks,
      footer: w.footer(call.name[lang], call.version),
      at,
    };
    return { document, head };
  },
};

/** GET /appels/:slug/edition.pdf?version=…: the same articles as a paper. */
export const downloadCall: Screen = async (visit) => {
  const { slug, version } = await askedCall(visit);
  const asked = { record: `${slug}/${version}`, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, callEdition, asked, `${slug}-${version}`);
};

/** Pages space their French by themselves, papers do not. Compact JSON has no space outside its texts: they alone are changed. */
function spaced(lang: Lang, articles: readonly CallArticle[]): readonly CallArticle[] {
  return lang === 'fr' ? (JSON.parse(unbreakable(JSON.stringify(articles))) as CallArticle[]) : articles;
}

/** On paper the article itself is the first level. */
function below(block: PdfBlock): PdfBlock {
  return block.kind === 'heading' ? { ...block, level: block.level === 1 ? 2 : 3 } : block;
}

async function askedCall(visit: Visit): Promise<Call> {
  const asked = visit.url.searchParams.get('version');
  const version = asked !== null && /^\d{1,6}$/.test(asked) ? Number(asked) : undefined;
  return found(await findCall(visit.ctx, visit.params['slug'] ?? '', version)).call;
}
