import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatHour } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { RowBar } from '#kit/ui/record/parts-bar.tsx';
import { deliberationPermissions } from '../core/permissions.ts';
import { memberBy, speechesOf } from '../minutes/build.rules.ts';
import type { MinutesSpeech } from '../minutes/minutes.rules.ts';
import { speechKinds } from '../minutes/phrases.rules.ts';
import { findMinutes } from '../minutes/queries.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { ItemProps } from '../sittings/props.component.ts';
import { debateRecordWords } from './messages.ts';
import { takesPositions } from './rules.ts';

function capacityOf({ kind, group }: MinutesSpeech, lang: Lang): string {
  if (group === null) return speechKinds[kind][lang];
  return kind === 'group' ? group : `${group}, ${speechKinds[kind][lang]}`;
}

function durationOf({ seconds }: MinutesSpeech): string {
  return `${Math.floor(seconds / 60)}\u00a0min\u00a0${String(seconds % 60).padStart(2, '0')}\u00a0s`;
}

/** The speeches that were timed in public. It gives only the names that the sitting's seats have. */
export async function timedSpeeches(
  { ctx, lang }: Visit,
  sitting: SittingNow,
  item: ItemNow,
): Promise<VNode | null> {
  if (item.interventions.length === 0) return null;
  const people = sitting.seats.flatMap((seat) => (seat.substitute ? [seat, seat.substitute] : [seat]));
  const names = new Map(people.flatMap(({ personId, name }) => (name ? [[personId, name] as const] : [])));
  const { presences } = (await findMinutes(ctx, { id: sitting.id })).record;
  const speeches = speechesOf(sitting, item, memberBy({ sitting, names, presences }));
  if (speeches.length === 0) return null;
  const w = inLang(debateRecordWords, lang);
  const longest = Math.max(...speeches.map(({ seconds }) => seconds));
  return (
    <Card id="speeches" title={w.speeches}>
      <DataTable
        id="speeches-caption"
        caption={w.speechesCaption}
        hideCaption
        dense
        rows={speeches}
        columns={[
          { head: w.speaker, cell: (one) => one.speaker },
          { head: w.capacity, cell: (one) => capacityOf(one, lang) },
          { head: w.start, cell: (one) => formatHour(one.at, lang) },
          {
            head: w.duration,
            cell: (one) => (
              <>
                {durationOf(one)}
                <RowBar
                  parts={[
                    { value: one.seconds, tone: 'medium' },
                    { value: longest - one.seconds, tone: 'rest' },
                  ]}
                />
              </>
            ),
          },
        ]}
      />
    </Card>
  );
}

/** Leads the clerk to the positions of the resolution with this slug. */
export function PositionsLink({
  visit,
  sitting,
  item,
  slug,
}: ItemProps & { readonly slug: string }): VNode | null {
  const isClerk = mayWithAny(
    visit.viewer,
    deliberationPermissions,
    'deliberation.complete',
    sitting.assembly.organisationId,
  );
  if (!isClerk || !takesPositions(sitting, item)) return null;
  return (
    <p>
      <a href={visit.href(`/conseil/deliberations/${slug}/positions`)}>
        {debateRecordWords.edit[visit.lang]}
      </a>
    </p>
  );
}
