import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { recordPermissions } from '../core/permissions.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { lockSitting, sittingEvent } from '../sittings/transaction.actions.ts';
import type { AdoptionCorrection } from './adoption.rules.ts';
import { momentsOf, presidentSeatId } from './build.rules.ts';
import {
  dueSignatures,
  type MinutesLife,
  type MinutesSignature,
  type RecordRefusalCode,
  type RecordRefused,
} from './checks.rules.ts';
import { inRecord, type RecordActed } from './draft.actions.ts';
import { findMinutes, type LaterSitting, readMinutesLife } from './queries.ts';

export interface Adoption {
  /** The sitting whose minutes are adopted. */
  readonly slug: string;
  /** The settled version that was read out. */
  readonly version: number;
  /** The later sitting that adopts them. */
  readonly adoptingSlug: string;
  /** Null: adopted as they are. */
  readonly corrections: string | null;
  /** Null: without a vote. */
  readonly votes: { readonly for: number; readonly against: number; readonly abstain: number } | null;
  readonly once: string;
}

/**
 * Records that a later sitting of the same assembly adopted the minutes (L2121-15 CGCT), with the corrections it asked
 * for and the result if it voted. Once: afterwards their text does not change.
 */
export function adoptMinutes(ctx: Ctx, viewer: Viewer, given: Adoption): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'minutes.adopt', given, async (tx, { sitting, secretariesNamedAt }, at) => {
    const adopting = await laterSitting(tx, sitting, given.adoptingSlug);
    const life = await readMinutesLife(tx, sitting.id);
    const refusals = [...adoptMinutesRefusals(life, given, adopting, secretariesNamedAt)];
    if (refusals.length > 0 || typeof adopting === 'string') return refuse(...refusals);
    await tx
      .withTables<RecordTables>()
      .insertInto('council.minutes_adoption')
      .values({
        sitting_id: sitting.id,
        version: given.version,
        adopting_sitting_id: adopting.id,
        corrections: given.corrections,
        votes_for: given.votes?.for ?? null,
        votes_against: given.votes?.against ?? null,
        abstentions: given.votes?.abstain ?? null,
        recorded_at: at,
      })
      .execute();
    const data = {
      version: given.version,
      by: adopting.id,
      corrected: given.corrections === null ? 'no' : 'yes',
    };
    return ok([sittingEvent(sitting, 'minutes.adopted', data)]);
  });
}

function* adoptMinutesRefusals(
  life: MinutesLife,
  given: Adoption,
  adopting: Awaited<ReturnType<typeof laterSitting>>,
  namedAt: Date | null,
): Generator<RecordRefused> {
  if (life.adoption !== null) yield { field: null, code: 'MINUTES_ADOPTED' };
  if (life.versions.length === 0) yield { field: null, code: 'MINUTES_NOT_SETTLED' };
  const last = life.versions.at(-1);
  if (last && last.version !== given.version) yield { field: null, code: 'VERSION_NOT_LAST' };
  // Those who sign are those whom the text names.
  if (last && namedAt !== null && namedAt > last.frozenAt) yield { field: null, code: 'NAMED_SINCE_SETTLED' };
  if (typeof adopting === 'string') yield { field: 'adopting', code: adopting };
  const { votes } = given;
  // The majority of the votes cast (L2121-20 CGCT): a tie at the chair's voice is not told by three numbers.
  if (votes !== null && votes.for <= votes.against) yield { field: 'for', code: 'NOT_ADOPTED_BY_VOTE' };
}

async function laterSitting(
  tx: Tx,
  sitting: Pick<SittingNow, 'assembly' | 'transitions'>,
  slug: string,
): Promise<{ readonly id: string } | 'ADOPTING_SITTING_UNKNOWN' | 'ADOPTING_SITTING_NOT_LATER'> {
  const row = await tx
    .withTables<RecordTables>()
    .selectFrom('council.sitting as s')
    .leftJoin('council.sitting_transition as t', (join) =>
      join.onRef('t.sitting_id', '=', 's.id').on('t.event', '=', 'open'),
    )
    .select(['s.id', 't.at as opened'])
    .where('s.slug', '=', slug)
    .where('s.assembly_id', '=', sitting.assembly.id)
    .executeTakeFirst();
  if (!row) return 'ADOPTING_SITTING_UNKNOWN';
  const { closedAt } = momentsOf(sitting);
  if (row.opened === null || closedAt === null || row.opened <= closedAt) return 'ADOPTING_SITTING_NOT_LATER';
  return { id: row.id };
}

export interface Signature {
  readonly seat: number;
  readonly capacity: MinutesSignature['capacity'];
  readonly signedOn: string;
  /** Where a refusal of the date is shown. */
  readonly field: string;
}

