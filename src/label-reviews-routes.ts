import type { Route } from '#kit/http/route.ts';
import { officePermissions } from './label/office-permissions.ts';
import { downloadEntrustedPiece } from './label/screens/download-entrusted-piece.ts';
import { downloadResultsCsv, downloadResultsJson } from './label/screens/download-jury-results.ts';
import { postExpertReminder } from './label/screens/post-expert-reminder.ts';
import { postReviewReopening } from './label/screens/post-review-reopening.ts';
import { guarded } from './label/screens/route-guards.ts';
import { showEntrustedLetter } from './label/screens/show-entrusted-letter.tsx';
import { showJuryResults } from './label/screens/show-jury-results.tsx';
import { postWhatIf, showWhatIf } from './label/screens/show-what-if.tsx';
import { postReview, showReview } from './label/screens/write-review.tsx';
import { at, hidden } from './route-line.ts';

const expert = hidden(officePermissions, 'review.write');
const office = hidden(officePermissions, 'jury.keep');

/** Opinions of experts, each their own, and what the office makes of them. Nobody else finds a page. */
export const labelReviewsRoutes: readonly Route[] = guarded([
  at('GET', '/expertise/:assignment', expert, showReview),
  at('POST', '/expertise/:assignment', expert, postReview),
  at('GET', '/expertise/:assignment/pieces/:id', expert, downloadEntrustedPiece),
  at('GET', '/expertise/:assignment/lettres/:id', expert, showEntrustedLetter),
  at('GET', '/jury/:session/resultats', office, showJuryResults),
  at('GET', '/jury/:session/resultats.csv', office, downloadResultsCsv),
  at('GET', '/jury/:session/resultats.json', office, downloadResultsJson),
  at('POST', '/jury/:session/resultats/rappels', office, postExpertReminder),
  at('POST', '/jury/:session/resultats/reouvertures', office, postReviewReopening),
  at('GET', '/jury/:session/hypotheses', office, showWhatIf),
  at('POST', '/jury/:session/hypotheses', office, postWhatIf),
]);
