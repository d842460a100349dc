import { correctedContent, withContent } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { personName } from '#people/public.ts';
import { readConvenedNotes } from '../convocations/queries.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';
import { correctedPresences, correctedSitting } from '../sittings/corrections.rules.ts';
import { readSitting } from '../sittings/sitting.queries.ts';
import { type AdoptionCorrection, adoptionKind, signatureField } from './adoption.rules.ts';
import { minutesOf, momentsOf, presidentSeatId } from './build.rules.ts';
import {
  type DueSignature,
  dueSignatures,
  type MinutesAdoption,
  type MinutesLife,
  type MinutesState,
  minutesState,
  publishedAt,
} from './checks.rules.ts';
import { readFullRecord } from './full-record.queries.ts';
import type { ItemWritten, SittingRecord } from './minutes.rules.ts';
import { type MinutesText, minutesText } from './text.rules.ts';

/** Everything done with the minutes of a sitting: settled versions, then the adoption and the signatures as corrected. */
export async function readMinutesLife(given: ReadDb, sittingId: string): Promise<MinutesLife> {
  const db = given.withTables<RecordTables>();
  const versions = await db
    .selectFrom('council.minutes_version')
    .select(['version', 'sha256', 'frozen_at as frozenAt', 'site_url as siteUrl'])
    .where('sitting_id', '=', sittingId)
    .orderBy('version')
    .execute();
  const recorded = await db
    .selectFrom('council.minutes_adoption as a')
    .selectAll()
    .select(correctedContent(adoptionKind, 'a.sitting_id').as('correction'))
    .where('a.sitting_id', '=', sittingId)
    .executeTakeFirst();
  if (!recorded) return { versions, adoption: null, signatures: [] };
  const row = withContent<AdoptionRow>({ ...recorded, signed_on: {} }, recorded.correction);
  const signatures = await db
    .selectFrom('council.minutes_signature')
    .select(['seat_id as seatId', 'capacity', 'signed_on as signedOn', 'recorded_at as recordedAt'])
    .where('sitting_id', '=', sittingId)
    .orderBy('recorded_at')
    .orderBy('seat_id')
    .execute();
  return {
    versions,
    adoption: await readAdoption(db, row),
    signatures: signatures.map((one) => ({
      ...one,
      signedOn: row.signed_on[signatureField(one)] ?? one.signedOn,
    })),
  };
}

interface AdoptionRow extends AdoptionCorrection {
  readonly version: number;
  readonly recorded_at: Date;
}

async function readAdoption(db: ReadDb<RecordTables>, row: AdoptionRow): Promise<MinutesAdoption> {
  const by = await db
    .selectFrom('council.sitting as s')
    .select(['s.slug', 's.title_fr', 's.title_en'])
    .select(({ selectFrom }) =>
      selectFrom('council.sitting_transition as t')
        .select(({ fn }) => fn.min('t.at').as('at'))
        .whereRef('t.sitting_id', '=', 's.id')
        .where('t.event', '=', 'open')
        .$asScalar()
        .as('opened_at'),
    )
    .where('s.id', '=', row.adopting_sitting_id)
    .executeTakeFirstOrThrow();
  const { votes_for: inFavour, votes_against: against, abstentions: abstain } = row;
  return {
    version: row.version,
    by: {
      slug: by.slug,
      title: titleSaid(by.title_fr, by.title_en),
      openedAt: by.opened_at ?? row.recorded_at,
    },
    corrections: row.corrections,
    votes:
      inFavour === null || against === null || abstain === null ? null : { for: inFavour, against, abstain },
    recordedAt: row.recorded_at,
  };
}

/** The canonical text of one settled version; null when there is none. */
export async function readMinutesContent(
  given: ReadDb,
  sittingId: string,
  version: number,
): Promise<string | null> {
  const row = await given
    .withTables<RecordTables>()
    .selectFrom('council.minutes_version')
    .select('content')
    .where('sitting_id', '=', sittingId)
    .where('version', '=', version)
    .executeTakeFirst();
  return row?.content ?? null;
}

