import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { delegatePickPath } from '#register/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { type SelectionReader, tableMissionForm } from './page.ts';

export function tableMissionRoutes(readSelection: SelectionReader): readonly Route[] {
  return form(delegatePickPath, those(outreachPermissions, 'mission.own'), tableMissionForm(readSelection));
}
