import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { championPickPath } from '#register/public.ts';
import { rankingPath } from '../core/paths.rules.ts';
import { championsPermissions } from '../core/permissions.ts';
import { pickForm, type SelectionReader } from './pick.page.ts';
import { rankingForm } from './ranking.page.tsx';

export function startRoutes(readSelection: SelectionReader): readonly Route[] {
  const team = those(championsPermissions, 'champions.territory');
  return [
    ...form(championPickPath, team, pickForm(readSelection)),
    ...form(rankingPath('territory'), team, rankingForm),
    ...form(rankingPath('programme'), those(championsPermissions, 'champions.programme'), rankingForm),
  ];
}
