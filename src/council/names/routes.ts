import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { memberPermissions } from '../core/permissions.ts';
import { nameCorrection, showNames } from './page.tsx';

const keep = those(memberPermissions, 'members.keep');

export const nameRoutes: readonly Route[] = [
  at('GET', '/conseil/noms', keep, showNames),
  ...form('/conseil/noms/:id', keep, nameCorrection),
];
