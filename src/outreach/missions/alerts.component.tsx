// What changed elsewhere, and needs a decision from the mission's team.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { missionPath } from '../core/access.rules.ts';
import { fundingAward, type Mission, type MissionPlan } from '../core/model.rules.ts';
import { missionWords } from './messages.ts';
import { isComing } from './news.component.ts';
import { archivedMembers } from './recipients.queries.ts';
import { looksLikeSameTrip, mayReceive } from './withdrawn.queries.ts';

/** `others` are the team's other missions. */
export async function missionAlerts(
  visit: Visit,
  mission: Mission,
  others: readonly MissionPlan[],
): Promise<VNode[]> {
  const { lang } = visit;
  const w = inLang(missionWords, lang);
  const path = missionPath(mission);
  const alerts: { text: string; path: string; label: string }[] = others
    .filter((one) => looksLikeSameTrip(mission, one))
    .map((one) => ({
      text: w.sameTrip(one.name[lang]),
      path: `${missionPath(mayReceive(mission, one) ? mission : one)}/fusion`,
      label: w.merge,
    }));
  if (isComing(visit, mission)) {
    if (mission.award && !fundingAward(mission))
      alerts.push({ text: w.awardCancelled, path: `${path}/annulation`, label: w.withdraw });
    const names = (await archivedMembers(visit.ctx, mission)).map((one) => one.name);
    if (names.length > 0)
      alerts.push({ text: w.archived(names.join(', ')), path: `${path}/retrait`, label: w.leave });
  }
  return alerts.map((one) => (
    <Notice key={one.text} kind="warning" text={one.text}>
      <p>
        <a href={visit.href(one.path)}>{one.label}</a>
      </p>
    </Notice>
  ));
}
