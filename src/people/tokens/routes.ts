import type { Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import { tokensPath } from './rules.ts';
import { revokeForm, showTokens, tokenForm } from './tokens.page.tsx';

export const tokenRoutes: readonly Route[] = [
  at('GET', tokensPath, signedIn(), showTokens),
  at('POST', tokensPath, signedIn(), tokenForm.postOn(showTokens)),
  at('POST', `${tokensPath}/:id/revocation`, signedIn(), revokeForm.postOn(showTokens)),
];
