// Lays corrections over what was recorded. Actions, the replay and the votes file read the record without them.
import type { Correction, ItemNow, ProxyNow, SittingNow } from '../model/sitting.rules.ts';
import type { HeldSitting, PresenceStep } from './history.rules.ts';

export function correctionsPath(sittingSlug: string): string {
  return `/conseil/seances/${sittingSlug}/rectificatifs`;
}

/** A committee's votes are its members' own, and the funding counts them again: they take no correction. */
export function isCorrectable({ assembly, personalVotes, transitions }: SittingNow): boolean {
  const hasBegun = transitions.some((one) => one.event === 'open' || one.event === 'record_lack_of_quorum');
  return hasBegun && assembly.openTo === 'everybody' && !personalVotes;
}

export function correctedHeld(
  { sitting, past }: HeldSitting,
  corrections: readonly Correction[],
): HeldSitting {
  return {
    sitting: correctedSitting(sitting, corrections),
    past: { ...past, presences: correctedPresences(past.presences, corrections) },
  };
}

export function correctedSitting(sitting: SittingNow, corrections: readonly Correction[]): SittingNow {
  return corrections.length === 0 ? sitting : { ...corrections.reduce(withCorrection, sitting), corrections };
}

function withCorrection(sitting: SittingNow, correction: Correction): SittingNow {
  const { attendance } = correction;
  const items = sitting.items.map((item) => correctedItem(item, correction));
  if (!attendance) return { ...sitting, items };
  const last = attendance.steps.at(-1);
  const seats = sitting.seats.map((seat) =>
    seat.id === attendance.seatId && seat.presenceEvents === attendance.replaces
      ? {
          ...seat,
          presence: last?.kind === 'arrived' ? ('present' as const) : ('absent' as const),
          since: last?.at ?? null,
        }
      : seat,
  );
  // A proxy that was still in force may have ended since.
  const today = (proxy: ProxyNow): ProxyNow => {
    const recorded = sitting.proxies.find((one) => one.id === proxy.id);
    return proxy.endedAt === null && recorded?.endedAt && recorded.endedAt > correction.at
      ? { ...proxy, state: recorded.state, endedAt: recorded.endedAt }
      : proxy;
  };
  const others = sitting.proxies.filter((one) => !attendance.replacedProxies.includes(one.id));
  return { ...sitting, items, seats, proxies: [...others, ...attendance.proxies.map(today)] };
}

function correctedItem(item: ItemNow, correction: Correction): ItemNow {
  const { votes = [], quorums = [], heading } = correction;
  const own = heading?.itemId === item.id ? heading : null;
  return {
    ...item,
    title: own?.title ?? item.title,
    object: own?.object ?? item.object,
    withoutVote: item.withoutVote && {
      ...item.withoutVote,
      wording: own?.wording ?? item.withoutVote.wording,
    },
    votes: item.votes.map((vote) => ({ ...vote, ...votes.find((one) => one.id === vote.id) })),
    quorum: item.quorum.map(
      (found, index) => quorums.find((one) => one.itemId === item.id && one.index === index)?.found ?? found,
    ),
    amendments: item.amendments.map((one) => correctedItem(one, correction)),
  };
}

/** The arrivals and departures as corrected, in the order of time. */
export function correctedPresences(
  recorded: readonly PresenceStep[],
  corrections: readonly Pick<Correction, 'attendance'>[],
): readonly PresenceStep[] {
  const latest = new Map(corrections.flatMap(({ attendance: one }) => (one ? [[one.seatId, one]] : [])));
  if (latest.size === 0) return recorded;
  const bySeat = Map.groupBy(recorded, (step) => step.seatId);
  const corrected = [...latest.values()].flatMap(({ seatId, steps, replaces }) => [
    ...steps.map((step) => ({ ...step, seatId })),
    ...(bySeat.get(seatId) ?? []).slice(replaces),
  ]);
  return [...recorded.filter((step) => !latest.has(step.seatId)), ...corrected].toSorted(
    (a, b) => a.at.getTime() - b.at.getTime(),
  );
}
