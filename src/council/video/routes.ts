import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { semesterForm } from './semester.page.tsx';

const semester = those(convocationPermissions, 'semester.choose');

export const videoRoutes: readonly Route[] = form('/conseil/regles/semestre', semester, semesterForm);
