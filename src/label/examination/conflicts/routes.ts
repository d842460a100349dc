import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { showChallenges } from './challenges.page.tsx';
import { declaration, declarationEnd } from './declarations.page.tsx';
import { conflictEntry, conflictLifting, conflictSearch, showConflicts } from './list.page.tsx';

const juryKeep = those(officePermissions, 'jury.keep');
const letterManage = those(supportPermissions, 'letter.manage');

export const conflictsRoutes: readonly Route[] = [
  at('GET', '/jury/:session/conflits', juryKeep, showConflicts),
  at('POST', '/jury/:session/conflits', juryKeep, conflictEntry.postOn(showConflicts)),
  at('POST', '/jury/:session/conflits/recherche', juryKeep, conflictSearch.postOn(showConflicts)),
  at('POST', '/jury/:session/conflits/:id/fin', juryKeep, conflictLifting.postOn(showConflicts)),
  at('GET', '/candidatures/:slug/dossier/recusations', letterManage, showChallenges),
  at('POST', '/candidatures/:slug/dossier/recusations', letterManage, declaration.postOn(showChallenges)),
  at(
    'POST',
    '/candidatures/:slug/dossier/recusations/:id/fin',
    letterManage,
    declarationEnd.postOn(showChallenges),
  ),
];
