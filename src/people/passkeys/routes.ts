import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, signedIn, those } from '#kit/http/route-line.ts';
import { peoplePermissions } from '../core/permissions.ts';
import { approveForm, removeForm, requirementForm, showAllPasskeys } from './admin.page.tsx';
import { postChallenge } from './challenge.page.ts';
import { isLastProtection, requirePasskey } from './confirmation.page.tsx';
import { approveOwnForm, postPasskey, removeOwnForm, renameForm, showPasskeys } from './own.page.tsx';
import { passkeyAdminPath, passkeysPath } from './rules.ts';
import { postPasskeySignIn } from './sign-in.page.tsx';

const administrator = those(peoplePermissions, 'passkeys.manage');

export const passkeyRoutes: readonly Route[] = [
  at('POST', '/cles-d-acces/defi', everybody(), postChallenge),
  at('POST', '/connexion/cle', everybody(), postPasskeySignIn, { unconfirmed: true }),
  at('GET', passkeysPath, signedIn(), showPasskeys),
  at('POST', passkeysPath, signedIn(), postPasskey),
  ...form(`${passkeysPath}/:id/nom`, signedIn(), renameForm),
  ...form(`${passkeysPath}/:id/retrait`, signedIn(), removeOwnForm).map((route) =>
    requirePasskey(route, {
      action: 'removePasskey',
      when: (_form, { id }, visit) => isLastProtection(visit, id),
    }),
  ),
  ...form(`${passkeysPath}/:id/validation`, signedIn(), approveOwnForm).map((route) =>
    requirePasskey(route, { action: 'approvePasskey', always: true }),
  ),
  at('GET', passkeyAdminPath, administrator, showAllPasskeys),
  ...form(`${passkeyAdminPath}/exigence`, administrator, requirementForm).map((route) =>
    requirePasskey(route, { action: 'changeRequirement', always: true }),
  ),
  ...form(`${passkeyAdminPath}/:id/validation`, administrator, approveForm).map((route) =>
    requirePasskey(route, { action: 'approvePasskey' }),
  ),
  ...form(`${passkeyAdminPath}/:id/retrait`, administrator, removeForm).map((route) =>
    requirePasskey(route, { action: 'removePasskey' }),
  ),
];
