// Puts the edits of one form in order, across processes, so that no edit slips between another's version check and its write.
import { sql } from 'kysely';
import { sha256 } from '../base/ids.ts';
import type { Ctx } from '../context/ctx.ts';
import type { Tx } from '../db/database.ts';
import type { Visit } from '../http/visit.ts';

/** Thrown in the transaction, before any other write: the version must be checked again. */
export class EditedMeanwhile extends Error {}

export interface NextEdit {
  /** The last edit came with this idempotency key: a double click, or the same person after the Back button. */
  readonly followsOwnEdit: boolean;
  /** Its first transaction throws `EditedMeanwhile` if another edit was accepted since. */
  readonly ctx: Ctx;
}

/** Call it before reading the record whose version is checked. */
export async function beginEdit({ ctx, path }: Visit, key: string): Promise<NextEdit> {
  const form = shortHash(`${ctx.territory?.id} ${ctx.council?.id} ${path}`);
  const once = shortHash(key);
  const { rows } = await sql<{ number: number; once: string }>`
    select number, once from totem.form_edit where form = ${form} order by number desc limit 1`.execute(
    ctx.db,
  );
  const [last] = rows;
  let claimed = false;
  const beforeWrite = async (tx: Tx): Promise<void> => {
    if (claimed) return;
    claimed = true;
    const { numAffectedRows } = await sql`
      insert into totem.form_edit (form, number, once) values (${form}, ${(last?.number ?? 0) + 1}, ${once})
      on conflict on constraint form_edit_pkey do nothing`.execute(tx);
    if (!numAffectedRows) throw new EditedMeanwhile();
  };
  return { followsOwnEdit: last?.once === once, ctx: { ...ctx, beforeWrite } };
}

function shortHash(text: string): string {
  return sha256(text).slice(0, 32);
}
