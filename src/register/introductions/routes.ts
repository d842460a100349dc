import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '../core/permissions.ts';
import { requestForm } from './form.page.ts';
import { introductionList, queuePath } from './queue.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const introductionRoutes: readonly Route[] = [
  at('GET', '/acteurs/:slug/mise-en-relation', everybody(), requestForm.show),
  at('POST', '/acteurs/:slug/mise-en-relation', everybody(), requestForm.post, { mailsStrangers: true }),
  ...listRoutes(queuePath, { readers: edit, load: introductionList }),
];
