import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import { postDiscard } from '#kit/http/unsent/after-post.ts';
import { discardPath } from '#kit/http/unsent/names.ts';
import { postEnterAs, showEnterAs } from './demo.page.tsx';
import {
  type OtherSignIn,
  postLeave,
  postMandateChoice,
  postSignIn,
  postUseLink,
  showLinkSent,
  showSignIn,
  showUseLink,
} from './session.page.tsx';

export const signInRoutes = (others: readonly OtherSignIn[]): readonly Route[] => [
  at('GET', '/entrer-comme', everybody(), showEnterAs),
  at('POST', '/entrer-comme', everybody(), postEnterAs, { unconfirmed: true }),
  at('POST', '/mandat', signedIn(), postMandateChoice, { unconfirmed: true }),
  at('POST', '/sortie', everybody(), postLeave),
  at('POST', discardPath, everybody(), postDiscard, { unconfirmed: true }),
  at('GET', '/connexion', everybody(), showSignIn(others)),
  at('POST', '/connexion', everybody(), postSignIn(others)),
  at('GET', '/connexion/envoi', everybody(), showLinkSent),
  at('GET', '/connexion/:token', everybody(), showUseLink),
  at('POST', '/connexion/:token', everybody(), postUseLink, { unconfirmed: true }),
];
