import type { ReadDb } from '#kit/db/database.ts';
import { readTexts } from '../agenda/papers.queries.ts';
import { readDraft } from '../agenda/queries.ts';
import { readCommunes } from '../members/communes.queries.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { noteOf } from '../model/draft.rules.ts';
import type { FullRecord, SittingRecord } from './minutes.rules.ts';

/** Adds what only the documents need. Deadlines and signatures do without it. */
export async function readFullRecord(db: ReadDb, record: SittingRecord): Promise<FullRecord> {
  const { sitting } = record;
  const draft = await readDraft(db, sitting.slug);
  // A committee's files are confidential, and hidden from a member who has an interest in them.
  const isPublic = sitting.assembly.openTo === 'everybody';
  const notes = (isPublic ? (draft?.items ?? []) : []).map(
    (item) => [item.id, noteOf(item)?.text ?? ''] as const,
  );
  const annexes = (isPublic ? (draft?.items ?? []) : []).map(
    (item) => [item.id, item.pieces.map((piece) => piece.filename)] as const,
  );
  return {
    ...record,
    place: draft?.place || null,
    noteTexts: new Map(notes),
    texts: await readTexts(db, isPublic ? sitting.items.map((item) => item.id) : []),
    communes: await readCommunes(db, sitting.assembly.id),
    excused: await readExcused(db, sitting.id),
    areExcusesFinal: await areExcusesFinal(db, sitting.id),
    annexes: new Map(annexes),
  };
}

/** Seats whose last reply to the convocation announced an absence, unless the clerk says otherwise. */
export async function readExcused(db: ReadDb, sittingId: string): Promise<ReadonlySet<string>> {
  const replies = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.attendance_reply as reply')
    .innerJoin('council.convocation_sending as sending', 'sending.id', 'reply.sending_id')
    .innerJoin('council.convocation as convocation', 'convocation.id', 'sending.convocation_id')
    .select(['sending.seat_id', 'reply.answer'])
    .where('convocation.sitting_id', '=', sittingId)
    .orderBy('reply.at')
    .orderBy('reply.number')
    .execute();
  const said = await db
    .withTables<RecordTables>()
    .selectFrom('council.sitting_excuse')
    .select(['seat_id', 'excused'])
    .where('sitting_id', '=', sittingId)
    .execute();
  const last = new Map([
    ...replies.map((row) => [row.seat_id, row.answer === 'absent' || row.answer === 'represented'] as const),
    ...said.map((row) => [row.seat_id, row.excused] as const),
  ]);
  return new Set([...last].filter(([, excused]) => excused).map(([seatId]) => seatId));
}

/** Once an extract is published or the minutes are adopted, only a correction changes who is excused. */
export async function areExcusesFinal(given: ReadDb, sittingId: string): Promise<boolean> {
  const db = given.withTables<RecordTables>();
  const row = await db
    .selectFrom('council.deliberation as d')
    .innerJoin('council.act_publication as p', 'p.deliberation_id', 'd.id')
    .select('d.sitting_id')
    .where('d.sitting_id', '=', sittingId)
    .unionAll(
      db.selectFrom('council.minutes_adoption').select('sitting_id').where('sitting_id', '=', sittingId),
    )
    .executeTakeFirst();
  return row !== undefined;
}
