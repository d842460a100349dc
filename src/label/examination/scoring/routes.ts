import type { Route } from '#kit/http/route.ts';
import { at, hidden, those } from '#kit/http/route-line.ts';
import { versionRoutes } from '../../candidature/downloads/routes.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { declaration, declarationEnd } from '../conflicts/declarations.page.tsx';
import { invitationAnswer, showExpertise } from './expertise.page.tsx';
import {
  downloadRanking,
  downloadResultsCsv,
  downloadResultsJson,
  reminder,
  reopening,
  showJuryResults,
} from './results.page.tsx';
import {
  downloadEntrustedLetter,
  downloadEntrustedPiece,
  entrustedVersion,
  postReview,
  showEntrustedLetter,
  showReview,
} from './review.page.tsx';
import { postWhatIf, showWhatIf } from './what-if.page.tsx';

const reviewWrite = those(officePermissions, 'review.write');
const reviewWriteHidden = hidden(officePermissions, 'review.write');
const juryKeep = hidden(officePermissions, 'jury.keep');
/** The authority reads the scores that it decides on, without the experts' names or their separate reviews. */
const scoresRead = hidden(officePermissions, 'instruction.read');

export const scoringRoutes: readonly Route[] = [
  at('GET', '/expertise', reviewWrite, showExpertise),
  at('POST', '/expertise/invitations/:id', reviewWrite, invitationAnswer.postOn(showExpertise)),
  at('POST', '/expertise/conflits', reviewWrite, declaration.postOn(showExpertise)),
  at('POST', '/expertise/conflits/:id/fin', reviewWrite, declarationEnd.postOn(showExpertise)),
  at('GET', '/expertise/:assignment', reviewWriteHidden, showReview),
  at('POST', '/expertise/:assignment', reviewWriteHidden, postReview),
  ...versionRoutes('/expertise/:assignment', reviewWriteHidden, entrustedVersion),
  at('GET', '/expertise/:assignment/pieces/:id', reviewWriteHidden, downloadEntrustedPiece),
  at('GET', '/expertise/:assignment/lettres/:id', reviewWriteHidden, showEntrustedLetter),
  at('GET', '/expertise/:assignment/lettres/:id/lettre.pdf', reviewWriteHidden, downloadEntrustedLetter),
  at('GET', '/jury/:session/resultats', scoresRead, showJuryResults),
  at('GET', '/jury/:session/resultats.xlsx', scoresRead, downloadRanking),
  at('GET', '/jury/:session/resultats.csv', scoresRead, downloadResultsCsv),
  at('GET', '/jury/:session/resultats.json', juryKeep, downloadResultsJson),
  at('POST', '/jury/:session/resultats/rappels', juryKeep, reminder.postOn(showJuryResults)),
  at('POST', '/jury/:session/resultats/reouvertures', juryKeep, reopening.postOn(showJuryResults)),
  at('GET', '/jury/:session/hypotheses', juryKeep, showWhatIf),
  at('POST', '/jury/:session/hypotheses', juryKeep, postWhatIf),
];
