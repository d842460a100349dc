import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Commitment,
  type CommitmentEvent,
  type CommitmentMade,
  commitmentNow,
} from '../core/commitment.rules.ts';
import { matchReports, type ReportedCommitment } from '../core/commitment-report.rules.ts';
import type { Source } from '../core/figure.rules.ts';
import type { EvidenceTables } from '../core/tables.ts';
import { corrected } from '../corrections/queries.ts';
import { bothOrNull, sourcesById } from '../sources/queries.ts';
import { reportedCommitments } from './reports.queries.ts';

type Sources = ReadonlyMap<string, Source>;

/** The commitments taken about one subject (`label/candidature/<id>`), in their order, with events and present state. */
export function commitmentsOf(
  ctx: Pick<Ctx, 'db'>,
  subject: string,
  { withdrawn = false } = {},
): Promise<Commitment[]> {
  return read(ctx, { by: 'subject', value: subject }, withdrawn);
}

/** Every published commitment of this instance. */
export async function listCommitments(ctx: Pick<Ctx, 'db'>): Promise<Commitment[]> {
  return (await read(ctx, null)).filter((one) => one.publishedAt !== null);
}

/** The same, shared by the cached reads that one page makes. */
export const cachedCommitments: typeof listCommitments = cached({
  dependsOn: ['label', 'evidence'],
  load: listCommitments,
});

/** One commitment, published or not, or null: the caller checks `publishedAt`, or its own right to read the subject. */
export async function findCommitment(
  ctx: Pick<Ctx, 'db'>,
  id: string,
  { withdrawn = false } = {},
): Promise<Commitment | null> {
  const [commitment = null] = isId(id) ? await read(ctx, { by: 'id', value: id }, withdrawn) : [];
  if (!commitment?.reported) return commitment;
  // Whether the report is its own depends on the subject's other commitments.
  return (await commitmentsOf(ctx, commitment.subject)).find((one) => one.id === id) ?? commitment;
}

async function read(
  ctx: Pick<Ctx, 'db'>,
  only: { by: 'subject' | 'id'; value: string } | null,
  withdrawn = false,
): Promise<Commitment[]> {
  const db = ctx.db.withTables<EvidenceTables>();
  let query = db
    .selectFrom('evidence.commitment as c')
    .leftJoin('evidence.commitment_publication as p', 'p.commitment_id', 'c.id')
    .leftJoin('evidence.commitment_resolution as r', 'r.commitment_id', 'c.id')
    .selectAll('c')
    .select(['p.published_at', 'r.resolution_id', 'r.terms', 'r.commitment_id as answered_id'])
    .select(sql<boolean>`c.subject in (select subject from evidence.commitment_report)`.as('has_report'))
    // A withdrawn subject takes its commitments with it.
    .where(
      sql<boolean>`c.subject not in (select kind || '/' || record_id from evidence.latest_correction where action = 'withdrawn')`,
    )
    .orderBy('c.subject')
    .orderBy('c.rank')
    .orderBy('c.added_at');
  if (only) query = query.where(only.by === 'id' ? 'c.id' : 'c.subject', '=', only.value);
  const rows = await corrected(ctx, 'evidence/commitment', await query.execute(), (row) => row.id, {
    withdrawn,
  });
  if (rows.length === 0) return [];
  const [events, sources] = await Promise.all([
    db
      .selectFrom('evidence.commitment_event')
      .selectAll()
      .where(
        'commitment_id',
        'in',
        rows.map((row) => row.id),
      )
      .orderBy('seq')
      .execute(),
    sourcesById(ctx),
  ]);
  const reports = await reportsOn(
    ctx,
    rows.filter((row) => row.has_report),
  );
  const eventsById = Map.groupBy(events, (event) => event.commitment_id);
  return rows.map((row) => {
    const reported = reports.get(row.id);
    const made = madeOf(row, sources);
    const own = (eventsById.get(row.id) ?? []).map((event) => eventOf(event, sources));
    const { overridden_amounts = [], overridden_dues = [] }: CommitmentRow = row;
    const counted = own.filter(({ id }) => !overridden_amounts.includes(id) && !overridden_dues.includes(id));
    return {
      ...made,
      events: own,
      now: commitmentNow(made, counted),
      ...(reported && { reported }),
      ...(row.terms && { votedTerms: row.terms }),
      ...(row.answered_id !== null && { resolutionId: row.resolution_id }),
      ...(row.imported_as_proposed && { importedAsProposed: true as const }),
    };
  });
}

type CommitmentRow = EvidenceTables['evidence.commitment'] & {
  published_at: Date | null;
  /** Set by a correction: the ids of the earlier updates whose amount or date it replaces. */
  overridden_amounts?: readonly string[];
  overridden_dues?: readonly string[];
};

async function reportsOn(
  ctx: Pick<Ctx, 'db'>,
  rows: readonly CommitmentRow[],
): Promise<Map<string, ReportedCommitment>> {
  const bySubject = Map.groupBy(rows, (row) => row.subject);
  const reports = await reportedCommitments(ctx, [...bySubject.keys()]);
  return new Map(
    [...bySubject].flatMap(([subject, own]) => [...matchReports(own, reports.get(subject) ?? [])]),
  );
}

function madeOf(row: CommitmentRow, sources: Sources): CommitmentMade {
  return {
    id: row.id,
    subject: row.subject,
    wording: { fr: row.wording_fr, en: row.wording_en },
    owner: row.owner,
    kind: row.kind,
    amountCents: row.amount_cents,
    amountReason: bothOrNull(row.amount_reason_fr, row.amount_reason_en),
    due: row.due,
    dueMark: row.due_mark,
    dueWords: bothOrNull(row.due_words_fr, row.due_words_en),
    asOf: row.as_of,
    source: row.source_id === null ? null : (sources.get(row.source_id) ?? null),
    mark: row.mark,
    note: bothOrNull(row.note_fr, row.note_en),
    ...(row.target && { target: row.target }),
    publishedAt: row.published_at,
  };
}

function eventOf(row: EvidenceTables['evidence.commitment_event'], sources: Sources): CommitmentEvent {
  return {
    id: row.id,
    at: row.at,
    kind: row.kind,
    amountCents: row.amount_cents,
    due: row.due,
    words: { fr: row.words_fr, en: row.words_en },
    source: row.source_id === null ? null : (sources.get(row.source_id) ?? null),
    mark: row.mark,
    ...(row.resolution_id !== null && { resolutionId: row.resolution_id }),
  };
}
