import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';

/** The constraint that a repeated submission violates: map it to the refusal `ALREADY_DONE` in `record`. */
export const onceConstraint = 'once_pkey';

const forms = new WeakMap<object, string | null>();

/** What is stored of a form's address, which may hold the secret of a personal link. */
export function formHash(address: string | undefined): string | null {
  return address === undefined ? null : sha256(address).slice(0, 16);
}

/** Says which form the keys claimed in this transaction were sent to. */
export function noteForm(tx: Tx, address: string | undefined): void {
  forms.set(tx.getExecutor(), formHash(address));
}

function formOf(tx: Tx): string | null {
  return forms.get(tx.getExecutor()) ?? null;
}

/**
 * Claims the key of a submission inside its transaction; the second claim violates `once_pkey` and rolls back.
 * A key that served another form is another submission, and is stored under a name derived from both.
 */
export async function claimOnce(tx: Tx, key: string, at: Date): Promise<void> {
  const form = formOf(tx);
  const { numAffectedRows } = await sql`
    ${prepared} insert into journal.once (key, at, form) values (${key}, ${at}, ${form}) on conflict do nothing`.execute(
    tx,
  );
  if (numAffectedRows) return;
  const own = (await servedAnotherForm(tx, key)) ? sha256(`${form} ${key}`) : key;
  await sql`insert into journal.once (key, at, form) values (${own}, ${at}, ${form})`.execute(tx);
}

/** Whether this stored key came with another form than that of this transaction. */
export async function servedAnotherForm(tx: Tx, key: string): Promise<boolean> {
  return areDifferentForms((await formsOfKeys(tx, [key])).get(key), formOf(tx));
}

/** Whether the form that this request posts was already accepted, under any of the keys that an action may claim for it. */
export async function wasSubmitted(
  ctx: Ctx,
  { once, key, content }: Omit<Submitted<never>, 'values'>,
): Promise<boolean> {
  const form = formHash(ctx.formAddress);
  const withContent = [key, `${once}/${content}`];
  const derived = [once, key].map((one) => sha256(`${form} ${one}`));
  const { rows } = await sql<{ key: string; form: string | null }>`
    select key, form from journal.once where key in (${sql.join([once, ...withContent, ...derived])})`.execute(
    ctx.db,
  );
  const own = rows.filter((row) => !areDifferentForms(row.form, form)).map((row) => row.key);
  if (own.length !== 1 || own[0] !== once) return own.length > 0;
  // An action that compares the content stored a second key: this post has other answers.
  const other = await sql`select from journal.once where starts_with(key, ${`${once}/`}) limit 1`.execute(
    ctx.db,
  );
  return other.rows.length === 0;
}

/** Keys stored by earlier versions, and those of commands, have no form: they match every form. */
export function areDifferentForms(one: string | null | undefined, other: string | null): boolean {
  return Boolean(one && other && one !== other);
}

export async function formsOfKeys(tx: Tx, keys: readonly string[]): Promise<Map<string, string | null>> {
  if (keys.length === 0) return new Map();
  const { rows } = await sql<{ key: string; form: string | null }>`
    select key, form from journal.once where key in (${sql.join(keys)})`.execute(tx);
  return new Map(rows.map((row) => [row.key, row.form]));
}

/** What a submission claims. With the hash of what it says, one sent again is told from another under the same key. */
export function keysOf({
  once,
  print,
}: {
  readonly once: string;
  readonly print?: string | undefined;
}): string[] {
  return print === undefined ? [once] : [once, `${once}/${print}`];
}

/**
 * Claims many keys at once, each at its moment; answers those that nobody held. A key being claimed by another
 * transaction is waited for, as one by one. `formByKey` is for a transaction shared by several forms.
 */
export async function claimEachOnce(
  tx: Tx,
  claims: ReadonlyMap<string, Date>,
  formByKey?: ReadonlyMap<string, string | null>,
): Promise<Set<string>> {
  const rows = JSON.stringify(
    [...claims].sort(byKey).map(([key, at]) => ({ key, at, form: formByKey?.get(key) ?? formOf(tx) })),
  );
  const { rows: taken } = await sql<{ key: string }>`
    ${prepared} insert into journal.once (key, at, form)
    select key, at, form from jsonb_to_recordset(${rows}::jsonb) as claim (key text, at timestamptz, form text)
    on conflict on constraint once_pkey do nothing returning key`.execute(tx);
  return new Set(taken.map((row) => row.key));
}

/** Gives back the keys of acts that were refused in the same transaction: a refusal leaves nothing behind. */
export async function releaseOnce(tx: Tx, keys: readonly string[]): Promise<void> {
  if (keys.length === 0) return;
  await sql`delete from journal.once where key in (${sql.join(keys)})`.execute(tx);
}

// One order for everybody: two transactions that claim the same keys wait for each other instead of dying together.
function byKey([a]: readonly [string, Date], [b]: readonly [string, Date]): number {
  return a < b ? -1 : 1;
}
