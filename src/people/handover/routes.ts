import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { colleaguesPath, handoverPath, handoverPermissions } from '../mandates/handover.rules.ts';
import { handoverForm, showColleagues } from './page.tsx';

const colleagues = those(handoverPermissions, 'files.hand_over');

export function handoverRoutes(sources: Parameters<typeof handoverForm>[0]): Route[] {
  return [
    at('GET', colleaguesPath, colleagues, showColleagues),
    ...form(handoverPath(':id'), colleagues, handoverForm(sources)),
  ];
}
