import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, signedIn, those } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { councilRequestForm } from './council-request.page.tsx';
import { outsideVoteForm, postOutsideWithdrawal } from './outside-vote.page.tsx';
import { showReading, showReadingPicture } from './reading.page.tsx';
import { postTeam, showTeam } from './team.page.tsx';

const team = those(labelPermissions, 'candidature.manage');

export const teamRoutes: readonly Route[] = [
  ...form('/candidatures/:slug/dossier/deliberations', team, outsideVoteForm),
  ...form('/candidatures/:slug/dossier/deliberations/:id', team, outsideVoteForm),
  at('POST', '/candidatures/:slug/dossier/deliberations/:id/retrait', team, postOutsideWithdrawal),
  at('GET', '/candidatures/:slug/dossier/equipe', signedIn(), showTeam),
  at('POST', '/candidatures/:slug/dossier/equipe', signedIn(), postTeam),
  ...form(
    '/candidatures/:slug/dossier/assemblee',
    hidden(labelPermissions, 'candidature.lend'),
    councilRequestForm,
  ),
  at('GET', '/lectures/:token', everybody(), showReading),
  at('GET', '/lectures/:token/images/:image', everybody(), showReadingPicture),
];
