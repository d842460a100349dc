import type { Route } from '#kit/http/route.ts';
import { at, form, hidden, those } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { editCallForm, newExternalForm } from './call.page.ts';
import { postExternalCalls, restoration, showExternalCalls } from './list.page.tsx';
import { decisionForm, downloadDecision, filingForm, postOutcome, showOutcome } from './outcome.page.tsx';
import { editFromWordForm, newFromWordForm } from './word-form.page.ts';

const team = hidden(labelPermissions, 'candidature.manage');
const lead = hidden(labelPermissions, 'candidature.file');

export const externalRoutes: readonly Route[] = [
  at('GET', '/candidatures/externes', those(labelPermissions, 'candidature.manage'), showExternalCalls),
  at('POST', '/candidatures/externes', those(labelPermissions, 'candidature.manage'), postExternalCalls),
  ...form('/candidatures/externes/nouveau', those(labelPermissions, 'candidature.open'), newExternalForm),
  ...form('/candidatures/externes/formulaire', those(labelPermissions, 'candidature.open'), newFromWordForm, {
    unconfirmed: true,
  }),
  at('GET', '/candidatures/:slug/externe', team, showOutcome),
  at('POST', '/candidatures/:slug/externe', lead, postOutcome),
  ...form('/candidatures/:slug/externe/appel', team, editCallForm),
  ...form('/candidatures/:slug/externe/appel/formulaire', team, editFromWordForm, { unconfirmed: true }),
  ...form('/candidatures/:slug/externe/depot', lead, filingForm),
  ...form('/candidatures/:slug/externe/decision', lead, decisionForm),
  at('GET', '/candidatures/:slug/externe/decision/document', team, downloadDecision),
  at('POST', '/candidatures/:slug/externe/restauration', lead, restoration.postOn(showExternalCalls)),
];
