import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { showDeadlines } from './list.page.tsx';

export const deadlinesRoutes: readonly Route[] = [
  at('GET', '/labels/echeances', those(officePermissions, 'instruction.read'), showDeadlines),
];
