import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn } from '#kit/http/route-line.ts';
import { partsForm } from './parts.page.tsx';
import { postAcceptance, postRemoval, showImport } from './preview.page.tsx';
import { postUndo } from './result.page.tsx';
import { uploadForm } from './upload.page.tsx';

const word = '/candidatures/:slug/dossier/word';

export const wordImportRoutes: readonly Route[] = [
  ...form(word, signedIn(), uploadForm, { job: true, unconfirmed: true }),
  ...form(`${word}/:id/parties`, signedIn(), partsForm, { unconfirmed: true }),
  at('GET', `${word}/:id`, signedIn(), showImport),
  at('POST', `${word}/:id`, signedIn(), postAcceptance),
  at('POST', `${word}/:id/annulation`, signedIn(), postUndo),
  at('POST', `${word}/:id/abandon`, signedIn(), postRemoval),
];
