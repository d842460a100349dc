import type { Gate, Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { inSite } from '../core/scope.page.ts';
import { axesScreens } from './axes.page.ts';
import { headingScreens, removalScreens, sectionScreens } from './editor.page.tsx';
import { addImageScreens, editImageScreens, showPageImage } from './images.page.tsx';
import { showLegalNotice } from './legal-notice.page.tsx';
import { draftForm, moveForm, showEditor } from './outline.page.tsx';
import { type PageLayout, showPage, showTerritories } from './public.page.tsx';

const steady = { steady: true } as const;

function editorRoutes(base: string, gate: Gate): Route[] {
  return [
    at('GET', base, gate, showEditor),
    ...form(`${base}/en-tete`, gate, headingScreens),
    ...form(`${base}/ajouter/:kind`, gate, sectionScreens),
    ...form(`${base}/sections/:section`, gate, sectionScreens),
    ...form(`${base}/sections/:section/retrait`, gate, removalScreens),
    at('POST', `${base}/sections/:section/ordre`, gate, moveForm.postOn(showEditor)),
    at('POST', `${base}/brouillon`, gate, draftForm.postOn(showEditor)),
    ...form(`${base}/images/:section`, gate, addImageScreens),
    ...form(`${base}/images/:section/:image`, gate, editImageScreens),
  ];
}

export function programmePageRoute(layout: PageLayout): Route {
  return at('GET', '/programme', everybody(), inSite(showPage('programme', layout)), steady);
}

export const pagesRoutes: readonly Route[] = [
  at('GET', '/', everybody(), showPage('home'), { steady: 'for a minute' }),
  at('GET', '/territoire', everybody(), showPage('territory'), steady),
  at('GET', '/mentions-legales', everybody(), showLegalNotice, steady),
  at('GET', '/confidentialite', everybody(), showPage('privacy'), steady),
  at('GET', '/territoires', everybody(), showTerritories, steady),
  at('GET', '/images/:hash', everybody(), showPageImage),
  ...editorRoutes('/territoire/pages/:page', those(sitePermissions, 'page.edit')),
  ...form('/site/pages/programme/axes', those(sitePermissions, 'instance_page.edit'), axesScreens),
  ...editorRoutes('/site/pages/:page', those(sitePermissions, 'instance_page.edit')),
];
