import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { importPermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { recordForms } from '../panel/forms.page.ts';
import { type ProfileAdditions, showActor } from './profile.page.tsx';
import { choiceForm, showValues } from './values.page.tsx';

const choose = those(importPermissions, 'value.choose');
const steady = { steady: true } as const;

export function profileRoutes(added: ProfileAdditions): readonly Route[] {
  const show: Screen = (visit) => showActor(visit, added);
  return [
    at('GET', '/acteurs/:slug/valeurs', everybody(), showValues, steady),
    ...form('/acteurs/:slug/valeurs/:field', choose, choiceForm),
    at('GET', '/acteurs/:slug', everybody(), show, steady),
    at('POST', '/acteurs/:slug', those(registerPermissions, 'actor.edit'), recordForms(show)),
  ];
}
