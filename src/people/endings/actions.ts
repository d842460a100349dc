// Warnings are not journalled: the journal is public, and they change nothing but the outbox.
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { giverOf } from '../core/permissions.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { addMessage } from '../writes.ts';
import { endingMail } from './messages.ts';
import { dueWarnings, mailedKeys, type Warning, warningName } from './queries.ts';

const keyOf = (warning: Warning): string => sha256(warningName(warning));

/** Mails each warning once, whatever the number of processes and restarts. */
export async function mailEndings(ctx: Ctx, publicUrl: string): Promise<void> {
  const due = await dueWarnings(ctx, null, giverOf);
  if (due.length === 0) return;
  const mailed = await mailedKeys(ctx);
  const unsent = due.filter((one) => !mailed.has(keyOf(one)));
  if (unsent.length === 0) return;
  const at = ctx.now();
  await record<null, never>(ctx, [], async (tx) => {
    const byRecipient = Map.groupBy(await claim(tx, unsent), (one) => one.recipientId);
    const addresses = await addressesOf({ db: tx }, [...byRecipient.keys()]);
    for (const [personId, warnings] of byRecipient) {
      const recipient = addresses.get(personId);
      if (recipient)
        await addMessage(tx, { ...endingMail(warnings, publicUrl), recipient, from: 'site' }, at);
    }
    await sql`delete from people.ending_notice where ends_on < ${civilDay(at)}`.execute(tx);
    return ok(null);
  });
}

/** Answers the warnings that no other process has mailed meanwhile. */
async function claim(tx: Tx, warnings: readonly Warning[]): Promise<Warning[]> {
  const days = warnings.map((one) => one.ending.day);
  const { rows } = await sql<{ key: string }>`
    insert into people.ending_notice (key, ends_on)
    select key, day::date from unnest(${warnings.map(keyOf)}::text[], ${days}::text[]) as given (key, day) order by key
    on conflict do nothing returning key`.execute(tx);
  const claimed = new Set(rows.map((row) => row.key));
  return warnings.filter((one) => claimed.has(keyOf(one)));
}
