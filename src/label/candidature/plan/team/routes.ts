import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { lifePermissions } from '../../../core/permissions.ts';
import { teamPage } from './page.tsx';
import { postForm } from './post.page.tsx';
import { teamPath } from './rules.ts';

const editors = those(lifePermissions, 'follow-up.write');

export const planTeamRoutes: readonly Route[] = [
  ...form(teamPath(':slug'), editors, teamPage),
  ...form(teamPath(':slug', ':id'), editors, postForm),
];
