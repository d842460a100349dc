import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { arrangeForm, keepForm, loadFindings, titleForm } from './forms.page.ts';
import { findingsPath, publicFindingPath } from './kept.rules.ts';
import { showFinding } from './public.page.tsx';
import { drawFindings } from './team.page.tsx';

const team = those(registerPermissions, 'register.configure');

const post = byField('act', {
  keep: keepForm.postOn(drawFindings),
  arrange: arrangeForm.postOn(drawFindings),
  title: titleForm.postOn(drawFindings),
});

export const findingRoutes: readonly Route[] = [
  at('GET', findingsPath, team, async (visit) => drawFindings(visit, await loadFindings(visit))),
  at('POST', findingsPath, team, post),
  at('GET', publicFindingPath(':key'), everybody(), showFinding),
];
