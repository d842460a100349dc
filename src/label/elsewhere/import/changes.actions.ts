// Writes an import's changes, inside the action that holds the candidature.

import { sql } from 'kysely';
import { storeOutsideVote } from '#council/writes.ts';
import { addPiece, withdrawPiece } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeAskedLabel } from '../../candidature/candidatures/asked-label.actions.ts';
import { reviseCommitment } from '../../candidature/commitments/revision.actions.ts';
import { storeListing } from '../../candidature/letters/listing.actions.ts';
import { storeLetter } from '../../candidature/letters/signing.actions.ts';
import type { CandidatureTables, LabelTables, SupportTables } from '../../model/tables.ts';
import type { Changes } from './changes.queries.ts';

interface Author {
  readonly candidature_id: string;
  readonly at: Date;
  readonly person_id: string;
  readonly mandate_id: string;
}

/** `reason` is recorded with what is corrected or withdrawn. */
export async function writeChanges(tx: Tx, author: Author, changes: Changes, reason: string): Promise<void> {
  const { candidature_id: candidatureId, at } = author;
  const addedBy = `person/${author.person_id}`;
  if (changes.label) await storeAskedLabel(tx, candidatureId, changes.label.key);
  await writeTexts(tx, author, changes);
  await writeFigures(tx, author, changes);
  await writeLetters(tx, author, changes);
  for (const { id } of changes.removedPieces)
    await withdrawPiece(tx, { pieceId: id, at, by: addedBy, reason });
  for (const piece of changes.addedPieces)
    await addPiece(tx, { ...piece, subject: `label/candidature/${candidatureId}`, at, addedBy });
  for (const change of changes.commitments)
    await reviseCommitment(tx, { ...change, candidatureId, reason, at, addedBy });
  for (const { vote, file } of changes.votes) {
    const id = newId(at);
    if (file)
      await addPiece(tx, {
        ...file,
        id,
        subject: `council/outside-vote/${vote.id}`,
        slot: 'signed',
        at,
        addedBy,
      });
    await storeOutsideVote(tx, file ? { ...vote, pieceId: id } : vote, at);
  }
}

async function writeTexts(
  tx: Tx,
  author: Author,
  { answers, blanks, governance, questionnaire }: Changes,
): Promise<void> {
  const db = tx.withTables<LabelTables & CandidatureTables & SupportTables>();
  const edited = { candidature_id: author.candidature_id, edited_by: author.person_id, edited_at: author.at };
  for (const { key, text, syntax, blankReason, before } of answers) {
    const version = (before?.version ?? 0) + 1;
    const row = {
      ...edited,
      question: key,
      text,
      syntax: syntax ?? null,
      blank_reason: blankReason,
      readiness: 'ready',
      version,
    } as const;
    await db
      .insertInto('label.answer')
      .values(row)
      .onConflict((conflict) => conflict.constraint('answer_once').doUpdateSet(row))
      .execute();
    await db.insertInto('label.answer_revision').values(row).execute();
  }
  for (const blank of blanks)
    await db
      .insertInto('label.piece_blank')
      .values({ ...author, ...blank, id: newId(author.at) })
      .execute();
  if (governance)
    await db
      .insertInto('label.governance')
      .values({ ...edited, version: governance.version, content: JSON.stringify(governance.content) })
      .execute();
  if (!questionnaire) return;
  const row = { ...edited, content: JSON.stringify(questionnaire.content) };
  await db
    .insertInto('label.questionnaire_draft')
    .values(row)
    .onConflict((conflict) => conflict.column('candidature_id').doUpdateSet(row))
    .execute();
}

async function writeFigures(tx: Tx, author: Author, { figures }: Changes): Promise<void> {
  const db = tx.withTables<LabelTables & CandidatureTables>();
  for (const { key, values, blankReason, version } of figures) {
    for (const value of values)
      await db
        .insertInto('label.counted_figure')
        .values({ ...author, id: value.figure.id, content: JSON.stringify(value) })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    const choice = {
      figure_id: values.at(-1)?.figure.id ?? null,
      blank_reason: blankReason,
      edited_by: author.person_id,
      edited_at: author.at,
    };
    await db
      .insertInto('label.figure_choice')
      .values({ ...choice, candidature_id: author.candidature_id, indicator: key, version })
      .onConflict((conflict) =>
        conflict
          .constraint('figure_choice_once')
          .doUpdateSet({ ...choice, version: sql`label.figure_choice.version + 1` }),
      )
      .execute();
  }
}

/** An imported letter's invitation has neither an address nor a link, so nobody is asked to sign again. */
async function writeLetters(
  tx: Tx,
  author: Author,
  { addedLetters, removedLetters, hiddenLetters }: Changes,
): Promise<void> {
  const db = tx.withTables<SupportTables>();
  const { at, person_id, mandate_id } = author;
  for (const { invitationId } of removedLetters)
    await db
      .insertInto('label.letter_revocation')
      .values({ invitation_id: invitationId, at, person_id, mandate_id })
      .execute();
  for (const { invitationId } of [...removedLetters, ...addedLetters.flatMap((one) => one.before ?? [])])
    await db.deleteFrom('label.letter_structure').where('invitation_id', '=', invitationId).execute();
  for (const { letter, before } of addedLetters) {
    if (!before)
      await db
        .insertInto('label.letter_invitation')
        .values({
          ...author,
          id: letter.invitationId,
          structure_name: letter.structureName,
          lang: letter.lang,
        })
        .execute();
    await storeLetter(tx, letter);
  }
  // As the team's choice, since the signatory has no link here to take it back.
  for (const invitationId of hiddenLetters) await storeListing(tx, invitationId, 'team', false);
}
