import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { countingPath } from '#register/actors/core/counting.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { countingForm } from './form.page.ts';
import { countingFormPath, countingList, showCounting } from './list.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const countingRoutes: readonly Route[] = [
  at('GET', countingPath, edit, showCounting),
  ...listRoutes(countingPath, { readers: edit, load: countingList }),
  ...form(countingFormPath, edit, countingForm),
];
