import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';
import type { RecordRefused } from './checks.rules.ts';
import { inRecord } from './draft.actions.ts';
import { changeExcuses, type Excuses } from './excuses.actions.ts';
import type { SittingRecord } from './minutes.rules.ts';
import { readMinutesLife } from './queries.ts';

interface Typed {
  readonly itemId: string;
  readonly rank: number;
  /** Undefined where the form has no such field. */
  readonly report: string | undefined;
  readonly summary: string | undefined;
}

/** Saves the reports, the summaries and the apologies of a whole sitting. Only what changed gets a new version. */
export async function saveWriteUp(
  ctx: Ctx,
  viewer: Viewer,
  { record, excuses }: { readonly record: SittingRecord; readonly excuses: Excuses },
  { form, once }: Sent,
): Promise<Result<unknown, RecordRefused | Objection<FieldRefusal>>> {
  const read = new FormReader(form);
  const text = (field: string, longest: number): string | undefined => {
    if (!(field in form.values)) return undefined;
    return read.has(field) ? read.text(field, longest) : '';
  };
  const typed = read.result(
    record.sitting.items.map(
      ({ id, rank }): Typed => ({
        itemId: id,
        rank,
        report: text(`report-${rank}`, 2000),
        summary: text(`summary-${rank}`, 100_000),
      }),
    ),
  );
  if (!typed.ok) return typed;
  return inRecord(ctx, viewer, 'minutes.write', { slug: record.sitting.slug, once }, async (tx, kept, at) => {
    const { adoption } = await readMinutesLife(tx, kept.sitting.id);
    if (adoption !== null) return refuse<RecordRefused>({ field: null, code: 'MINUTES_ADOPTED' });
    const editedBy = present(viewer.personId, 'a secretariat is a person');
    const items = await storeWritten(tx, kept, typed.value, { edited_by: editedBy, edited_at: at });
    const seats = await changeExcuses(tx, kept.sitting, excuses);
    if (!seats.ok) return seats;
    const event: JournalEvent = sittingEvent(kept.sitting, 'minutes.written', {
      items,
      excuses: seats.value,
    });
    return ok([event]);
  });
}

/** Answers the ranks of the items that changed. */
async function storeWritten(
  tx: Tx,
  { written }: SittingRecord,
  typed: readonly Typed[],
  signed: { readonly edited_by: string; readonly edited_at: Date },
): Promise<number[]> {
  const changed = typed.flatMap(({ itemId, rank, ...texts }) => {
    const before = written.get(itemId) ?? { version: 0, report: '', summary: '' };
    const { report = before.report, summary = before.summary } = texts;
    if (report === before.report && summary === before.summary) return [];
    return [{ rank, row: { item_id: itemId, version: before.version + 1, report, summary, ...signed } }];
  });
  if (changed.length === 0) return [];
  const rows = changed.map((one) => one.row);
  await tx.withTables<RecordTables>().insertInto('council.item_record').values(rows).execute();
  return changed.map((one) => one.rank);
}
