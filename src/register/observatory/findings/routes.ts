import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { arrangeForm, keepForm, loadFindings, titleForm } from './forms.page.ts';
import { findingsPath, publicFindingPath } from './kept.rules.ts';
import { showFinding } from './public.page.tsx';
import { drawFindings } from './team.page.tsx';

const team = those(registerPermissions, 'register.configure');

export function findingRoutes(offers: Parameters<typeof drawFindings>[2]): Route[] {
  const show = async (visit: Visit): Promise<Response> =>
    drawFindings(visit, await loadFindings(visit), offers);
  const post = byField('act', {
    keep: keepForm.postOn(show),
    arrange: arrangeForm.postOn(show),
    title: titleForm.postOn(show),
    ...Object.fromEntries(offers.flatMap(({ act, postOn }) => (postOn ? [[act, postOn(show)]] : []))),
  });
  return [
    at('GET', findingsPath, team, show, { job: 'when slow' }),
    at('POST', findingsPath, team, post, { job: true }),
    at('GET', publicFindingPath(':key'), everybody(), showFinding),
  ];
}
