import type { Gate, Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { pages } from '../core/page.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { inSite } from '../core/scope.page.ts';
import { pageFormOr } from '../own-pages/forms.page.tsx';
import { addPagePath, pageListPath } from '../own-pages/paths.rules.ts';
import { axesScreens } from './axes.page.ts';
import { addressScreens, newPageScreens, showDiscard, showKinds } from './choices.page.tsx';
import { draftForm, moveForm } from './draft.page.tsx';
import { headingScreens, removalScreens, sectionScreens } from './editor.page.tsx';
import { addImageScreens, editImageScreens, showPageImage } from './images.page.tsx';
import { showLegalNotice } from './legal-notice.page.tsx';
import { showEditor } from './outline.page.tsx';
import { type PageLayout, showAddedPage, showPage, showPreview, showTerritories } from './public.page.tsx';

const steady = { steady: true } as const;
const preview = { preview: true } as const;
const writers = those(sitePermissions, 'post.write');
const office = those(sitePermissions, 'instance_page.edit');

function editorRoutes(base: string, gate: Gate): Route[] {
  return [
    at('GET', base, gate, showEditor),
    at('GET', `${base}/apercu`, gate, showPreview(), preview),
    ...form(`${base}/en-tete`, gate, headingScreens),
    at('GET', `${base}/ajouter`, gate, showKinds),
    ...form(`${base}/ajouter/:kind`, gate, sectionScreens),
    ...form(`${base}/sections/:section`, gate, sectionScreens),
    ...form(`${base}/sections/:section/retrait`, gate, removalScreens),
    at('POST', `${base}/sections/:section/ordre`, gate, moveForm.postOn(showEditor), { unconfirmed: true }),
    at('GET', `${base}/brouillon`, gate, showDiscard),
    at('POST', `${base}/brouillon`, gate, draftForm.postOn(showEditor)),
    ...form(`${base}/images/:section`, gate, addImageScreens),
    ...form(`${base}/images/:section/:image`, gate, editImageScreens),
  ];
}

export function programmePageRoutes(layout: PageLayout): Route[] {
  return [
    at('GET', '/programme', everybody(), inSite(showPage('programme', layout)), steady),
    at('GET', `${pages.programme.editor}/apercu`, office, showPreview(layout), preview),
  ];
}

export const pagesRoutes: readonly Route[] = [
  at('GET', '/', everybody(), showPage('home'), { steady: 'for a minute' }),
  at('GET', '/territoire', everybody(), showPage('territory'), steady),
  at('GET', '/mentions-legales', everybody(), showLegalNotice, steady),
  at('GET', '/confidentialite', everybody(), showPage('privacy'), steady),
  at('GET', '/pages/:slug', everybody(), showAddedPage, { steady: 'for a minute' }),
  at('GET', '/territoires', everybody(), showTerritories, steady),
  at('GET', '/images/:hash', everybody(), showPageImage),
  at('GET', pageListPath, writers, pageFormOr(showEditor)),
  ...form(addPagePath, writers, newPageScreens),
  ...form('/territoire/pages/:page/adresse', writers, addressScreens),
  ...editorRoutes('/territoire/pages/:page', those(sitePermissions, 'page.edit')),
  ...form('/site/pages/programme/axes', office, axesScreens),
  ...editorRoutes('/site/pages/:page', office),
];
