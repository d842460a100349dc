import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type ReadDb, readOnly, type Tx } from '#kit/db/database.ts';
import { Stop } from '#kit/http/stop.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { InstructionTables } from '../../model/examination.tables.ts';
import type { JuryTables } from '../../model/jury.tables.ts';
import type { CandidatureRow, LabelTables, SupportTables } from '../../model/tables.ts';
import { type FileNow, fileNow } from './progress.queries.ts';
import { type Candidature, candidatureOf, selectCandidatures } from './queries.ts';
import { withValidity } from './shown-state.rules.ts';

/** A candidature held for the time of a transaction, with the content of the call it answers. */
export type CandidatureHeld = Pick<
  CandidatureRow,
  'id' | 'state' | 'standing' | 'carrier' | 'title_fr' | 'title_en'
> & {
  readonly content: CallContent;
};

/**
 * Holds a candidature until the end of this transaction: a deposit and a signature that cross are put in one order, so
 * that a deposit never misses half of what it freezes. Throws when there is none.
 */
export async function holdCandidature(tx: Tx, candidatureId: string): Promise<CandidatureHeld> {
  const db = tx.withTables<LabelTables>();
  const { edition_id, ...row } = await db
    .selectFrom('label.candidature')
    .select(['id', 'edition_id', 'state', 'standing', 'carrier', 'title_fr', 'title_en'])
    .where('id', '=', candidatureId)
    .forUpdate()
    .executeTakeFirstOrThrow();
  const { content } = await db
    .selectFrom('label.edition')
    .select('content')
    .where('id', '=', edition_id)
    .executeTakeFirstOrThrow();
  return { ...row, content };
}

/** The same lock, and whether the label is in force. */
export async function holdWithValidity(
  tx: Tx,
  candidatureId: string,
  at: Date,
): Promise<Candidature & { readonly isInForce: boolean }> {
  await holdCandidature(tx, candidatureId);
  const row = await selectCandidatures({ db: readOnly(tx) })
    .where('candidature.id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  return withValidity(candidatureOf(row), at);
}

/** Where an invitation stands, held until the end of this transaction: null when it is not this candidature's. */
export async function holdInvitation(tx: Tx, candidatureId: string, invitationId: string) {
  const db = tx.withTables<SupportTables>();
  const invitation = await db
    .selectFrom('label.letter_invitation')
    .select(['id', 'candidature_id', 'structure_name', 'recipient_email', 'lang'])
    .where('id', '=', invitationId)
    .where('candidature_id', '=', candidatureId)
    .forUpdate()
    .executeTakeFirst();
  if (!invitation) return null;
  const [revocation, letters] = [
    await db
      .selectFrom('label.letter_revocation')
      .select('at')
      .where('invitation_id', '=', invitationId)
      .executeTakeFirst(),
    await db
      .selectFrom('label.letter')
      .select(['id', 'version'])
      .where('invitation_id', '=', invitationId)
      .orderBy('version')
      .execute(),
  ];
  return {
    ...invitation,
    revokedAt: revocation?.at ?? null,
    letterIds: letters.map((letter) => letter.id),
    version: letters.at(-1)?.version ?? 0,
  };
}

/** The letters (by the id of their version) that the deposits of a candidature hold. */
export async function filedLetters(db: Tx | ReadDb, candidatureId: string): Promise<ReadonlySet<string>> {
  const rows = await (db as ReadDb)
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select('content')
    .where('candidature_id', '=', candidatureId)
    .execute();
  return new Set(rows.flatMap((row) => row.content.letters.map((letter) => letter.id)));
}

/** A candidature held until the end of this transaction, with where it stands and what its call asks. */
export async function holdFile(
  ctx: Ctx,
  tx: Tx,
  { id, slug }: Pick<FileNow, 'id' | 'slug'>,
): Promise<FileNow & { readonly call: CallContent }> {
  const { content } = await holdCandidature(tx, id);
  const file = await fileNow({ db: readOnly(tx), now: ctx.now }, slug);
  return { ...present(file, 'a held candidature exists'), call: content };
}

/** One request of this candidature, held too; null when it is another one's, or nobody's. */
export async function holdRequest(tx: Tx, candidatureId: string, requestId: string) {
  const row = await tx
    .withTables<InstructionTables>()
    .selectFrom('label.request')
    .select(['id', 'number', 'reason', 'state', 'clock', 'at', 'person_id as personId'])
    .where('id', '=', requestId)
    .where('candidature_id', '=', candidatureId)
    .forUpdate()
    .executeTakeFirst();
  return row ?? null;
}

/**
 * Until the end of this act, nobody else looks for conflicts or changes what is entrusted: one lock for every session, since a conflict
 * may touch several, and two acts that held one each would wait for each other for ever.
 */
export async function holdJury(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('label.jury'))`.execute(tx);
}

/** The session at this address, the jury held. */
export async function holdSession(tx: Tx, slug: string): Promise<{ readonly id: string }> {
  await holdJury(tx);
  const row = await tx
    .withTables<JuryTables>()
    .selectFrom('label.session')
    .select(['id'])
    .where('slug', '=', slug)
    .executeTakeFirst();
  if (!row) throw new Stop('NOT_FOUND');
  return row;
}
