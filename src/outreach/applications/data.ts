import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { placeDraftTopic } from './closing-drafts.queries.ts';
import { placeReceipt } from './downloads.page.ts';
import { activeApplicants, applicationEnd, callEnds } from './retention.queries.ts';
import { applicationSeries } from './series.queries.ts';

export const applicationsData: DataDeclaration = {
  purpose: 'calls',
  download: 'appels/',
  mail: [placeDraftTopic],
  activeApplicants,
  callEnds,
  numbers: [applicationSeries],
  documents: [placeReceipt],
  tables: {
    'outreach.application': {
      page: "(select '/places/' || slug from outreach.call where id = call_id) || '/dossiers/' || id",
      plain: 'state siret country seat',
      text: 'name registration draft answers earlier reason',
      people: { contact_email: { kind: 'contact', erase: { clear: 'contact_email' }, exported: 'count' } },
      merge: { actor_id: 'holder' },
      addressFrom: 'owner',
      address: { email: 'contact_email' },
      expiresAfterCall: { from: applicationEnd, erase: { clear: 'contact_email' } },
    },
    'outreach.request': {
      plain: 'reason clock state resolution',
      text: 'item about',
      authors: { label: 'person_id mandate_id' },
    },
    'outreach.request_turn': {
      plain: 'kind',
      text: 'said',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
