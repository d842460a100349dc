import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { changedRows, type Obligation, recordedIds } from '#kit/context/obligations.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { revokeLinksWhere } from '#people/writes.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import type { StoredLetter } from '../letter.rules.ts';
import { letterLinkKind } from '../link-kind.rules.ts';
import { readSignatories, unreachableSignatories } from '../signatory.queries.ts';
import { reachedLetters, wasSentTo } from './erasure.queries.ts';

/** Clears these versions' signatories, and with them their own request and accepted offer. Answers how many. */
async function eraseVersions(tx: Tx, letterIds: readonly string[], at: Date): Promise<number> {
  if (letterIds.length === 0) return 0;
  const erased = sql`label.letter join label.letter_signatory on letter_id = id where id = any(${letterIds}::uuid[])`;
  await sql`delete from label.letter_offer where state = 'accepted'
    and (candidature_id, content ->> 'structureName', content ->> 'signatoryName') in (
      select candidature_id, structure_name, name from ${erased})`.execute(tx);
  const { rows } = await sql<{ id: string }>`update label.letter_invitation set recipient_email = null
    where (id, recipient_email) in (select invitation_id, email from ${erased}) returning id`.execute(tx);
  await revokeLinksWhere(
    tx,
    letterLinkKind,
    sql`invitation_id = any(${rows.map((row) => row.id)}::uuid[])`,
    at,
  );
  return changedRows(
    tx,
    sql`update label.letter_signatory set name = null, email = null, erased_at = ${at}
      where letter_id = any(${letterIds}::uuid[]) and name is not null`,
  );
}

/** A letter that stays loses only the person's address. */
export async function eraseLetters(
  tx: Tx,
  person: ErasedPerson,
  ticked: readonly string[],
  ctx: Ctx,
): Promise<void> {
  if (person.terms.length === 0) return;
  const letters = await reachedLetters({ db: readOnly(tx), data: ctx.data }, person);
  const erased = letters.filter(({ id, isTheirs }) => isTheirs || ticked.includes(id));
  await eraseVersions(
    tx,
    erased.flatMap((one) => one.versionIds),
    ctx.now(),
  );
  await sql`update label.letter_signatory set email = null where email = any(${person.addresses}::text[])`.execute(
    tx,
  );
  const { rows } = await sql<{
    id: string;
  }>`update label.letter_invitation as invitation set recipient_email = null
    where ${wasSentTo(person)} returning id`.execute(tx);
  await revokeLinksWhere(
    tx,
    letterLinkKind,
    sql`invitation_id = any(${rows.map((row) => row.id)}::uuid[])`,
    ctx.now(),
  );
}

/** A restore could not tell again which letters somebody ticked, or erased from their page. */
export const erasedSignatories: Obligation = {
  name: 'label.letter_signatory',
  kind: 'erasures',
  rows: () => sql`select letter_id as id from label.letter_signatory where erased_at is not null`,
  async apply(tx, rows, ctx) {
    const recorded = await sql<{ id: string }>`select id from ${recordedIds(rows)} as recorded`.execute(tx);
    return eraseVersions(
      tx,
      recorded.rows.map((row) => row.id),
      ctx.now(),
    );
  },
};

/** Erases whoever signed this version, by default the current one, if the administrator's search cannot find them. */
export async function eraseSignatory(
  ctx: Ctx,
  { candidatureId, invitationId }: StoredLetter,
  versionId?: string,
): Promise<Result<null, never>> {
  const done = await runAction<null>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: {
      event: 'letter_signatory.erased',
      subject: `label/draft/${candidatureId}`,
      data: { invitation: invitationId },
    },
    work: async (tx) => {
      const reader = { db: readOnly(tx), data: ctx.data };
      const signed = versionId ?? (await readSignatories(reader, invitationId))[0]?.letterId ?? '';
      const signatories = await unreachableSignatories(reader, invitationId);
      const theirs = signatories.find((one) => one.letterIds.includes(signed))?.letterIds ?? [];
      await eraseVersions(tx, theirs, ctx.now());
      return ok(null);
    },
  });
  for (const { afterErasure } of ctx.data) await afterErasure?.(ctx, ctx.now());
  return done;
}
