import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn } from '#kit/http/route-line.ts';
import { sessionsPath } from '../core/session.rules.ts';
import type { IdentityProvider } from '../oidc/provider.rules.ts';
import { accountForm, confirmEmailForm } from './account.page.tsx';
import { endSessionsForm, showSessions } from './sessions.page.tsx';

export const accountRoutes = (provider: IdentityProvider | null): readonly Route[] => [
  ...form('/mon-compte', signedIn(), accountForm),
  ...form('/mon-compte/adresse/:token', signedIn(), confirmEmailForm),
  at('GET', sessionsPath, signedIn(), showSessions(provider)),
  at('POST', `${sessionsPath}/fin`, signedIn(), endSessionsForm.postOn(showSessions(provider))),
  at('POST', `${sessionsPath}/:id/fin`, signedIn(), endSessionsForm.postOn(showSessions(provider))),
];
