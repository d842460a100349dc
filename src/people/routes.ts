import type { Route } from '#kit/http/route.ts';
import { accountRoutes } from './account/routes.ts';
import { functionsRoutes } from './functions/routes.ts';
import { letterheadRoutes } from './letterhead/routes.ts';
import { mandatesRoutes } from './mandates/routes.ts';
import { oidcSignIn } from './oidc/oidc.page.tsx';
import type { IdentityProvider } from './oidc/provider.rules.ts';
import { oidcRoutes } from './oidc/routes.ts';
import { outboxRoutes } from './outbox/routes.ts';
import { passkeyRoutes } from './passkeys/routes.ts';
import { passkeySignIn } from './passkeys/sign-in.page.tsx';
import { privacyRoutes } from './privacy/routes.ts';
import { signInRoutes } from './sign-in/routes.ts';
import { tokenRoutes } from './tokens/routes.ts';

export const peopleRoutes = (provider: IdentityProvider | null): readonly Route[] => [
  ...signInRoutes([oidcSignIn(provider), passkeySignIn]),
  ...passkeyRoutes,
  ...oidcRoutes(provider),
  ...accountRoutes(provider),
  ...tokenRoutes,
  ...outboxRoutes,
  ...privacyRoutes,
  ...mandatesRoutes,
  ...functionsRoutes,
  ...letterheadRoutes,
];
