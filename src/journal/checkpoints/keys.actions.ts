import { generateKeyPairSync } from 'node:crypto';
import { sql } from 'kysely';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type JournalEvent, record } from '../record.ts';
import { printedRows, signaturesSubject } from './checkpoint.queries.ts';
import { signCheckpoint } from './checkpoint.rules.ts';
import { keyRing, keysInJournal, keysSubject, rotationsSubject } from './keys.queries.ts';
import {
  type KeyProblem,
  type KeyRing,
  keyFileText,
  type PublicKey,
  parseKeyFile,
  type Signer,
  type StoredKeys,
  secretsKeyOf,
  supersedes,
  withNewKey,
} from './keys.rules.ts';
import { signRotation } from './signed-document.rules.ts';

export type KeyChange =
  | { readonly kind: 'rotate' | 'replace-lost' }
  /** `keyId` null: the active key. */
  | { readonly kind: 'compromise'; readonly keyId: string | null; readonly since: Date };

export type KeyRefusal = KeyProblem | 'KEY_NOT_LOST' | 'KEY_UNKNOWN';

/**
 * At each start: makes the first key, and journals what the file holds and the journal lacks, as after a restore. Once the journal
 * names a key, a missing file is never replaced here. Throws when the file cannot be written.
 */
export async function setUpKeys(ctx: Ctx): Promise<KeyRing> {
  await withJournalLocked<never>(ctx, async (locked) => {
    const before = await keyRing(locked);
    if (before.problem === 'KEY_MISSING' && before.keys.length === 0)
      await ctx.keyFile?.create(firstKeyFile(ctx.now()));
    const ring = await keyRing(locked);
    return ok(ring.signer ? await eventsFor(locked, ring.keys) : []);
  });
  return keyRing(ctx);
}

/** Changes the key file and journals the change. Should the commit fail, the next start journals it. */
export async function changeKey(ctx: Ctx, change: KeyChange): Promise<Result<KeyRing, KeyRefusal>> {
  const file = present(ctx.keyFile, 'the command names a key file');
  const done = await withJournalLocked<KeyRefusal>(ctx, async (locked) => {
    const ring = await keyRing(locked);
    if (ring.problem !== (change.kind === 'replace-lost' ? 'KEY_MISSING' : null))
      return refuse(ring.problem ?? 'KEY_NOT_LOST');
    let keys = ring.keys;
    if (change.kind === 'compromise') {
      const target = keys.find((key) => key.id === (change.keyId ?? ring.signer?.key.id));
      if (!target) return refuse('KEY_UNKNOWN');
      const declared: PublicKey = { ...target, state: 'compromised', since: change.since.toISOString() };
      keys = keys.map((key) => (key === target && supersedes(declared, key) ? declared : key));
    }
    const keepsKey = change.kind === 'compromise' && keys.some((key) => key.state === 'active');
    const current = ring.signer ? parseKeyFile((await file.read()) ?? '') : null;
    if (current === 'KEY_UNREADABLE') return refuse(current);
    // Whoever stole a key file can derive webhook secrets from it, so only a rotation keeps them.
    const secretsKey = current && change.kind === 'rotate' ? secretsKeyOf(current) : undefined;
    const stored = {
      ...(current && keepsKey ? { ...current, keys } : generate(keys, ctx.now())),
      secretsKey,
    };
    const events = await eventsFor(locked, stored.keys);
    if (ring.signer && !keepsKey) events.unshift(...(await keptSignatures(locked, ring.signer)));
    if (ring.signer && change.kind === 'rotate') {
      const data = signRotation(ring.signer, present(stored.keys.at(-1), 'a rotation adds a key'));
      events.unshift({ event: 'rotation.signed', subject: rotationsSubject, data });
    }
    await file.replace(keyFileText(stored));
    return ok(events);
  });
  return done.ok ? ok(await keyRing(ctx)) : done;
}

/** The private key is about to be destroyed: documents keep the checkpoint that it gave them. */
async function keptSignatures(ctx: Ctx, signer: Signer): Promise<JournalEvent[]> {
  const rows = await printedRows(ctx);
  if (rows.length === 0) return [];
  const signatures = Object.fromEntries(rows.map((row) => [row.seq, signCheckpoint(signer, row).signature]));
  return [
    { event: 'signatures.kept', subject: signaturesSubject, data: { keyId: signer.key.id, signatures } },
  ];
}

/** The text of a new instance's key file. */
export function firstKeyFile(now: Date): string {
  return keyFileText(generate([], now));
}

function generate(earlier: readonly PublicKey[], now: Date): StoredKeys {
  return withNewKey(earlier, generateKeyPairSync('ed25519').privateKey, now);
}

/** Two processes then cannot both make a key. */
function withJournalLocked<R>(
  ctx: Ctx,
  work: (locked: Ctx) => Promise<Result<JournalEvent[], R>>,
): Promise<Result<JournalEvent[], R>> {
  return record(
    ctx,
    (events: JournalEvent[]) => events,
    async (tx: Tx) => {
      await sql`select seq from journal.head for update`.execute(tx);
      return work({ ...ctx, db: tx });
    },
  );
}

async function eventsFor(ctx: Ctx, keys: readonly PublicKey[]): Promise<JournalEvent[]> {
  const known = new Map((await keysInJournal(ctx)).map((key) => [key.id, key]));
  return keys
    .filter((key) => supersedes(key, known.get(key.id)))
    .map((key) => ({
      event: `key.${key.state === 'active' ? 'created' : key.state}`,
      subject: keysSubject,
      data: key,
    }));
}
