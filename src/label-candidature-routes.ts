import type { Route } from '#kit/http/route.ts';
import { labelPermissions } from './label/permissions.ts';
import { postCount } from './label/screens/accept-count.ts';
import { showComparison } from './label/screens/compare-deposits.tsx';
import { postGovernance, showGovernance } from './label/screens/compose-governance.tsx';
import { postOpening, showOpening } from './label/screens/open-candidature.tsx';
import { councilRequestForm } from './label/screens/request-council.tsx';
import { guarded } from './label/screens/route-guards.ts';
import { showReading } from './label/screens/show-reading.tsx';
import { postSummary, showSummary } from './label/screens/show-summary.tsx';
import { postTeam, showTeam } from './label/screens/show-team.tsx';
import { at, everybody, form, hidden, signedIn, those } from './route-line.ts';

/** What a team opens and shares around its candidature. Before `labelRoutes`: « nouvelle » is no candidature, « comparaison » no number. */
export const labelCandidatureRoutes: readonly Route[] = guarded([
  at('GET', '/candidatures/nouvelle', those(labelPermissions, 'candidature.open'), showOpening),
  at('POST', '/candidatures/nouvelle', those(labelPermissions, 'candidature.open'), postOpening),
  at('GET', '/candidatures/:slug/synthese', signedIn(), showSummary),
  at('POST', '/candidatures/:slug/synthese', signedIn(), postSummary),
  at('GET', '/candidatures/:slug/dossier/equipe', signedIn(), showTeam),
  at('POST', '/candidatures/:slug/dossier/equipe', signedIn(), postTeam),
  at('GET', '/candidatures/:slug/dossier/gouvernance', signedIn(), showGovernance),
  at('POST', '/candidatures/:slug/dossier/gouvernance', signedIn(), postGovernance),
  at('GET', '/candidatures/:slug/depots/comparaison', signedIn(), showComparison),
  at('POST', '/candidatures/:slug/dossier/chiffres/:key/registre', signedIn(), postCount),
  ...form(
    '/candidatures/:slug/dossier/assemblee',
    hidden(labelPermissions, 'candidature.lend'),
    councilRequestForm,
  ),
  at('GET', '/lectures/:token', everybody(), showReading),
]);
