import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { publicPath, queuePath, submissionForm } from './form.page.tsx';
import { submissionList } from './queue.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const submissionRoutes: readonly Route[] = [
  at('GET', publicPath, everybody(), submissionForm.show),
  at('POST', publicPath, everybody(), submissionForm.post, { mailsStrangers: true }),
  ...listRoutes(queuePath, { readers: edit, load: submissionList }),
];
