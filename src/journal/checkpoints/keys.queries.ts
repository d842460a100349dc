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

import { rotationShape, type Signed, signDocument } from './signed-document.rules.ts';

export const keysSubject = 'journal/keys';
export const rotationsSubject = 'journal/rotations';

export type KeysCtx = Pick<Ctx, 'db' | 'keyFile'>;

async function dataUnder({ db }: Pick<Ctx, 'db'>, subject: string): Promise<unknown[]> {
  const rows = await db
    .withTables<JournalTables>()
    .selectFrom('journal.entry')
    .select('data')
    .where('subject', '=', subject)
    .orderBy('seq')
    .execute();
  return rows.map((row) => row.data);
}

export async function keysInJournal(ctx: Pick<Ctx, 'db'>): Promise<PublicKey[]> {
  return journalledKeys(await dataUnder(ctx, keysSubject));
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

/** The content with the instance's keys, their rotations and a signature. Equal contents give equal documents. */
export async function signedDocument<Content extends object>(
  ctx: KeysCtx,
  content: Content,
): Promise<Content & Signed> {
  const rows = await dataUnder(ctx, rotationsSubject);
  const rotations = rows.flatMap((row) => rotationShape.safeParse(row).data ?? []);
  return signDocument(content, await keyRing(ctx), rotations);
}

/** The site has a signing key, and cannot read it now: a document would lack its checkpoint. */
export async function isKeyOutOfReach(ctx: KeysCtx): Promise<boolean> {
  const { keys, signer } = await keyRing(ctx);
  return keys.length > 0 && signer === null;
}
