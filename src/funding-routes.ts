import type { Route } from '#kit/http/route.ts';
import { type Step, steps } from './funding/rules/application-life.ts';
import { fundingPermissions } from './funding/rules/rights.ts';
import { invitationForm, requestForm } from './funding/screens/answer-call.tsx';
import { callForm } from './funding/screens/call-form.ts';
import { editSheetForm, newFactForm, newSheetForm } from './funding/screens/fact-forms.ts';
import { closingForm, endowmentForm, managementForm, openingForm } from './funding/screens/keep-envelope.ts';
import { reversalForm } from './funding/screens/reversal-form.tsx';
import { downloadPiece, showApplication } from './funding/screens/show-application.tsx';
import { showApplications } from './funding/screens/show-applications.tsx';
import { showCall, showCalls } from './funding/screens/show-calls.tsx';
import { stepForms } from './funding/screens/step-forms.tsx';
import { at, everybody, form, those } from './route-line.ts';

const steady = { steady: true } as const;
const operator = those(fundingPermissions, 'books.keep');
const concerned = those(fundingPermissions, 'applications.list');
const factWriters = those(fundingPermissions, 'facts.write');
const gates = {
  manager: those(fundingPermissions, 'envelope.manage'),
  applicant: those(fundingPermissions, 'funding.apply'),
};

/** Envelopes, calls, and an application from its filing to its last report. */
export const fundingRoutes: readonly Route[] = [
  ...form('/financements/enveloppes/nouvelle', operator, openingForm),
  ...form('/financements/enveloppes/:slug/dotation', operator, endowmentForm),
  ...form('/financements/enveloppes/:slug/cloture', operator, closingForm),
  ...form('/financements/enveloppes/:slug/gestion', operator, managementForm),
  ...form('/financements/enveloppes/:slug/appel', gates.manager, callForm),
  ...form('/financements/ecritures/:id/contrepassation', operator, reversalForm),
  ...form('/financements/faits/nouvelle', factWriters, newSheetForm),
  ...form('/financements/faits/:slug/ajout', factWriters, newFactForm),
  ...form('/financements/faits/:slug/modification', factWriters, editSheetForm),
  at('GET', '/financements/appels', everybody(), showCalls, steady),
  at('GET', '/financements/appels/:slug', everybody(), showCall, steady),
  ...form('/financements/appels/:slug/demande', gates.applicant, requestForm),
  ...form('/financements/appels/:slug/invitation', gates.manager, invitationForm),
  at('GET', '/financements/dossiers', concerned, showApplications),
  at('GET', '/financements/dossiers/:id', everybody(), showApplication, steady),
  at('GET', '/financements/dossiers/:id/pieces/:piece', concerned, downloadPiece),
  ...(Object.keys(steps) as Step[]).flatMap((step) =>
    form(`/financements/dossiers/:id/${steps[step].noun}`, gates[steps[step].by], stepForms[step]),
  ),
];