/**
 * Records that the president or secretaries signed the adopted minutes, and on which day (L2121-15 CGCT). With the last
 * of them the minutes become public.
 */
export function signMinutes(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly signatures: readonly Signature[]; readonly once: string },
): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'minutes.adopt', given, async (tx, kept, at) => {
    const { sitting } = kept;
    const life = await readMinutesLife(tx, sitting.id);
    const due = dueSignatures(presidentSeatId(sitting), kept.secretarySeatIds ?? [], life.signatures);
    const signed = given.signatures.map((one) => ({
      ...one,
      seatId: sitting.seats.find((seat) => seat.number === one.seat)?.id ?? '',
    }));
    const refusals = signed.flatMap(({ seatId, capacity, signedOn, field }) => {
      const isDue = due.some((one) => one.seatId === seatId && one.capacity === capacity);
      return [...signMinutesRefusals(life, signedOn, isDue, civilDay(at))].map((one) => ({
        ...one,
        field: one.field && field,
      }));
    });
    if (refusals.length > 0) return refuse(...refusals);
    if (signed.length === 0) return refuse<RecordRefused>({ field: null, code: 'SIGNATURE_DATE_MISSING' });
    await tx
      .withTables<RecordTables>()
      .insertInto('council.minutes_signature')
      .values(
        signed.map(({ seatId, capacity, signedOn }) => ({
          sitting_id: sitting.id,
          seat_id: seatId,
          capacity,
          signed_on: signedOn,
          recorded_at: at,
        })),
      )
      .execute();
    return ok([
      ...signed.map(({ seat, capacity }) => sittingEvent(sitting, 'minutes.signed', { seat, capacity })),
      ...(signed.length === due.length ? [sittingEvent(sitting, 'minutes.published')] : []),
    ]);
  });
}

function* signMinutesRefusals(
  life: MinutesLife,
  signedOn: string,
  isDue: boolean,
  today: string,
): Generator<RecordRefused> {
  if (life.adoption === null) yield { field: null, code: 'MINUTES_NOT_ADOPTED' };
  if (!isDue) yield { field: null, code: 'SIGNATURE_NOT_DUE' };
  if (!isPlainDate(signedOn)) yield { field: 'signedOn', code: 'DATE_INVALID' };
  else if (signedOn > today) yield { field: 'signedOn', code: 'DATE_TO_COME' };
  else if (life.adoption !== null && signedOn < civilDay(life.adoption.by.openedAt))
    yield { field: 'signedOn', code: 'SIGNED_BEFORE_ADOPTION' };
}

type AdoptionCorrectionRefusal = RecordRefusalCode | 'MINUTES_PUBLISHED';

/** What the correction form showed. */
interface AdoptionShown {
  readonly sitting: SittingNow;
  readonly signatures: readonly MinutesSignature[];
}

export interface CorrectedAdoption extends Pick<Adoption, 'corrections' | 'votes'> {
  readonly adopting: LaterSitting;
  /** By `signatureField`. */
  readonly signedOn: Readonly<Record<string, string>>;
}

/** Corrects the adoption and the dates of the signatures together, since no signature may precede the adoption. */
export function correctAdoption(
  ctx: Ctx,
  viewer: Viewer,
  shown: AdoptionShown,
  request: CorrectionRequest<CorrectedAdoption>,
): CorrectionResult<AdoptionCorrectionRefusal> {
  const { sitting } = shown;
  const at = ctx.now();
  const { subject, data } = sittingEvent(sitting, 'minutes-adoption.corrected');
  const values = request.values && correctedColumns(request.values);
  return correctRecord<AdoptionCorrectionRefusal, AdoptionCorrection>(
    ctx,
    { ...request, values },
    {
      allowed: those(recordPermissions, 'minutes.adopt'),
      subject,
      data,
      apply: async (tx) => {
        await lockSitting(tx, viewer, sitting.slug, at);
        const { state, life } = await findMinutes({ db: tx, now: () => at }, sitting);
        if (state === 'published') return { field: null, code: 'MINUTES_PUBLISHED' };
        // A signature recorded meanwhile was not checked against the corrected sitting.
        const isSignedSince = life.signatures.length !== shown.signatures.length;
        return isSignedSince ? { field: null, code: 'CORRECTED_MEANWHILE' } : undefined;
      },
    },
  );
}

function correctedColumns({ adopting, corrections, votes, signedOn }: CorrectedAdoption): AdoptionCorrection {
  return {
    adopting_sitting_id: adopting.id,
    corrections,
    votes_for: votes?.for ?? null,
    votes_against: votes?.against ?? null,
    abstentions: votes?.abstain ?? null,
    signed_on: signedOn,
  };
}
