import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { postRequestWithFiles, requestForm } from './apply.page.tsx';
import { deletion, downloadDocument, postDocumentRemoval, postDocuments, showDraft } from './draft.page.tsx';
import { applicationsList, awardsList, showAwards } from './lists.page.tsx';

const concerned = those(fundingPermissions, 'applications.list');
const applicant = those(fundingPermissions, 'funding.apply');
const writers = those(fundingPermissions, 'applicants.write');

export const applicationRoutes: readonly Route[] = [
  ...form('/financements/appels/:slug/demande', applicant, requestForm),
  at('POST', '/financements/appels/:slug/demande/pieces', applicant, postRequestWithFiles, { upload: true }),
  at('GET', '/financements/brouillons/:id', applicant, showDraft),
  at('POST', '/financements/brouillons/:id/pieces', applicant, postDocuments, { upload: true }),
  at('GET', '/financements/brouillons/:id/pieces/:piece', applicant, downloadDocument),
  at('POST', '/financements/brouillons/:id/retrait', applicant, postDocumentRemoval),
  at('POST', '/financements/brouillons/:id/suppression', applicant, deletion.postOn(showDraft)),
  ...listRoutes('/financements/dossiers', { readers: concerned, writers, load: applicationsList }),
  at('GET', '/financements/aides', concerned, showAwards),
  ...listRoutes('/financements/aides', { readers: concerned, writers, load: awardsList }),
];
