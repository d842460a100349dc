import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn, those } from '#kit/http/route-line.ts';
import { grantContactForm } from '../applicants/contact.page.tsx';
import { showApplication } from '../awards/detail.page.tsx';
import { fundingPermissions } from '../model/rights.rules.ts';
import { downloadApplication, downloadForCommittee, orForCommittee } from './committee.page.tsx';

export const assessmentRoutes: readonly Route[] = [
  at('GET', '/financements/dossiers/:id', everybody(), orForCommittee(showApplication), { steady: true }),
  at(
    'POST',
    '/financements/dossiers/:id',
    those(fundingPermissions, 'envelope.manage'),
    grantContactForm.postOn(showApplication),
  ),
  at('GET', '/financements/dossiers/:id/demande.pdf', signedIn(), downloadApplication),
  at('GET', '/financements/dossiers/:id/comite/:piece', signedIn(), downloadForCommittee),
];
