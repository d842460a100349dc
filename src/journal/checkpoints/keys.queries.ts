import type { Ctx } from '#kit/context/ctx.ts';
import type { JournalTables } from '../tables.ts';
import {
  journalledKeys,
  type KeyRing,
  keyRingOf,
  type PublicKey,
  parseKeyFile,
  secretsKeyOf,
} from './keys.rules.ts';

export const keysSubject = 'journal/keys';

export type KeysCtx = Pick<Ctx, 'db' | 'keyFile'>;

export async function keysInJournal({ db }: Pick<Ctx, 'db'>): Promise<PublicKey[]> {
  const rows = await db
    .withTables<JournalTables>()
    .selectFrom('journal.entry')
    .select('data')
    .where('subject', '=', keysSubject)
    .orderBy('seq')
    .execute();
  return journalledKeys(rows.map((row) => row.data));
}

/** Read at each use, so that a rotation reaches every process. Inside a transaction, pass `{ ...ctx, db: tx }`. */
export async function keyRing(ctx: KeysCtx): Promise<KeyRing> {
  const journalled = await keysInJournal(ctx);
  const text = await ctx.keyFile?.read().catch(() => '');
  return keyRingOf(typeof text === 'string' ? parseKeyFile(text) : 'KEY_MISSING', journalled);
}

/** The key from which webhook secrets are derived; null without a readable key file. */
export async function secretsKey({ keyFile }: Pick<Ctx, 'keyFile'>): Promise<string | null> {
  const stored = parseKeyFile((await keyFile?.read().catch(() => null)) ?? '');
  return stored === 'KEY_UNREADABLE' ? null : secretsKeyOf(stored);
}
