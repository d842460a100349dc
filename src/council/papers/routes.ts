import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { linkedItem, readableItem } from './request.page.ts';
import { downloadSlides, type PublicNames, previewSlides, slidesVisibilityForm } from './slides.page.tsx';
import { downloadItemTexts, showItemTexts } from './texts.page.tsx';

const prepare = those(convocationPermissions, 'sitting.prepare');
const item = '/conseil/seances/:slug/points/:rank';

export function papersRoutes(take: Screen, publicNames: PublicNames): readonly Route[] {
  return [
    at('POST', '/conseil/seances/:slug/preparation/textes-recus', prepare, take),
    at('GET', `${item}/textes`, everybody(), showItemTexts),
    at('GET', `${item}/textes.pdf`, everybody(), downloadItemTexts(readableItem)),
    at('GET', '/convocations/:token/points/:rank/textes.pdf', everybody(), downloadItemTexts(linkedItem)),
    at('GET', `${item}/diapositives.pdf`, everybody(), downloadSlides(publicNames)),
    at('POST', `${item}/diapositives`, prepare, slidesVisibilityForm.postOn(showItemTexts)),
    at('GET', '/conseil/seances/:slug/textes/:id/diapositives.pdf', prepare, previewSlides(publicNames)),
  ];
}
