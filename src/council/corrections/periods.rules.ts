// A member's attendance as the clerk reads and types it: periods of presence, and who held their proxy in between.
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { momentsOf } from '../minutes/build.rules.ts';
import type { CorrectedAttendance, ProxyNow, SeatNow, SittingNow } from '../model/sitting.rules.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { linePhrases } from './lines.rules.ts';

export interface Period {
  /** Null: from the opening. */
  readonly from: Date | null;
  /** Null: until the end. */
  readonly to: Date | null;
  /** The seat that held the proxy after the departure. */
  readonly holderId: string | null;
}

export interface Attendance {
  /** The seat that held the proxy until the first arrival, or throughout. */
  readonly holderId: string | null;
  readonly periods: readonly Period[];
}

/** When the sitting opened, or was found without quorum; null before. */
export function startOf(sitting: SittingNow): Date | null {
  const { openedAt, lackOfQuorumAt } = momentsOf(sitting);
  return openedAt ?? lackOfQuorumAt;
}

export function attendanceOf({ sitting, past }: HeldSitting, seatId: string, start: Date): Attendance {
  const spans: { from: Date; to: Date | null }[] = [];
  for (const step of past.presences.filter((one) => one.seatId === seatId)) {
    const open = spans.at(-1)?.to === null ? spans.at(-1) : undefined;
    if (open && step.kind === 'left') open.to = step.at;
    if (!open && step.kind === 'arrived') spans.push({ from: step.at, to: null });
  }
  const kept = spans.filter((one) => one.to === null || one.to > start);
  const holderBetween = (from: Date, to: Date | undefined): string | null =>
    sitting.proxies.findLast(
      (one) =>
        one.grantorSeatId === seatId && (!to || one.givenAt < to) && (!one.endedAt || one.endedAt > from),
    )?.holderSeatId ?? null;
  const [first] = kept;
  return {
    holderId: first && first.from <= start ? null : holderBetween(start, first?.from),
    periods: kept.map(({ from, to }, index) => ({
      from: from > start ? from : null,
      to,
      holderId: to && holderBetween(to, kept[index + 1]?.from),
    })),
  };
}

export function statusOf({ periods, holderId }: Attendance): 'present' | 'represented' | 'absent' {
  if (periods.length > 0) return 'present';
  return holderId === null ? 'absent' : 'represented';
}

/** « Présence, arrivée à 18:40, départ à 20:05 ». */
export function attendanceWords(attendance: Attendance): Said {
  const said = (lang: 'fr' | 'en'): string =>
    [
      linePhrases[statusOf(attendance)][lang],
      ...attendance.periods.flatMap(({ from, to }) => [
        from && linePhrases.arrivedAt[lang](formatHour(from, lang)),
        to && linePhrases.leftAt[lang](formatHour(to, lang)),
      ]),
    ]
      .filter(Boolean)
      .join(', ');
  return { fr: said('fr'), en: said('en') };
}

export function holdersOf({ holderId, periods }: Attendance): string[] {
  return [holderId, ...periods.map((one) => one.holderId)].filter((id) => id !== null);
}

/** The arrivals, departures and proxies that replace those recorded for this seat. */
export function entryOf(
  { sitting, past }: HeldSitting,
  seat: SeatNow,
  { holderId, periods }: Attendance,
  start: Date,
): CorrectedAttendance {
  const arrivals = past.presences.filter((one) => one.seatId === seat.id && one.kind === 'arrived');
  const recorded = sitting.proxies.filter((one) => one.grantorSeatId === seat.id);
  const absences = [
    { holder: periods[0]?.from === null ? null : holderId, from: start, to: periods[0]?.from ?? null },
    ...periods.map((one, index) => ({
      holder: one.holderId,
      from: one.to,
      to: periods[index + 1]?.from ?? null,
    })),
  ];
  const unused = new Set(recorded);
  const proxies = absences.flatMap(({ holder, from, to }): ProxyNow[] => {
    if (holder === null || from === null) return [];
    const known = [...unused].findLast((one) => one.holderSeatId === holder && (!to || one.givenAt < to));
    if (known) unused.delete(known);
    const revokedAt = known?.state === 'revoked' ? known.endedAt : null;
    const isRevoked = revokedAt !== null && revokedAt > from && (!to || revokedAt < to);
    const ended = to ? 'lapsed' : 'in_force';
    return [
      {
        id: newId(from),
        grantorSeatId: seat.id,
        holderSeatId: holder,
        writtenOn: civilDay(start),
        consecutive: 1,
        illness: 'none',
        origin: 'secretariat',
        ...known,
        givenAt: from,
        state: isRevoked ? 'revoked' : ended,
        endedAt: isRevoked ? revokedAt : to,
      },
    ];
  });
  return {
    seatId: seat.id,
    replaces: seat.presenceEvents,
    steps: periods.flatMap(({ from, to }, index) => [
      { kind: 'arrived' as const, at: from ?? start, substituteId: arrivals[index]?.substituteId ?? null },
      ...(to ? [{ kind: 'left' as const, at: to }] : []),
    ]),
    replacedProxies: recorded.map((one) => one.id),
    proxies,
  };
}
