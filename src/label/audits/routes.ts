import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { lifePermissions } from '../core/permissions.ts';
import { postAudit, postFinding, postReport, showAudit } from './audit.page.tsx';
import { postLabelAct, postNonRenewalNotice, showLabelActs } from './label.page.tsx';
import { postNoticeAnswer, showNotices } from './notices.page.tsx';
import { renewalScreens } from './renewal.page.tsx';

const instructionKeep = those(officePermissions, 'instruction.keep');
const labelAct = those(lifePermissions, 'label.act');

export const auditsRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/observations', signedIn(), showNotices),
  at('POST', '/candidatures/:slug/dossier/observations', signedIn(), postNoticeAnswer),
  ...form('/candidatures/:slug/renouvellement', signedIn(), renewalScreens),
  at('GET', '/instruction/:slug/audit', those(officePermissions, 'instruction.read'), showAudit),
  at('POST', '/instruction/:slug/audit', instructionKeep, postAudit),
  at('POST', '/instruction/:slug/audit/constats', instructionKeep, postFinding),
  at('POST', '/instruction/:slug/audit/rapport', instructionKeep, postReport),
  at('GET', '/instruction/:slug/label', labelAct, showLabelActs),
  at('POST', '/instruction/:slug/label', labelAct, postLabelAct),
  at(
    'POST',
    '/instruction/:slug/label/annonce',
    those(officePermissions, 'decision.take'),
    postNonRenewalNotice,
  ),
];
