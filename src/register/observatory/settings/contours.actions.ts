import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { those } from '#kit/http/route-line.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { RegisterTables } from '#register/actors/model/tables.ts';
import {
  type ContourFault,
  ContourReader,
  type ContoursCounted,
  contourBytes,
} from '#register/actors/places/contours.rules.ts';
import { communeName } from '#register/actors/places/epci.rules.ts';

/** A file of contours, and what must be said wherever it is drawn. */
export interface ContourFile {
  /** A long one is given as UTF-8 bytes, without a byte-order mark. */
  readonly text: string | Buffer;
  readonly source: string;
  readonly licence: string | null;
  readonly published: PartialDate | null;
}

export type ContourRefusal =
  | ContourFault
  | {
      readonly code: 'SOURCE_MISSING' | 'DATE_INVALID' | 'SAME_FILE';
      readonly at: null;
      readonly value: null;
    };

/** How many communes the file placed, and the codes it left out because no commune of today bears them. */
export type ContoursImported = ContoursCounted;

/** Reads a file of communes and keeps it with its source and date; the file that came last is the one drawn. */
export async function importContours(
  ctx: Ctx,
  file: ContourFile,
): Promise<Result<ContoursImported, ContourRefusal>> {
  const places = new TemporaryFile('contours');
  try {
    const read = await savePlaces(
      ctx,
      typeof file.text === 'string' ? contourBytes(file.text) : file.text,
      places,
    );
    return await storeContours(ctx, file, read, places);
  } finally {
    await places.close();
  }
}

/** Of the rows that one statement inserts. */
const batchCharacters = 500_000;

/** Each chunk of `saved` is a JSON array of rows. */
async function savePlaces(
  ctx: Ctx,
  bytes: Buffer,
  saved: TemporaryFile,
): Promise<Result<ContoursCounted, ContourFault>> {
  const reader = new ContourReader(bytes, (code) => communeName(code) !== null);
  let rows = '';
  for await (const place of withPauses(reader.places())) {
    reportProgress(ctx, 'reading', reader.position, bytes.length);
    if (place === null) continue;
    const { code, centre, shape } = place;
    rows += `,${JSON.stringify({ code, lon: centre[0], lat: centre[1], shape })}`;
    if (rows.length < batchCharacters) continue;
    await saved.append(`[${rows.slice(1)}]`);
    rows = '';
  }
  if (rows !== '') await saved.append(`[${rows.slice(1)}]`);
  return reader.result();
}

async function storeContours(
  ctx: Ctx,
  file: ContourFile,
  read: Result<ContoursCounted, ContourFault>,
  places: TemporaryFile,
): Promise<Result<ContoursImported, ContourRefusal>> {
  const refusals: ContourRefusal[] = read.ok ? [] : [...read.refusals];
  if (file.source.trim() === '') refusals.push(of('SOURCE_MISSING'));
  if (file.published !== null && !isPartialDate(file.published)) refusals.push(of('DATE_INVALID'));
  if (!read.ok || refusals.length > 0) return { ok: false, refusals };
  const { communes, gone } = read.value;
  const at = ctx.now();
  const id = newId(at);
  const data = { communes, leftOut: gone.length, source: file.source };
  return runAction<ContoursImported, ContourRefusal>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: { event: 'contours.imported', subject: `register/contours/${id}`, data },
    work: async (tx) => {
      await tx
        .withTables<RegisterTables>()
        .insertInto('register.contour_set')
        .values({
          id,
          source: file.source.trim(),
          licence: file.licence,
          published: file.published,
          imported_at: at,
          territory_id: ctx.territory?.id ?? null,
          sha256: sha256(file.text),
        })
        .execute();
      await insertPlaces(ctx, tx, id, places);
      return ok({ communes, gone });
    },
    constraints: { contour_set_once: of('SAME_FILE') },
  });
}

function of(code: 'SOURCE_MISSING' | 'DATE_INVALID' | 'SAME_FILE'): ContourRefusal {
  return { code, at: null, value: null };
}

async function insertPlaces(ctx: Ctx, tx: Tx, setId: string, places: TemporaryFile): Promise<void> {
  let written = 0;
  for await (const rows of places.chunks()) {
    reportProgress(ctx, 'writing', written, places.size);
    written += rows.length;
    // Within a JSON document the absence of a shape is JSON's null: SQL's own is what the table wants.
    await sql`insert into register.contour (set_id, commune_code, lon, lat, shape)
      select ${setId}, code, lon, lat, nullif(shape, 'null'::jsonb)
      from jsonb_to_recordset(${new TextDecoder().decode(rows)}::jsonb) as one (code text, lon float8, lat float8, shape jsonb)`.execute(
      tx,
    );
  }
}
