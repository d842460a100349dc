import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { lifePermissions } from '../../core/permissions.ts';
import { newFinding, opening, report, showAudit } from './audit.page.tsx';
import { announcement, decision, showLabelActs } from './label.page.tsx';
import { measureForm } from './measure.page.tsx';
import { reply, showNotices } from './notices.page.tsx';
import { renewalScreens } from './renewal.page.tsx';

const instructionKeep = those(officePermissions, 'instruction.keep');
const labelAct = those(lifePermissions, 'label.act');

export const auditsRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/observations', signedIn(), showNotices),
  at('POST', '/candidatures/:slug/dossier/observations', signedIn(), reply.postOn(showNotices)),
  ...form('/candidatures/:slug/renouvellement', signedIn(), renewalScreens),
  at('GET', '/instruction/:slug/audit', those(officePermissions, 'instruction.read'), showAudit),
  at('POST', '/instruction/:slug/audit', instructionKeep, opening.postOn(showAudit)),
  at('POST', '/instruction/:slug/audit/chiffres', instructionKeep, measureForm.postOn(showAudit)),
  at('POST', '/instruction/:slug/audit/constats', instructionKeep, newFinding.postOn(showAudit)),
  at('POST', '/instruction/:slug/audit/rapport', instructionKeep, report.postOn(showAudit)),
  at('GET', '/instruction/:slug/label', labelAct, showLabelActs),
  at('POST', '/instruction/:slug/label', labelAct, decision.postOn(showLabelActs)),
  at(
    'POST',
    '/instruction/:slug/label/annonce',
    those(officePermissions, 'decision.take'),
    announcement.postOn(showLabelActs),
  ),
];
