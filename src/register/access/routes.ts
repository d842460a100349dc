import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '../core/permissions.ts';
import { invitationForm } from './invitation.page.tsx';

export const accessRoutes: readonly Route[] = form(
  '/territoire/acteurs/selection/invitation',
  those(registerPermissions, 'actor.edit'),
  invitationForm,
);