/**
 * A sitting with everything that minutes are made of, its seats as they were held on the day it opened. `today` is used
 * while it has not opened yet.
 */
export async function readRecord(given: ReadDb, sittingId: string, today: string): Promise<SittingRecord> {
  const db = given.withTables<RecordTables>();
  const opened = await db
    .selectFrom('council.sitting_transition')
    .select('at')
    .where('sitting_id', '=', sittingId)
    .where('event', 'in', ['open', 'record_lack_of_quorum'])
    .orderBy('at')
    .executeTakeFirst();
  const corrections = await readCorrections(db, sittingId);
  const recorded = await readSitting(db, sittingId, opened ? civilDay(opened.at) : today);
  const sitting = correctedSitting(recorded, corrections);
  const presences = await db
    .selectFrom('council.presence_event')
    .select(['seat_id as seatId', 'kind', 'at', 'substitute_id as substituteId'])
    .where('sitting_id', '=', sittingId)
    .orderBy('at')
    .orderBy('number')
    .execute();
  const named = await readSecretaries(db, sittingId);
  const all = sitting.seats.flatMap(({ personId, substitute }) => [
    personId,
    substitute?.personId ?? personId,
  ]);
  const people = sitting.standing === 'real' ? all : [];
  return {
    sitting,
    presences: correctedPresences(presences, corrections),
    ...named,
    written: await readWritten(
      db,
      sitting.items.map((item) => item.id),
    ),
    notes: await readConvenedNotes(given, sittingId),
    names: await personName({ db: given }, people),
    numbers: await readNumbers(db, sittingId),
  };
}

async function readSecretaries(
  db: ReadDb<RecordTables>,
  sittingId: string,
): Promise<Pick<SittingRecord, 'secretarySeatIds' | 'secretariesNamedAt' | 'namings'>> {
  const rows = await db
    .selectFrom('council.sitting_secretary')
    .select(['naming', 'seat_id', 'at'])
    .where('sitting_id', '=', sittingId)
    .orderBy('naming')
    .orderBy('rank')
    .execute();
  const last = rows.at(-1);
  if (!last) return { secretarySeatIds: null, secretariesNamedAt: null, namings: 0 };
  const { naming: namings, at: secretariesNamedAt } = last;
  return {
    secretarySeatIds: rows.filter((row) => row.naming === namings).map((row) => row.seat_id),
    secretariesNamedAt,
    namings,
  };
}

