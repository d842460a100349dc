import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { memberPermissions } from '../core/permissions.ts';
import { legalProfileCorrection } from './page.ts';

export const legalProfileRoutes: readonly Route[] = [
  ...form('/conseil/assemblee/correction', those(memberPermissions, 'members.keep'), legalProfileCorrection),
];
