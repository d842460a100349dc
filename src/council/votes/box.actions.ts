// The ballots of an open secret vote, encrypted with a key that is outside the database. See decision 0009.
import { createCipheriv, createDecipheriv, randomBytes, randomUUID } from 'node:crypto';
import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { siteMaySql } from '#kit/context/site-mode.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { KeyStore } from '#kit/files/key-store.ts';
import { found } from '#kit/http/stop.ts';
import { itemAt, lastVote } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { type ItemStep, runSittingAction, type SittingActed } from '../sittings/transaction.actions.ts';

export interface BallotBox {
  readonly voteId: string;
  /** Null until the first ballot is saved. */
  key: { readonly name: string; readonly value: string } | null;
  /** Each is a choice, or the id of a candidacy. */
  readonly ballots: string[];
}

/** The columns of a vote that has ended. */
export const emptyBox = { key_name: null, encrypted_ballots: null } as const;

const idLength = 36;
const nonceBytes = 12;
const tagBytes = 16;

/** Null when the key is gone, as after a restore. The sitting must be locked. */
export async function readBox(tx: Tx, keys: KeyStore, voteId: string): Promise<BallotBox | null> {
  const { key_name: name, encrypted_ballots: encrypted } = await tx
    .withTables<CouncilTables>()
    .selectFrom('council.vote')
    .select(['key_name', 'encrypted_ballots'])
    .where('id', '=', voteId)
    .executeTakeFirstOrThrow();
  if (name === null || encrypted === null) return { voteId, key: null, ballots: [] };
  const value = await keys.get(name);
  return value === null ? null : { voteId, key: { name, value }, ballots: decrypt(value, encrypted) };
}

/** A new key has a new name, so that it never replaces one that another process or a copy of the site uses. */
export async function saveBox(tx: Tx, keys: KeyStore, box: BallotBox): Promise<void> {
  if (!box.key) {
    box.key = { name: `${box.voteId}.${randomUUID()}`, value: randomBytes(32).toString('base64') };
    await keys.put(box.key.name, box.key.value);
  }
  await tx
    .withTables<CouncilTables>()
    .updateTable('council.vote')
    .set({ key_name: box.key.name, encrypted_ballots: encrypt(box.key.value, box.ballots) })
    .where('id', '=', box.voteId)
    .execute();
}

/** Writes ballots in clear, for the count. They are sorted, which is nobody's order of voting. */
export async function storeForCount(tx: Tx, voteId: string, ballots: readonly string[]): Promise<void> {
  const rows = ballots
    .toSorted()
    .map((one) => (isId(one) ? { choice: 'candidate', candidacy_id: one } : { choice: one }));
  await sql`insert into council.secret_ballot (vote_id, choice, candidacy_id)
    select ${voteId}::uuid, choice, candidacy_id
    from jsonb_populate_recordset(null::council.secret_ballot, ${JSON.stringify(rows)}::jsonb)`.execute(tx);
}

/** Runs an action that closes or annuls an item's vote. The key of a secret vote is deleted once that is committed. */
export async function runEndOfVote(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly rank: number; readonly once: string },
  end: (step: ItemStep) => Promise<SittingActed>,
): Promise<SittingActed> {
  let isSecret = false;
  const done = await runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(itemAt(sitting, given.rank)),
    work: (tx, sitting, at, item) => {
      isSecret = lastVote(item)?.mode === 'secret';
      return end({ tx, viewer, sitting, item, at });
    },
  });
  // If the store fails, the recurring task tries again and reports it.
  if (done.ok && isSecret) await deleteUsedKeys(ctx).catch(() => null);
  return done;
}

/**
 * Deletes the keys of the votes that have ended. Call it outside a transaction. A bucket may be shared: the key of an unknown
 * vote is another site's, and a site that is not live leaves those of the votes that came with its data.
 */
export async function deleteUsedKeys({ db, files }: Pick<Ctx, 'db' | 'files'>): Promise<void> {
  const { rows } = await sql<{ id: string }>`
    select id from council.vote where mode = 'secret' and state <> 'open'
      and (${siteMaySql('delete')} or opened_at > (select coalesce(held_since, since) from totem.site_state))`.execute(
    db,
  );
  if (rows.length === 0) return;
  const ended = new Set(rows.map((row) => row.id));
  for (const name of await files.keys.list())
    if (ended.has(name.slice(0, idLength))) await files.keys.remove(name);
}

/** Sorted, so that the key does not give the order of voting, and padded, so that the length gives no choice. */
function encrypt(key: string, ballots: readonly string[]): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'base64'), nonce);
  const text = JSON.stringify(ballots.toSorted().map((one) => one.padEnd(idLength)));
  return Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64');
}

function decrypt(key: string, encrypted: string): string[] {
  const bytes = Buffer.from(encrypted, 'base64');
  const cipher = createDecipheriv('aes-256-gcm', Buffer.from(key, 'base64'), bytes.subarray(0, nonceBytes));
  cipher.setAuthTag(bytes.subarray(-tagBytes));
  const text = Buffer.concat([
    cipher.update(bytes.subarray(nonceBytes, -tagBytes)),
    cipher.final(),
  ]).toString();
  return (JSON.parse(text) as string[]).map((one) => one.trimEnd());
}
