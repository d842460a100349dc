import type { Route } from '#kit/http/route.ts';
import { officePermissions } from './label/office-permissions.ts';
import { postAcceptance, postMissing, showCheck } from './label/screens/check-completeness.tsx';
import { outsideAdviceForm } from './label/screens/outside-advice.ts';
import { postProposal, showProposal } from './label/screens/propose-to-jury.tsx';
import { postWaveRehearsal } from './label/screens/rehearse-wave.ts';
import { guarded } from './label/screens/route-guards.ts';
import { postContact, postNote, showDesk } from './label/screens/show-desk.tsx';
import { postAnswer, showExchanges } from './label/screens/show-exchanges.tsx';
import { showFiles } from './label/screens/show-files.tsx';
import { postAgain, postResolution, showRequest } from './label/screens/show-request.tsx';
import { postRequest, showRequests } from './label/screens/show-requests.tsx';
import { postWaiver, showWaivers } from './label/screens/waive-item.tsx';
import { postWithdrawal, showWithdrawal } from './label/screens/withdraw.tsx';
import { at, form, hidden, signedIn } from './route-line.ts';

const reads = hidden(officePermissions, 'instruction.read');
const keeps = hidden(officePermissions, 'instruction.keep');

/** The instruction of filed candidatures: the office’s side, then the team’s. Everybody else finds nothing at these addresses. */
export const instructionRoutes: readonly Route[] = guarded([
  at('GET', '/instruction', reads, showFiles),
  at('POST', '/instruction', keeps, postWaveRehearsal),
  at('GET', '/instruction/:slug', reads, showDesk),
  at('POST', '/instruction/:slug/interlocuteur', keeps, postContact),
  at('POST', '/instruction/:slug/notes', keeps, postNote),
  at('GET', '/instruction/:slug/completude', reads, showCheck),
  at('POST', '/instruction/:slug/completude/acceptation', keeps, postAcceptance),
  at('POST', '/instruction/:slug/completude/manque', keeps, postMissing),
  at('GET', '/instruction/:slug/demandes', reads, showRequests),
  at('POST', '/instruction/:slug/demandes', keeps, postRequest),
  at('GET', '/instruction/:slug/demandes/:id', reads, showRequest),
  at('POST', '/instruction/:slug/demandes/:id', keeps, postAgain),
  at('POST', '/instruction/:slug/demandes/:id/cloture', keeps, postResolution),
  ...form('/instruction/:slug/avis', keeps, outsideAdviceForm),
  at('GET', '/instruction/:slug/dispenses', reads, showWaivers),
  at('POST', '/instruction/:slug/dispenses', keeps, postWaiver),
  at('GET', '/instruction/:slug/presentation', reads, showProposal),
  at('POST', '/instruction/:slug/presentation', keeps, postProposal),
  at('GET', '/candidatures/:slug/dossier/echanges', signedIn(), showExchanges),
  at('POST', '/candidatures/:slug/dossier/echanges', signedIn(), postAnswer),
  at('GET', '/candidatures/:slug/dossier/retrait', signedIn(), showWithdrawal),
  at('POST', '/candidatures/:slug/dossier/retrait', signedIn(), postWithdrawal),
]);
