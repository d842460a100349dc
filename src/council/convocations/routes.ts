import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { convocationPermissions, councilPermissions } from '../core/permissions.ts';
import { forChair } from '../sittings/request.page.ts';
import { cancelForm } from './cancel.page.tsx';
import { copyForm } from './copies.page.tsx';
import { downloadConvenedPiece, showFrozenAgenda } from './files.page.ts';
import { postHandover, postLateConvocations } from './follow-up.page.tsx';
import { downloadConvocation } from './letter.page.ts';
import { showConvocations } from './list.page.tsx';
import { postReading, postReply, showOwnConvocation } from './member.page.tsx';
import { newDateForm, secondConvocationForm } from './reconvene.page.tsx';
import { convocationScreens } from './send.page.tsx';
import { rulingForm } from './urgency.page.tsx';
import type { WithheldNames } from './withheld-names.page.tsx';

const prepare = those(convocationPermissions, 'sitting.prepare');
const sitting = '/conseil/seances/:slug';
const cancel = those(convocationPermissions, 'sitting.cancel');
const ruling = those(councilPermissions, 'sitting.chair');
const answer = those(convocationPermissions, 'convocation.answer');

export const convocationRoutes: readonly Route[] = [
  at('GET', '/conseil/convocations', everybody(), showConvocations),
  at('GET', `${sitting}/convocation.pdf`, prepare, downloadConvocation),
  at(
    'POST',
    `${sitting}/convocation/remises/:seat`,
    those(convocationPermissions, 'sending.follow'),
    postHandover,
  ),
  at(
    'POST',
    `${sitting}/convocation/complement`,
    those(convocationPermissions, 'sending.follow'),
    postLateConvocations,
  ),
  ...form(`${sitting}/convocation/copie`, prepare, copyForm),
  ...form(`${sitting}/seconde-convocation`, prepare, secondConvocationForm),
  ...form(`${sitting}/annulation`, cancel, cancelForm),
  at(
    'POST',
    `${sitting}/annulation/remises/:seat`,
    those(convocationPermissions, 'sending.follow'),
    postHandover,
  ),
  ...form(`${sitting}/nouvelle-date`, prepare, newDateForm),
  at('GET', `${sitting}/urgence`, ruling, forChair(rulingForm.show)),
  at('POST', `${sitting}/urgence`, ruling, forChair(rulingForm.post)),
  at('GET', `${sitting}/ma-convocation`, answer, showOwnConvocation),
  at('POST', `${sitting}/ma-convocation/lecture`, answer, postReading),
  at('POST', `${sitting}/ma-convocation/reponse`, answer, postReply),
  at('GET', `${sitting}/ordre-du-jour.json`, everybody(), showFrozenAgenda),
  at('GET', `${sitting}/points/:rank/pieces/:id`, everybody(), downloadConvenedPiece),
  at('GET', '/convocations/:token', everybody(), showOwnConvocation),
  at('POST', '/convocations/:token/lecture', everybody(), postReading),
  at('POST', '/convocations/:token/reponse', everybody(), postReply),
];

export function sendingRoutes(withheldNames: WithheldNames): Route[] {
  const { show, post } = convocationScreens(withheldNames);
  return [
    at('GET', `${sitting}/convocation`, prepare, show),
    at('POST', `${sitting}/convocation`, prepare, post),
  ];
}
