import type { ClosedSessionNow, InterventionNow, ItemNow, SittingNow } from './sitting.rules.ts';
import { speechStateOf } from './speech-state.rules.ts';

// What was decided in closed session is public. Who spoke there, when and for how long is not (L2121-18 CGCT).

type ClosedSessions = Pick<SittingNow, 'closedSessions'>;

/** The sitting as the public may read it. Every public page and file of a sitting starts from this. */
export function publicSitting(sitting: SittingNow): SittingNow {
  if (grantedOf(sitting).length === 0) return sitting;
  const publicItem = (item: ItemNow): ItemNow => ({
    ...item,
    interventions: publicSpeeches(sitting, item),
    amendments: item.amendments.map(publicItem),
  });
  return { ...sitting, items: sitting.items.map(publicItem) };
}

/** The speeches of an item, each reduced to the part that the public heard. */
export function publicSpeeches(
  sitting: ClosedSessions,
  item: Pick<ItemNow, 'interventions'>,
): readonly InterventionNow[] {
  return grantedOf(sitting).reduce(
    (speeches, closed) => speeches.flatMap((speech) => outside(closed, speech) ?? []),
    item.interventions,
  );
}

/** Whether a closed session covered some of the time between an item's opening and its end. */
export function wasInClosedSession(
  sitting: ClosedSessions,
  { openedAt, changedAt }: Pick<ItemNow, 'openedAt' | 'changedAt'>,
): boolean {
  if (openedAt === null) return false;
  return grantedOf(sitting).some(
    ({ at, endedAt }) => at <= (changedAt ?? at) && (endedAt === null || openedAt < endedAt),
  );
}

function grantedOf({ closedSessions }: ClosedSessions): ClosedSessionNow[] {
  return closedSessions.filter((one) => one.result === 'granted');
}

/** The speech without what happened during this closed session; null when nothing of it is left. */
function outside({ at, endedAt }: ClosedSessionNow, speech: InterventionNow): InterventionNow | null {
  const before = speech.events.filter((event) => event.at < at);
  const after = speech.events.filter((event) => endedAt !== null && event.at >= endedAt);
  const last = speech.events.filter((event) => event.at >= at && !after.includes(event)).at(-1);
  if (!last) return speech;
  const state = speechStateOf({ events: [last] });
  const reopened = state === 'running' && endedAt !== null;
  const later = reopened
    ? [{ ...last, kind: 'resumed', at: endedAt, becauseOf: null } as const, ...after]
    : after;
  if (before.length > 0) {
    const stop = { ...last, kind: state === 'ended' ? 'ended' : 'paused', at, becauseOf: null } as const;
    const isPausedAlready = stop.kind === 'paused' && speechStateOf({ events: before }) === 'paused';
    return { ...speech, events: [...before, ...(isPausedAlready ? [] : [stop]), ...later] };
  }
  const [first, ...rest] = later;
  if (first?.kind !== 'resumed') return null;
  return { ...speech, events: [{ ...first, kind: 'started', becauseOf: null }, ...rest] };
}
