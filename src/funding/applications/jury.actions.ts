import { lockJury } from '#jury/public.ts';
import { updateAssignments } from '#jury/writes.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Call } from '../model/call.rules.ts';
import { juryCallOf } from './jury.queries.ts';

/** In the transaction that files an application: gives it its jurors, if the call has a jury. */
export async function assignToJury(tx: Tx, { ctx, publicUrl }: ActionContext, call: Call): Promise<void> {
  const at = ctx.now();
  const jury = await lockJury(tx, at, juryCallOf(call, at));
  if (jury) await updateAssignments(tx, { at, publicUrl }, jury);
}
