import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { stockPath } from './paths.rules.ts';
import { stockScreens } from './stock.page.ts';

export const projectRoutes: readonly Route[] = form(
  stockPath(':slug'),
  those(supportPermissions, 'commitment.manage'),
  stockScreens,
);
