import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPptx } from '#kit/pdf/pptx.ts';
import { renderSlides } from '#kit/pdf/slides-pdf.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { page } from '#kit/ui/page.tsx';
import { type Candidature, candidatureById } from '../../candidature/candidatures/queries.ts';
import { deckWords } from '../../candidature/slides/deck.messages.ts';
import { ownColour } from '../../candidature/slides/forms.page.ts';
import { ownCandidature } from '../../core/permissions.ts';
import { projectPath } from '../project/paths.rules.ts';
import { readPlanProgress } from '../project/queries.ts';
import { reviewedYear } from '../project/sums.rules.ts';
import { reviewBlocks } from './blocks.component.ts';
import { plainButton, reviewPath } from './buttons.component.tsx';
import { reviewWords } from './messages.ts';
import { labelDate, readReview } from './queries.ts';
import { coversYear, type PlanReview } from './rules.ts';
import { reviewTalk } from './talk.component.ts';

async function downloadTalk(visit: Visit, candidature: Candidature, review: PlanReview): Promise<Response> {
  const { ctx, lang, url } = visit;
  const format = url.searchParams.get('format');
  if (format !== 'pdf' && format !== 'pptx') throw new Stop('NOT_FOUND');
  const { deck, notes } = reviewTalk(review, {
    lang,
    title: candidature.title[lang],
    footer: candidature.standing === 'rehearsal' ? deckWords.fictitious[lang] : '',
    colour: ownColour(visit, candidature),
  });
  const file =
    format === 'pdf' ? renderSlides(deck, ctx.files, ctx.now()) : renderPptx(deck, notes, ctx.files);
  return download(await file, `bilan-${review.year}-${candidature.slug}.${format}`, mediaTypes[format]);
}

/** GET /candidatures/:slug/suivi/bilan?annee=&format=: a year's review for the team, or its talk as a file. */
export const showReview: Screen = async (visit) => {
  const { ctx, lang, params, url, viewer } = visit;
  const w = inLang(reviewWords, lang);
  const { id } = await ownCandidature(ctx, viewer, params['slug']);
  const candidature = found(await candidatureById(ctx, id));
  found(await labelDate(ctx, candidature));
  const asked =
    url.searchParams.get('annee') ?? reviewedYear(await readPlanProgress(ctx, id, civilDay(ctx.now())));
  const year = Number(found(/^20\d\d$/.exec(`${asked}`))[0]);
  const review = await readReview(ctx, id, year);
  if (!coversYear(review)) throw new Stop('NOT_FOUND');
  if (url.searchParams.has('format')) return downloadTalk(visit, candidature, review);
  const file = (format: 'pdf' | 'pptx'): VNode =>
    plainButton(visit, reviewPath(candidature.slug, year, format), w[format]);
  return page(visit, {
    title: w.title(year),
    crumbs: [{ path: projectPath(candidature.slug), label: candidature.title[lang] }],
    heading: { lead: w.lead },
    headers: { 'cache-control': 'private, no-store' },
    actions: [{ path: '/territoire/rapports', label: w.report, main: true }, file('pdf'), file('pptx')],
    body: (
      <div class="stack">
        {[...reviewBlocks(review, lang)].map(([name, block]) => (
          <BlockView key={name} block={block} lang={lang} level={2} isCard />
        ))}
      </div>
    ),
  });
};
