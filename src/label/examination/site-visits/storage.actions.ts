import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import type { FileNow } from '../../candidature/candidatures/progress.queries.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { VisitTables } from '../../model/examination.tables.ts';
import type { SiteVisitState, VisitPlan } from '../../model/site-visit.rules.ts';
import { findSiteVisit, type WholeVisit } from './queries.ts';

/** A visit and its candidature, held until the end of this transaction; nothing here when it is another one's. */
export async function holdVisit(
  ctx: Ctx,
  tx: Tx,
  at: Pick<FileNow, 'id' | 'slug'>,
  visitId: string,
): Promise<{ readonly file: FileNow & { readonly call: CallContent }; readonly visit: WholeVisit }> {
  const file = await holdFile(ctx, tx, at);
  return { file, visit: found(await findSiteVisit({ db: readOnly(tx) }, file.id, visitId)) };
}

/** Puts one more version of a plan, with the names given for the welcome. */
export async function storePlan(
  tx: Tx,
  signed: Signature,
  visitId: string,
  { version, startsAt, plan, names }: { version: number; startsAt: Date; plan: VisitPlan; names: string },
): Promise<void> {
  const db = tx.withTables<VisitTables>();
  await db
    .insertInto('label.site_visit_plan')
    .values({ visit_id: visitId, version, starts_at: startsAt, content: JSON.stringify(plan), ...signed })
    .execute();
  await forgetNames(tx, visitId);
  if (names !== '')
    await db.insertInto('label.site_visit_names').values({ visit_id: visitId, names }).execute();
}

/** The names served to prepare the welcome: nothing needs them afterwards. */
export async function forgetNames(tx: Tx, visitId: string): Promise<void> {
  await tx
    .withTables<VisitTables>()
    .deleteFrom('label.site_visit_names')
    .where('visit_id', '=', visitId)
    .execute();
}

export async function turnVisit(tx: Tx, visitId: string, state: SiteVisitState): Promise<void> {
  await tx
    .withTables<VisitTables>()
    .updateTable('label.site_visit')
    .set({ state })
    .where('id', '=', visitId)
    .execute();
}

/** The columns that sign a row: `signature` of the action. */
interface Signature {
  readonly at: Date;
  readonly person_id: string;
  readonly mandate_id: string;
}
