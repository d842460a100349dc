import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { downloadForm } from './page.ts';

export const downloadRoutes: readonly Route[] = form(
  '/territoire/donnees',
  those(registerPermissions, 'territory.download'),
  downloadForm,
  {
    job: true,
  },
);
