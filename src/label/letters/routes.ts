import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../core/permissions.ts';
import { showLetter } from './detail.page.tsx';
import { invitation, postLetterRevocation, reminder, showLetters } from './list.page.tsx';
import { showPublicLetters } from './public.page.tsx';
import { postLetterLink, showLetterLink } from './signing.page.tsx';

const letterManage = those(supportPermissions, 'letter.manage');

export const lettersRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/lettres', letterManage, showLetters),
  at('POST', '/candidatures/:slug/dossier/lettres', letterManage, invitation.postOn(showLetters)),
  at('GET', '/candidatures/:slug/dossier/lettres/:id', signedIn(), showLetter),
  at('POST', '/candidatures/:slug/dossier/lettres/:id/rappel', letterManage, reminder.postOn(showLetters)),
  at('POST', '/candidatures/:slug/dossier/lettres/:id/revocation', letterManage, postLetterRevocation),
  at('GET', '/candidatures/:slug/lettres', everybody(), showPublicLetters),
  at('GET', '/lettres/:token', everybody(), showLetterLink),
  at('POST', '/lettres/:token', everybody(), postLetterLink),
];
