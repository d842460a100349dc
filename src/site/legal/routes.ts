import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { showAccessibility } from './accessibility.page.tsx';
import { auditForm, auditRemovalForm, statementForm } from './accessibility-forms.page.tsx';
import { contactsForm, showContact, showSecurityText } from './contact.page.tsx';
import { processingForm } from './processing.page.tsx';
import { downloadRecord } from './record.page.ts';
import { legalPaths } from './rules.ts';

const administrator = those(sitePermissions, 'settings.edit');

export const legalRoutes: readonly Route[] = [
  at('GET', '/accessibilite', everybody(), showAccessibility, { steady: true }),
  at('GET', '/contact', everybody(), showContact, { steady: true }),
  at('GET', '/.well-known/security.txt', everybody(), showSecurityText),
  ...form(legalPaths.contacts, administrator, contactsForm),
  ...form(legalPaths.statement, administrator, statementForm),
  ...form(legalPaths.audit, administrator, auditForm),
  ...form(legalPaths.auditRemoval, administrator, auditRemovalForm),
  ...form(legalPaths.processing, administrator, processingForm),
  at('GET', `${legalPaths.processing}.pdf`, administrator, downloadRecord('pdf')),
  at('GET', `${legalPaths.processing}.docx`, administrator, downloadRecord('docx')),
];
