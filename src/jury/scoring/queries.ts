import { sql } from 'kysely';
import { readLink } from '#people/public.ts';
import type { CallKind, JuryCall, Reader } from '../model/call.rules.ts';
import { jurorLinkKind } from '../panels/link-kind.rules.ts';
import { withSecondRounds } from '../panels/second-round.queries.ts';

/** A juror's place on one jury. */
export interface Seat {
  readonly jurorId: string;
  readonly kind: CallKind;
  readonly call: JuryCall;
}

interface SeatRow {
  readonly jurorId: string;
  readonly subject: string;
}

const seated = sql`select juror.id as "jurorId", panel.subject from jury.juror
  join jury.panel on panel.id = juror.panel_id where juror.removed_at is null and juror.email is not null`;

async function withCalls(ctx: Reader, kinds: readonly CallKind[], rows: readonly SeatRow[]): Promise<Seat[]> {
  const seats: Seat[] = [];
  for (const kind of rows.length === 0 ? [] : kinds) {
    const calls = new Map(withSecondRounds(await kind.calls(ctx)).map((call) => [call.subject, call]));
    for (const { jurorId, subject } of rows) {
      const call = calls.get(subject);
      if (call) seats.push({ jurorId, kind, call });
    }
  }
  return seats;
}

/** Null for a link that is unknown or expired, or whose juror was removed or erased. */
export async function seatOfLink(
  ctx: Reader,
  kinds: readonly CallKind[],
  token: string,
): Promise<Seat | null> {
  const link = await readLink<{ juror_id: string }>(ctx, jurorLinkKind, token);
  if (link?.state !== 'open') return null;
  const { rows } = await sql<SeatRow>`${seated} and juror.id = ${link.row.juror_id}`.execute(ctx.db);
  return (await withCalls(ctx, kinds, rows))[0] ?? null;
}

/** The seats of this address on juries that are open, or that closed less than `days` ago. */
export async function seatsOfAddress(
  ctx: Reader,
  kinds: readonly CallKind[],
  email: string,
  days: number,
): Promise<Seat[]> {
  const since = new Date(ctx.now().getTime() - days * 86_400_000);
  const { rows } = await sql<SeatRow>`${seated} and juror.email = ${email}
    and (panel.closed_at is null or panel.closed_at > ${since}) order by panel.id`.execute(ctx.db);
  return withCalls(ctx, kinds, rows);
}
