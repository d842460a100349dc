import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { comparisonPath } from './comparison.rules.ts';
import { showComparison } from './page.tsx';
import { peersForm } from './peers.page.ts';

const team = those(registerPermissions, 'actor.edit');

export const benchmarkRoutes: readonly Route[] = [
  at('GET', comparisonPath, team, showComparison),
  at('POST', comparisonPath, team, peersForm.postOn(showComparison)),
];
