import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import {
  finish,
  type ProviderScreen,
  postUnlink,
  signOutAt,
  startLinking,
  startSignIn,
} from './oidc.page.tsx';
import type { IdentityProvider } from './provider.rules.ts';

export function oidcRoutes(provider: IdentityProvider | null): readonly Route[] {
  const ifConfigured =
    (screen: ProviderScreen): Screen =>
    (visit) =>
      screen(visit, found(provider));
  return [
    at('GET', '/connexion/oidc', everybody(), ifConfigured(startSignIn)),
    at('GET', '/connexion/oidc/retour', everybody(), ifConfigured(finish)),
    at('GET', '/sortie/oidc', everybody(), signOutAt(provider)),
    at('POST', '/mon-compte/identites', signedIn(), ifConfigured(startLinking), { unconfirmed: true }),
    at('POST', '/mon-compte/identites/:id/retrait', signedIn(), postUnlink),
  ];
}
