import type { Route } from '#kit/http/route.ts';
import type { PinnedIssuers } from './credentials/check.page.tsx';
import { credentialRoutes } from './credentials/routes.ts';

export function proofRoutes(pinned: PinnedIssuers): Route[] {
  return credentialRoutes(pinned);
}
