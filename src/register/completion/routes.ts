import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '../core/permissions.ts';
import { completionForm } from './page.tsx';
import { completionPath } from './rules.ts';

export const completionRoutes: readonly Route[] = form(
  completionPath,
  those(registerPermissions, 'actor.edit'),
  completionForm,
);
