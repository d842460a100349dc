import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { importPermissions } from '../core/permissions.ts';
import { type ProfileSection, showActor } from './profile.page.tsx';
import { choiceForm, showValues } from './values.page.tsx';

const choose = those(importPermissions, 'value.choose');
const steady = { steady: true } as const;

export const profileRoutes = (sections: readonly ProfileSection[]): readonly Route[] => [
  at('GET', '/acteurs/:slug/valeurs', everybody(), showValues, { steady: true }),
  ...form('/acteurs/:slug/valeurs/:field', choose, choiceForm),
  at('GET', '/acteurs/:slug', everybody(), (visit) => showActor(visit, sections), steady),
];
