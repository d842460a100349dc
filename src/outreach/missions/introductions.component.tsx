import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { missionIntroductions, registerPermissions } from '#register/public.ts';
import type { Mission } from '../core/model.rules.ts';
import { missionIntroductionWords } from './messages.ts';

const counts = ['accepted', 'answered', 'meeting', 'contract', 'investment'] as const;

export type Introductions = Awaited<ReturnType<typeof missionIntroductions>>;

/** The introductions tied to a mission. A territory's team also gets its own counts, however small. */
export function readIntroductions({ ctx, viewer }: Visit, mission: Mission): Promise<Introductions> {
  const territoryIds = viewer.mandates
    .map((one) => one.organisationId)
    .filter((id) => mayWithAny(viewer, registerPermissions, 'actor.edit', id));
  return missionIntroductions(ctx, mission.slug, territoryIds);
}

export function introductionResults(
  { ctx, lang }: Visit,
  mission: Mission,
  { published, own }: Introductions,
): VNode | null {
  const w = inLang(missionIntroductionWords, lang);
  if (published.accepted === 0) return null;
  // Before the trip, a request without an outcome is no result for the public.
  if (civilDay(ctx.now()) < mission.startsOn && published.answered === 0 && own.accepted === 0) return null;
  return (
    <DataTable
      caption={w.title}
      note={w.note(formatDay(ctx.now(), lang))}
      rows={counts}
      columns={[
        { head: w.result, cell: (key) => w[key] },
        {
          head: w.number,
          num: true,
          cell: (key) => {
            const count = published[key];
            return count === null ? w.withheld : formatNumber(count, lang);
          },
        },
        own.accepted > 0 && { head: w.own, num: true, cell: (key) => formatNumber(own[key], lang) },
      ]}
    />
  );
}
