import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { callPermissions } from '../../core/permissions.ts';
import { postSignUps, showSignUps } from './page.tsx';

const office = those(callPermissions, 'call.publish');

export const signUpRoutes: readonly Route[] = [
  at('GET', '/appels/:slug/inscriptions', office, showSignUps),
  at('POST', '/appels/:slug/inscriptions', office, postSignUps),
];
