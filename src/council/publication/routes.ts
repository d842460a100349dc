import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { convocationPermissions, recordPermissions } from '../core/permissions.ts';
import { postSending, showDeadlines } from './deadlines.page.tsx';
import { downloadExamined, showExamined } from './examined.page.tsx';
import { downloadExtract, downloadExtractDocx, showExtract } from './extract.page.tsx';
import { postPublication, postTransmission, showPublicity } from './publish.page.tsx';
import {
  downloadSittingExtracts,
  postSittingExtracts,
  showSittingExtracts,
} from './sitting-extracts.page.tsx';
import { downloadDraftText, textForm } from './text.page.tsx';

const steady = { steady: true } as const;
const transmit = those(recordPermissions, 'act.transmit');
const prepare = those(convocationPermissions, 'sitting.prepare');

export const publicationRoutes: readonly Route[] = [
  ...form('/conseil/seances/:slug/textes/:id', prepare, textForm),
  at('GET', '/conseil/seances/:slug/textes/:id/projet.docx', prepare, downloadDraftText),
  at('GET', '/conseil/seances/:slug/extraits', prepare, showSittingExtracts),
  at('POST', '/conseil/seances/:slug/extraits', transmit, postSittingExtracts),
  at('GET', '/conseil/seances/:slug/extraits.zip', prepare, downloadSittingExtracts),
  at('GET', '/conseil/deliberations/:slug/extrait.docx', everybody(), downloadExtractDocx, steady),
  at('GET', '/conseil/deliberations/:slug/extrait', everybody(), showExtract, steady),
  at('GET', '/conseil/deliberations/:slug/extrait.pdf', everybody(), downloadExtract, steady),
  at('GET', '/conseil/seances/:slug/deliberations-examinees', everybody(), showExamined),
  at('GET', '/conseil/seances/:slug/deliberations-examinees.pdf', everybody(), downloadExamined),
  at('POST', '/conseil/seances/:slug/communications', transmit, postSending),
  at('GET', '/conseil/echeances', those(recordPermissions, 'deadlines.read'), showDeadlines),
  at('GET', '/conseil/deliberations/:slug/publicite', transmit, showPublicity),
  at('POST', '/conseil/deliberations/:slug/publicite/transmission', transmit, postTransmission),
  at('POST', '/conseil/deliberations/:slug/publicite/publication', transmit, postPublication),
];
