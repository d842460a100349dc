import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { FindCohorts } from '../directory/marks.rules.ts';
import { type FindOutdated, summariesForm } from './page.tsx';

export function translationRoutes(
  firsts: readonly FindCohorts[],
  findOutdated: FindOutdated,
): readonly Route[] {
  return form(
    '/territoire/traductions',
    those(registerPermissions, 'actor.edit'),
    summariesForm(firsts, findOutdated),
  );
}
