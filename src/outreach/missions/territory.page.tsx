import { Corrections } from '#evidence/parts.tsx';
import { withdrawalsOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { missionPath, newMissionPath, outreachPermissions } from '../core/access.rules.ts';
import { words } from '../core/messages.ts';
import type { MissionPlan } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { missionWords } from './messages.ts';
import { listMissions } from './queries.ts';

/** GET /territoire/missions: the missions that a territory runs itself. */
export const showOwnMissions: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(missionWords, lang);
  const { id } = found(ctx.territory);
  const isOwn = (one: MissionPlan): boolean => one.owner?.id === id;
  const isTeam = mayWithAny(visit.viewer, outreachPermissions, 'mission.own', id);
  const paths = isTeam ? (await listMissions(ctx, { withdrawn: true })).filter(isOwn).map(missionPath) : [];
  const withdrawals = paths.length > 0 ? await withdrawalsOf(ctx, 'outreach/mission') : [];
  const newPath = `${newMissionPath}?pour=${id}`;
  return page(visit, {
    title: words.ownMissions[lang],
    heading: { lead: w.ownLead },
    actions: [isTeam && { path: newPath, label: w.create, main: true }],
    body: (
      <>
        <PagedTable
          visit={visit}
          id="page"
          caption={w.all}
          hideCaption
          empty={{
            title: w.noneOwn,
            text: w.noneOwnHint,
            action: isTeam && { href: visit.href(newPath), label: w.createFirst },
          }}
          rows={(await listMissions(ctx)).filter(isOwn)}
          columns={[
            { head: w.one, cell: (one) => <a href={visit.href(missionPath(one))}>{one.name[lang]}</a> },
            { head: w.whereAndWhen, text: true, cell: (one) => whereAndWhen(one, lang) },
          ]}
        />
        <Corrections
          visit={visit}
          corrections={withdrawals.filter((one) => paths.includes(one.listedOn))}
          caption="withdrawals"
          mayEdit
        />
      </>
    ),
  });
};
