import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import { councilPermissions } from '../core/permissions.ts';
import { secrecyOutcome, secrecyReading } from '../law/ballot-mode.rules.ts';
import { requiresBallot } from '../law/item-kind.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import { electedIds } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { fitsRoom } from '../model/vote-count.rules.ts';
import { conducts } from '../sittings/conduct.rules.ts';
import { inSitting, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { type BirthTyped, birthRefusals, candidaciesOpen, candidacyOf } from './candidates.rules.ts';

export interface MovedCandidacy {
  readonly slug: string;
  readonly candidacyId: string;
  readonly to: 'withdrawn' | 'restored';
  readonly once: string;
}

/** Notes that a candidate withdraws, or stands again, before the vote or between two rounds. Each is a record. */
export function moveCandidacy(ctx: Ctx, viewer: Viewer, given: MovedCandidacy): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const { item, candidacy } = found(candidacyOf(sitting, given.candidacyId));
    const refusals: Refused[] = [];
    if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
      refusals.push({ code: 'ROLE_NOT_ALLOWED' });
    if (!candidaciesOpen(item)) refusals.push({ code: 'CANDIDACIES_NOT_NOW' });
    if (electedIds(item).includes(candidacy.id)) refusals.push({ code: 'CANDIDATE_ELECTED' });
    const wanted = given.to === 'withdrawn' ? 'withdrawn' : 'standing';
    if (candidacy.state === wanted) refusals.push({ code: 'CANDIDACY_STEP_NOT_NOW' });
    if (refusals.length > 0) return refuse(...refusals);
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.candidacy_step')
      .values({ candidacy_id: candidacy.id, number: candidacy.steps + 1, kind: given.to, at })
      .execute();
    const data = { item: item.rank, candidacy: candidacy.id };
    return ok([sittingEvent(sitting, `candidacy.${given.to}`, data)]);
  });
}

export interface NotedBirth {
  readonly slug: string;
  readonly candidacyId: string;
  readonly born: BirthTyped;
  readonly once: string;
}

/**
 * Notes a candidate's date of birth, which only a tie at the third round needs (L2121-21 CGCT): until the result is
 * proclaimed. The journal says that it was noted, not which day.
 */
export function noteBirth(ctx: Ctx, viewer: Viewer, given: NotedBirth): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const { item, candidacy } = found(candidacyOf(sitting, given.candidacyId));
    const { born } = given;
    const refusals: Refused[] = [...birthRefusals(born, civilDay(at))];
    if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
      refusals.unshift({ code: 'ROLE_NOT_ALLOWED' });
    if (item.state !== 'scheduled' && item.state !== 'under_discussion' && item.state !== 'voting')
      refusals.push({ code: 'CANDIDACIES_NOT_NOW' });
    const ties = item.votes.filter((vote) => vote.proclamation?.reason === 'eldest');
    if (
      candidacy.born !== null &&
      ties.some((vote) => vote.candidates.some((one) => one.id === candidacy.id))
    )
      refusals.push({ code: 'BIRTH_DATE_USED' });
    if (born.kind === 'unknown') refusals.push({ code: 'BIRTH_DATE_INVALID' });
    if (refusals.length > 0 || born.kind !== 'known') return refuse(...refusals);
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.candidate_birth')
      .values({ candidacy_id: candidacy.id, number: candidacy.births + 1, born: born.day, at })
      .execute();
    return ok([sittingEvent(sitting, 'birth.noted', { item: item.rank, candidacy: candidacy.id })]);
  });
}

export interface NewCandidacy {
  /** As it will be read out, spaces folded. */
  readonly name: string;
  /** The seat of a candidate who is a member; null for another person; 0 is no seat. */
  readonly seat: number | null;
  /** `unknown`: left blank, and asked for only if a tie needs it. */
  readonly born: BirthTyped;
}

export interface NotedCandidacies {
  readonly slug: string;
  readonly rank: number;
  readonly candidacies: readonly NewCandidacy[];
  readonly once: string;
}

const longestName = 120;

/**
 * Notes who stands for a post, before the vote or between two rounds (L2121-21 CGCT). A name stands once per item:
 * `candidacy_name_once`. The journal names each candidacy by its id, and the seat if any.
 */
