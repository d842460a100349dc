import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { renderSlides } from '#kit/pdf/slides-pdf.ts';
import { loadSendable } from '../sending.page.tsx';

/** GET /candidatures/:slug/dossier/notes/:id/diapositives.pdf */
export const downloadNoteSlides: Screen = async (visit) => {
  const { candidature, deck, facts } = await loadSendable(visit);
  const file = await renderSlides(deck, visit.ctx.files, facts.at);
  return download(file, `diapositives-${candidature.slug}.pdf`, mediaTypes.pdf);
};
