import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { mergePermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { invitationPickPath } from '#register/actors/core/table-selection.rules.ts';
import { invitationForm } from './invitation.page.tsx';
import { accessReviewForm, accessReviewPath } from './merge.page.ts';
import { postSeparation, showSeparation } from './separation.page.tsx';

const merge = those(mergePermissions, 'actors.merge');

export const accessRoutes: readonly Route[] = [
  ...form(invitationPickPath, those(registerPermissions, 'actor.edit'), invitationForm),
  ...form(accessReviewPath, those(registerPermissions, 'actor.edit'), accessReviewForm),
  at('GET', '/acteurs/:slug/separation', merge, showSeparation),
  at('POST', '/acteurs/:slug/separation', merge, postSeparation),
];
