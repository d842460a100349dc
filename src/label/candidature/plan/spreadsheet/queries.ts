import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

export interface PlanImport {
  readonly id: string;
  readonly fileName: string;
  readonly isUndone: boolean;
  readonly at: Date;
}

/** From the latest. */
export async function listPlanImports({ db }: Pick<Ctx, 'db'>, candidatureId: string): Promise<PlanImport[]> {
  const { rows } = await sql<PlanImport>`
    select id, file_name as "fileName", is_undone as "isUndone", at from label.plan_import
    where candidature_id = ${candidatureId} order by at desc, id desc limit 20`.execute(db);
  return rows;
}
