import type { Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { missionPath, runsMission } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import type { Mission } from '../core/model.rules.ts';
import { findMission } from './queries.ts';

/** The mission in the address, for whoever runs it. */
export async function ownMission(visit: Visit, options?: { withdrawn: true }): Promise<Mission> {
  const mission = await findMission(visit.ctx, visit.params['slug'], options);
  return found(mission && runsMission(actionContextOf(visit), mission) ? mission : null);
}

export function crumbsTo(mission: Mission, lang: Lang): Crumb[] {
  return missionCrumbs(lang, mission, { path: missionPath(mission), label: mission.name[lang] });
}
