// What the plan says of a funding line that was entered elsewhere: on the page of commitments, in a letter or in a council's note.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { commitmentRecordKind } from '../commitments/correction.rules.ts';
import type { DossierCommitment } from '../commitments/status.queries.ts';
import { ownerAnswer } from '../council-note/owners.rules.ts';
import type { StoredNote } from '../council-note/rules.ts';
import type { LetterContent } from '../letters/letter.rules.ts';
import { pledgeId } from '../letters/pledge.rules.ts';
import type { CommitmentDetails } from './commitment.rules.ts';

/** SQL: when this commitment's amount was last corrected, or null. */
export function amountCorrectedAt(commitmentId: RawBuilder<unknown>): RawBuilder<Date | null> {
  return sql`(select max(correction.at) from evidence.correction
    where correction.kind = ${commitmentRecordKind} and record_id = ${commitmentId}::text and former ->> 'amount' is not null)`;
}

interface Origins {
  readonly notes: readonly Pick<StoredNote, 'council' | 'owners'>[];
  readonly letters: readonly Pick<LetterContent, 'invitationId' | 'origin'>[];
  readonly typedInNotes: readonly string[];
  readonly corrected: readonly string[];
}

async function readOrigins(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  unsaved: readonly string[],
): Promise<Origins | undefined> {
  const { rows } = await sql<Origins>`select
    (select coalesce(jsonb_agg(jsonb_build_object('council', council, 'owners', coalesce(owners, '[]'))), '[]')
      from label.council_note where candidature_id = ${candidatureId}) as notes,
    (select coalesce(jsonb_agg(jsonb_build_object('invitationId', invitation_id, 'origin', origin)), '[]')
      from label.letter where candidature_id = ${candidatureId} and promise_kind is not null) as letters,
    (select coalesce(jsonb_agg(id), '[]') from evidence.commitment
      where subject = ${`label/candidature/${candidatureId}`} and key like 'note/%') as "typedInNotes",
    (select coalesce(jsonb_agg(id), '[]') from unnest(${unsaved}::uuid[]) as id
      where ${amountCorrectedAt(sql`id`)} is not null) as corrected`.execute(ctx.db);
  return rows[0];
}

/**
 * The saved details of these funding lines, completed. A line of a council that has a note is of the kind `council`. One that the
 * team typed as a commitment is promised on its word, until its amount is corrected. So is one that it published.
 */
export async function completedDetails(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  lines: readonly DossierCommitment[],
  saved: Readonly<Record<string, CommitmentDetails>>,
): Promise<Record<string, CommitmentDetails>> {
  const incomplete = lines.filter(({ id }) => !saved[id]?.funderKind);
  const unsaved = lines.flatMap(({ id }) => (saved[id] ? [] : id));
  const origins = incomplete.length > 0 && (await readOrigins(ctx, candidatureId, unsaved));
  if (!origins) return saved;
  const ofLetters = origins.letters.map((letter) => pledgeId({ ...letter, candidatureId }));
  const notOnItsWord = new Set([...ofLetters, ...origins.corrected]);
  const completed = incomplete.map(
    ({ id, owner, now, publishedAt, reservation }): [string, CommitmentDetails] => {
      const isCouncils =
        origins.typedInNotes.includes(id) ||
        origins.notes.some((note) => ['same', 'yes'].includes(ownerAnswer(note, owner, [])));
      const isPromised = !reservation && (publishedAt !== null || !(isCouncils || notOnItsWord.has(id)));
      const amount = { totalCents: now.amountCents === null ? null : Number(now.amountCents), byYear: {} };
      const own: CommitmentDetails = saved[id] ?? (isPromised ? { amount, statedState: 'promised' } : {});
      return [id, isCouncils ? { ...own, funderKind: 'council' } : own];
    },
  );
  return { ...saved, ...Object.fromEntries(completed) };
}

/** The ids of the lines that were entered or edited in the plan, and of those that it gives to the council that is asked to vote. */
export async function linesOfPlan(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<{ readonly id: string; readonly isCouncils: boolean }[]> {
  const { rows } = await sql<{ id: string; isCouncils: boolean }>`
    select key as id, (value ->> 'funderKind' = 'council') is true as "isCouncils"
    from label.plan, jsonb_each(details) where candidature_id = ${candidatureId}`.execute(ctx.db);
  return rows;
}
