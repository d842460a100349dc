import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { exposuresForm, exposuresPath } from './page.tsx';

export const exposureRoutes: readonly Route[] = form(
  exposuresPath,
  those(registerPermissions, 'actor.edit'),
  exposuresForm,
);
