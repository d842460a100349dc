import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn } from '#kit/http/route-line.ts';
import { postComment, postOwner, showComments } from '../dossier/writing/comments.page.tsx';
import { ownersForm } from '../dossier/writing/owners.page.ts';
import { showVersions, versionForm } from './versions.page.tsx';
import { showWholeDraft } from './whole-draft.page.tsx';

const question = '/candidatures/:slug/dossier/questions/:key';

export const draftingRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/lecture', signedIn(), showWholeDraft),
  ...form('/candidatures/:slug/dossier/responsables', signedIn(), ownersForm),
  at('POST', `${question}/responsable`, signedIn(), postOwner),
  at('GET', `${question}/commentaires`, signedIn(), showComments),
  at('POST', `${question}/commentaires`, signedIn(), postComment),
  at('GET', `${question}/versions`, signedIn(), showVersions),
  ...form(`${question}/versions/:number`, signedIn(), versionForm),
];
