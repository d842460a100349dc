import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '../core/permissions.ts';
import { correctionForm, publicPath, queuePath, submissionForm } from './form.page.tsx';
import { decisionForm, showSubmissions, submissionList, undoForm } from './queue.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const submissionRoutes: readonly Route[] = [
  at('GET', publicPath, everybody(), submissionForm.show),
  at('POST', publicPath, everybody(), submissionForm.post, { mailsStrangers: true }),
  at('GET', queuePath, edit, showSubmissions),
  ...listRoutes(queuePath, { readers: edit, load: submissionList }),
  ...form(`${queuePath}/selection/decision`, edit, decisionForm),
  at('POST', `${queuePath}/annulation`, edit, undoForm.postOn(showSubmissions)),
  ...form(`${queuePath}/:id`, edit, correctionForm),
];