/** What the secretary wrote last of each item. */
export async function readWritten(
  given: ReadDb,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, ItemWritten>> {
  if (itemIds.length === 0) return new Map();
  const rows = await given
    .withTables<RecordTables>()
    .selectFrom('council.item_record')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('version')
    .execute();
  return new Map(
    rows.map((row) => [
      row.item_id,
      {
        version: row.version,
        report: row.report,
        summary: row.summary,
        editedBy: row.edited_by,
        editedAt: row.edited_at,
      },
    ]),
  );
}

export async function readNumbers(db: ReadDb, sittingId: string): Promise<ReadonlyMap<string, string>> {
  const rows = await db
    .withTables<RecordTables>()
    .selectFrom('council.deliberation as d')
    .innerJoin('council.register_number as n', 'n.deliberation_id', 'd.id')
    .select(['d.slug', 'n.number'])
    .where('d.sitting_id', '=', sittingId)
    .execute();
  return new Map(rows.map((row) => [row.slug, row.number]));
}

/** The record of a sitting with where its minutes stand. */
export interface MinutesFound {
  readonly record: SittingRecord;
  readonly life: MinutesLife;
  readonly due: readonly DueSignature[];
  readonly state: MinutesState;
  /** When the public could first read them; null before. */
  readonly publishedAt: Date | null;
}

export async function findMinutes(
  ctx: Pick<Ctx, 'db' | 'now'>,
  sitting: { readonly id: string },
): Promise<MinutesFound> {
  const record = await readRecord(ctx.db, sitting.id, civilDay(ctx.now()));
  const life = await readMinutesLife(ctx.db, sitting.id);
  const due = dueSignatures(presidentSeatId(record.sitting), record.secretarySeatIds ?? [], life.signatures);
  return { record, life, due, state: minutesState(life, due), publishedAt: publishedAt(life, due) };
}

/** A settled version as it was frozen; null when there is none of that number. */
export async function findSettled(
  ctx: Pick<Ctx, 'db'>,
  sittingId: string,
  version: number,
): Promise<Readonly<Record<'fr' | 'en', MinutesText>> | null> {
  const content = await readMinutesContent(ctx.db, sittingId, version);
  return content === null ? null : (JSON.parse(content) as Record<'fr' | 'en', MinutesText>);
}

// A sitting at one version is one object, read by a full hall: its secretaries are read once for all of them.
const kept = new WeakMap<SittingNow, Promise<readonly number[]>>();

/** Seats of the secretaries of a sitting, by the last naming; empty when nobody was named. */
export function findSecretaries(ctx: Pick<Ctx, 'db'>, sitting: SittingNow): Promise<readonly number[]> {
  const known = kept.get(sitting);
  if (known) return known;
  const seats = readSeats(ctx, sitting.id);
  kept.set(sitting, seats);
  // A failed reading is not kept: the next visitor tries again.
  seats.catch(() => kept.delete(sitting));
  return seats;
}

async function readSeats(ctx: Pick<Ctx, 'db'>, sittingId: string): Promise<readonly number[]> {
  const rows = await ctx.db
    .withTables<RecordTables>()
    .selectFrom('council.sitting_secretary as s')
    .innerJoin('council.seat as seat', 'seat.id', 's.seat_id')
    .select(['seat.number', 's.naming'])
    .where('s.sitting_id', '=', sittingId)
    .orderBy('s.naming')
    .orderBy('s.rank')
    .execute();
  const last = rows.at(-1)?.naming;
  return rows.filter((row) => row.naming === last).map((row) => row.number);
}

/** The minutes as adopted, else as last settled, else as drafted. Whom they are shown to is the caller's business. */
export async function minutesToday(ctx: Pick<Ctx, 'db' | 'now'>, id: string, lang: Lang) {
  const { record, life, state } = await findMinutes(ctx, { id });
  const settled = await findSettled(ctx, id, life.adoption?.version ?? life.versions.length);
  const minutes = minutesOf(await readFullRecord(ctx.db, record));
  return { state, openedAt: minutes.openedAt, text: settled?.[lang] ?? minutesText(minutes, lang) };
}

export interface LaterSitting {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly openedAt: Date;
}

/** The sittings of the same assembly that opened after this one was closed, the first first: those that may adopt its minutes. */
export async function listLaterSittings(
  ctx: Pick<Ctx, 'db'>,
  sitting: Pick<SittingNow, 'assembly' | 'transitions'>,
): Promise<LaterSitting[]> {
  const { closedAt } = momentsOf(sitting);
  if (closedAt === null) return [];
  const rows = await ctx.db
    .withTables<CouncilTables>()
    .selectFrom('council.sitting as s')
    .innerJoin('council.sitting_transition as t', 't.sitting_id', 's.id')
    .select(['s.id', 's.slug', 's.title_fr', 's.title_en', 't.at'])
    .where('s.assembly_id', '=', sitting.assembly.id)
    .where('t.event', '=', 'open')
    .where('t.at', '>', closedAt)
    .orderBy('t.at')
    .execute();
  return rows.map((row) => ({
    id: row.id,
    slug: row.slug,
    title: titleSaid(row.title_fr, row.title_en),
    openedAt: row.at,
  }));
}
