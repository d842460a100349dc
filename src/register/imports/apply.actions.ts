import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Sequence } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { removeDiscardedUploads } from '#register/actors/core/uploads.writes.ts';
import { mayImport } from '#register/actors/model/import-row.rules.ts';
import type { ImportTables, OutcomeCounts } from '#register/actors/model/tables.ts';
import { linkNamedMembers } from '#register/community/memberships/linking.actions.ts';
import { hasBenchmark } from '#register/observatory/benchmark/queries.ts';
import { openWriter } from '#register/team-table/table/change.actions.ts';
import type { Ticked } from './batches/identify.queries.ts';
import { takePlan } from './batches/kept-plan.actions.ts';
import { analyzeActors, analyzeFilledTables } from './batches/statistics.actions.ts';
import { readStoredRows } from './batches/stored-rows.actions.ts';
import { writePlan } from './batches/write-plan.actions.ts';
import { citeListAmounts } from './benchmark/actions.ts';
import { confirmedDues, type DuesConfirmation, type DuesRefusal, storeDues } from './dues/actions.ts';
import { storeKeptApart } from './identity/kept-apart.actions.ts';
import { createOwn } from './own.actions.ts';
import { type ImportPlan, planOfImport } from './plan.queries.ts';
import type { PlannedRow } from './plan-import.rules.ts';
import { storeJudged } from './preview.actions.ts';
import { holdImport, type ImportNow } from './queries.ts';
import { discardFile } from './upload.actions.ts';
import { publishesTags } from './visibility/rules.ts';
import { setTagsPublic, withTagsChecked } from './visibility/tags.actions.ts';

export type ApplyRefusal =
  Repeated | DuesRefusal | 'NOT_A_DRAFT' | 'NOT_JUDGED' | 'REGISTER_MOVED' | 'NOTHING_TO_IMPORT';

export interface Confirmation extends Ticked {
  readonly id: string;
  /** The fingerprint of the difference that the person read. */
  readonly difference: string;
  readonly dues?: DuesConfirmation;
  readonly once: string;
}

/**
 * Writes an import in one transaction: every actor, every value, every row's account, or nothing. What is written is what was shown:
 * when the register moved since, it is refused and the difference is drawn again.
 */
export async function applyImport(
  ctx: Ctx,
  viewer: Viewer,
  given: Confirmation,
): Promise<Result<OutcomeCounts, ApplyRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, importPermissions, 'import.keep')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  let others: JournalEvent[] = [];
  const done = await runAction<OutcomeCounts, ApplyRefusal>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: given.once,
    isLong: true,
    events: (counts) => [
      ...others,
      { event: 'import.applied', subject: `register/import/${given.id}`, data: { ...counts } },
    ],
    work: async (tx) => {
      const held = found(await holdImport(tx, acting.organisationId, given.id));
      if (!mayImport(held.state, 'apply')) return refuse('NOT_A_DRAFT');
      reportProgress(ctx, 'checking');
      const kept = await takePlan({ ...ctx, db: tx }, held.id, acting.id);
      const judged = await judgedAgain({ ...ctx, db: tx }, held, given, kept?.plan ?? null);
      if (!judged.ok) return judged;
      const { plan, shown } = judged.value;
      const confirmed = { shown: shown.rows, ticked: plan.rows, ...given.dues };
      const dues = await confirmedDues(tx, { ctx, viewer }, held, confirmed);
      if (!dues.ok) return dues;
      const duesCount = dues.value?.items.length ?? 0;
      const refusesMail = ({ remarks }: PlannedRow): boolean =>
        remarks.some(({ code }) => code === 'MAIL_REFUSED');
      const chosen = present(held.judged, 'a plan comes from chosen columns');
      const checked = await withTagsChecked(tx, ctx, held, chosen);
      const isEmpty = plan.counts.created + plan.counts.updated + duesCount === 0 && !publishesTags(checked);
      if (isEmpty && !plan.rows.some(refusesMail) && !(await hasBenchmark(tx, held.id)))
        return refuse('NOTHING_TO_IMPORT');
      others = await setTagsPublic(tx, ctx, held, checked, true);
      const columns = await createOwn(tx, ctx, checked, plan.rows, { acting, at });
      const writer = { ...(await openWriter(tx, { ctx, viewer })), isSilent: true };
      const { sourceId, idOf } = await writePlan(writer, {
        held,
        plan,
        author: { acting, at },
        columns,
        kept,
        tell: (done, total) => reportProgress(ctx, 'writing', done, total),
      });
      await citeListAmounts(tx, held.id, plan.rows, chosen.columns, idOf);
      if (dues.value) await storeDues(tx, ctx, held.id, dues.value, idOf);
      if (duesCount > 0) others.push({ event: 'memberships.changed', subject: 'register/memberships' });
      if (given.apart?.size) await storeKeptApart(tx, ctx, held.id, { at, mandateId: acting.id });
      await storeJudged(tx, held.id, { ...chosen, columns });
      await settleImport(tx, held.id, plan.counts, sourceId, acting.id, at);
      await discardFile(tx, held, at);
      if (plan.counts.created > 0) await analyzeActors(tx);
      await analyzeFilledTables(tx, plan.counts.created + plan.counts.updated);
      await linkNamedMembers(tx, ctx);
      return ok(plan.counts);
    },
  });
  await removeDiscardedUploads(ctx, at);
  return done;
}

function hasTicks({ accepted, same, apart, replaced, which }: Confirmation): boolean {
  return [accepted, same, apart, replaced, which].some((lines) => lines?.size);
}

/** The plan on the register as it is now, with the ticks and without; refused when it is no longer what was shown. */
async function judgedAgain(
  ctx: Ctx,
  held: ImportNow,
  given: Confirmation,
  kept: ImportPlan | null,
): Promise<Result<Readonly<Record<'plan' | 'shown', ImportPlan>>, ApplyRefusal>> {
  const { judged } = held;
  if (judged === null || held.holdsFacts) return refuse('NOT_JUDGED');
  const plans = Number(kept === null) + Number(hasTicks(given));
  const rows: Sequence<ChosenRow> = plans === 0 || kept?.list ? [] : await readStoredRows(ctx.db, held.id);
  let steps = 0;
  const advance = (count: number): void => {
    steps += count;
    reportProgress(ctx, 'checking', steps, 2 * plans * (kept?.rows ?? rows).length);
  };
  const plan = kept ?? (await planOfImport(ctx, held, judged, rows, { advance }));
  if (plan.difference !== given.difference) return refuse('REGISTER_MOVED');
  if (!hasTicks(given)) return ok({ plan, shown: plan });
  const ticked = await planOfImport(ctx, held, judged, rows, { ticked: given, list: plan.list, advance });
  return ok({ plan: ticked, shown: plan });
}

export async function settleImport(
  tx: Tx,
  id: string,
  counts: OutcomeCounts,
  sourceId: string,
  mandateId: string,
  at: Date,
): Promise<void> {
  const done = await tx
    .withTables<ImportTables>()
    .updateTable('register.import')
    .set({
      state: 'applied',
      counts: JSON.stringify(counts),
      source_id: sourceId,
      applied_at: at,
      applied_by: mandateId,
    })
    .where('id', '=', id)
    .returning('id')
    .executeTakeFirst();
  present(done, 'the import that was held');
}
