import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { convocationPermissions } from '../core/permissions.ts';

const prepare = those(convocationPermissions, 'sitting.prepare');

export function papersRoutes(take: Screen): readonly Route[] {
  return [at('POST', '/conseil/seances/:slug/preparation/textes-recus', prepare, take)];
}
