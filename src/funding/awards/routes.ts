import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { partiesForm } from '../agreements/parties.page.ts';
import { type Step, steps } from '../model/application-state.rules.ts';
import { documentFormats } from '../model/document.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import {
  downloadDocument,
  downloadDraftAmendment,
  downloadPiece,
  downloadRecoveryLetter,
} from './detail.page.tsx';
import { stepForms } from './steps.page.tsx';

const concerned = those(fundingPermissions, 'applications.list');
const gates = {
  manager: those(fundingPermissions, 'envelope.manage'),
  applicant: those(fundingPermissions, 'funding.apply'),
};

export const awardRoutes: readonly Route[] = [
  at('GET', '/financements/dossiers/:id/pieces/:piece', concerned, downloadPiece),
  ...documentFormats.map((format) =>
    at('GET', `/financements/dossiers/:id/documents/:piece/${format}`, concerned, downloadDocument(format)),
  ),
  at('GET', '/financements/dossiers/:id/avenants/:file', concerned, downloadDraftAmendment),
  at('GET', '/financements/dossiers/:id/recouvrements/:file', concerned, downloadRecoveryLetter),
  ...form('/financements/dossiers/:id/parties', concerned, partiesForm),
  ...(Object.keys(steps) as Step[]).flatMap((step) =>
    form(`/financements/dossiers/:id/${steps[step].noun}`, gates[steps[step].by], stepForms[step]),
  ),
];