export function noteCandidacies(ctx: Ctx, viewer: Viewer, given: NotedCandidacies): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const raised = [...noteCandidacyRefusals(sitting, viewer, item, given, civilDay(at))];
    const refusals = [...new Map(raised.map((one) => [one.code, one])).values()];
    if (refusals.length > 0 || !item?.nomination) return refuse(...refusals);
    const db = tx.withTables<CouncilTables>();
    const first = item.nomination.candidacies.length + 1;
    const seatIds = new Map(sitting.seats.map((seat) => [seat.number, seat.id]));
    const noted = given.candidacies.map((one) => ({ ...one, id: newId(at) }));
    await db
      .insertInto('council.candidacy')
      .values(
        noted.map(({ id, name, seat }, index) => ({
          id,
          item_id: item.id,
          rank: first + index,
          name,
          seat_id: seatIds.get(seat ?? 0) ?? null,
          noted_at: at,
        })),
      )
      .execute();
    const births = noted.flatMap(({ id, born }) =>
      born.kind === 'known' ? [{ candidacy_id: id, number: 1, born: born.day, at }] : [],
    );
    if (births.length > 0) await db.insertInto('council.candidate_birth').values(births).execute();
    return ok(
      noted.map(({ id, seat }) =>
        sittingEvent(sitting, 'candidacy.noted', { item: item.rank, candidacy: id, ...(seat && { seat }) }),
      ),
    );
  });
}

function* noteCandidacyRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  given: NotedCandidacies,
  today: string,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (!item.nomination) yield { code: 'NOT_A_NOMINATION' };
  else if (!candidaciesOpen(item)) yield { code: 'CANDIDACIES_NOT_NOW' };
  const numbers = new Set(sitting.seats.map((seat) => seat.number));
  for (const { name, seat, born } of given.candidacies) {
    if (name === '' || name.length > longestName) yield { code: 'CANDIDATE_NAME_MISSING' };
    yield* birthRefusals(born, today);
    if (seat !== null && !numbers.has(seat)) yield { code: 'SEAT_UNKNOWN' };
  }
}

export interface DecidedSecrecy {
  readonly slug: string;
  readonly rank: number;
  /** Null: what was typed is no whole number from 0 to 999. */
  readonly against: number | null;
  readonly abstain: number | null;
  /** The secretariat has checked that no text imposes secrecy for this post. */
  readonly noText: 'checked' | 'unchecked';
  readonly once: string;
}

/**
 * Records the vote by which the council decides not to vote a nomination in secret (L2121-21 al. 5 CGCT): unanimity is
 * nobody against; abstentions are kept and shown beside it (inference: no text settles whether they break it).
 */
export function decideSecrecy(ctx: Ctx, viewer: Viewer, given: DecidedSecrecy): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = found(sitting.items.find((one) => one.rank === given.rank));
    const { against, abstain } = given;
    const refusals = [...decideSecrecyRefusals(sitting, viewer, item, given)];
    if (refusals.length > 0 || against === null || abstain === null) return refuse(...refusals);
    const room = itemVoices(sitting, item);
    const voices = room.own.length + room.represented.length;
    const outcome = secrecyOutcome({ voices, against, abstain });
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.secrecy_decision')
      .values({
        item_id: item.id,
        number: (item.nomination?.secrecy?.number ?? 0) + 1,
        voices,
        against,
        abstain,
        reading: secrecyReading,
        outcome,
        at,
      })
      .execute();
    const data = { item: item.rank, voices, against, abstain, reading: secrecyReading, outcome };
    return ok([sittingEvent(sitting, 'secrecy.decided', data)]);
  });
}

function* decideSecrecyRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow,
  given: DecidedSecrecy,
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  if (!item.nomination) yield { code: 'NOT_A_NOMINATION' };
  else if (item.state !== 'under_discussion' || sitting.state !== 'opened') yield { code: 'SECRECY_NOT_NOW' };
  if (requiresBallot(item.kind)) yield { code: 'ELECTION_SECRET' };
  if (given.noText === 'unchecked') yield { code: 'SECRECY_TEXT_UNCHECKED' };
  const { against, abstain } = given;
  if (against === null || abstain === null) yield { code: 'COUNTS_INVALID' };
  else if (!fitsRoom(sitting, item, { against, abstain, notTakingPart: 0 }))
    yield { code: 'COUNTS_OVER_VOICES' };
}
