import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { PdfButton } from '../../core/download-links.component.tsx';
import { instructionWords } from '../../core/office.messages.ts';
import { mayInstruct } from '../../core/office.permissions.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { takesOutsideAdvice } from '../../examination/committee/advice.queries.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { overviewWords } from './messages.ts';
import type { Overview } from './queries.ts';

/** What this reader may do with the dossier. The frame draws the first `main` one as the dark button. */
export async function deskActions(
  visit: Visit,
  { file, deposit, session, reviews }: Overview,
): Promise<PageAction[]> {
  const { ctx, lang, viewer } = visit;
  const [w, advice] = [inLang(instructionWords, lang), inLang(outsideAdviceWords, lang)];
  const { slug, state, open, asked } = file;
  const desk = `/instruction/${slug}`;
  const events = eventsFor(viewer.acting?.role, state);
  const isBeforeCommittee = takesReviews(state) && mayInstruct(viewer);
  const isOutside = isBeforeCommittee && state === 'proposed' && (await takesOutsideAdvice(ctx, slug));
  return [
    deposit && <PdfButton visit={visit} folder={`/candidatures/${slug}/depots/${deposit.number}`} />,
    events.includes('completeness_accepted') && { path: `${desk}/completude`, label: w.toCheck, main: true },
    events.includes('round_opened') &&
      open > asked && { path: `${desk}/demandes`, label: w.seeOpenRequests, main: true },
    events.includes('round_opened') && { path: `${desk}/demandes#nouvelle`, label: w.toAsk },
    events.includes('proposed') && { path: `${desk}/presentation`, label: w.toPropose, main: open === 0 },
    events.includes('item_waived') && { path: `${desk}/dispenses`, label: w.toWaive },
    events.includes('visit_reported') && { path: `${desk}/visites`, label: w.toVisit },
    reviews &&
      reviews.given < reviews.assigned && {
        path: `/jury/${session}/resultats#progress`,
        label: overviewWords.remind[lang],
        main: true,
      },
    isOutside && { path: `${desk}/avis`, label: advice.title, main: session === null },
    isBeforeCommittee &&
      session !== null && { path: `/jury/${session}`, label: advice.openSession, main: true },
    isBeforeCommittee && session === null && { path: '/jury', label: advice.toSession, main: true },
    state === 'advised' && { path: `/decisions/${slug}`, label: w.toDecide, main: true },
    { path: `/candidatures/${slug}`, label: w.publicPage },
  ];
}
