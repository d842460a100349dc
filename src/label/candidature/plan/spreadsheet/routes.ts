import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { planPath } from '../paths.rules.ts';
import { downloadWorkbook, postImportStep, uploadForm } from './page.tsx';

const team = those(supportPermissions, 'commitment.manage');
const plan = planPath(':slug');

export const planSpreadsheetRoutes: readonly Route[] = [
  ...form(`${plan}/import`, team, uploadForm, { unconfirmed: true }),
  at('POST', `${plan}/import/suite`, team, postImportStep),
  at('GET', `${plan}.xlsx`, team, downloadWorkbook),
];
