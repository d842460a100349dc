import { sql } from 'kysely';
import { findFigures } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { Draft, DraftAnswer, DraftFigure, PieceBlank } from '../../model/completeness.rules.ts';
import type { DepositPiece } from '../../model/deposit-content.rules.ts';
import type { LabelTables, SupportTables } from '../../model/tables.ts';
import { listWaivers, type Waiver } from '../candidatures/waivers.queries.ts';
import type { WrittenText } from './answers/rules.ts';
import { piecesWithVotes } from './pieces/with-votes.queries.ts';
import { findQuestionnaire } from './questionnaire/queries.ts';

interface Edited {
  readonly version: number;
  readonly editedBy: string;
  readonly editedAt: Date;
}
export type SavedAnswer = DraftAnswer & WrittenText & Edited;
export type SavedFigure = DraftFigure & Edited;

/** The draft as it is now: everything that filing would freeze. */
export interface SavedDraft extends Draft {
  readonly answers: readonly SavedAnswer[];
  readonly figures: readonly SavedFigure[];
  readonly pieces: readonly DepositPiece[];
  readonly blanks: readonly PieceBlank[];
  readonly waivers: readonly Waiver[];
}

export async function readDraft(ctx: Ctx, candidatureId: string): Promise<SavedDraft> {
  const answers = await readAnswers(ctx, candidatureId);
  const figures = await choicesInForce(ctx, candidatureId);
  const blanks = await ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.piece_blank')
    .select(['slot', 'reason', 'at'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('at')
    .execute();
  const pieces = await piecesWithVotes(ctx, candidatureId);
  const waivers = await listWaivers(ctx, candidatureId);
  const questionnaire = await findQuestionnaire(ctx, candidatureId);
  return {
    ...(questionnaire && { questionnaire }),
    answers,
    figures,
    blanks,
    pieces: pieces
      .filter((piece) => piece.withdrawal === null)
      .map(({ id, slot, filename, sha256 }) => ({ id, slot, filename, sha256 })),
    waivers,
    waived: waivers.map((one) => one.item),
  };
}

/** What is saved for one question, or null: version 0 to whoever starts writing. */
export async function findAnswer(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
): Promise<SavedAnswer | null> {
  const [answer] = await readAnswers(ctx, candidatureId, question);
  return answer ?? null;
}

export async function findFigureChoice(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  indicator: string,
): Promise<SavedFigure | null> {
  const row = await selectFigures(ctx, candidatureId).where('indicator', '=', indicator).executeTakeFirst();
  return row ?? null;
}

export function readFigureChoices(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SavedFigure[]> {
  return selectFigures(ctx, candidatureId).execute();
}

export async function readAnswers(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question?: string,
): Promise<SavedAnswer[]> {
  const all = ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.answer')
    .select([
      'question',
      'text',
      'syntax',
      'blank_reason as blankReason',
      'readiness',
      'version',
      'edited_by as editedBy',
      'edited_at as editedAt',
    ])
    .select(plainParts('answer', 'candidature_id', 'question', 'version').as('plain'))
    .where('candidature_id', '=', candidatureId);
  const rows = await (question === undefined ? all : all.where('question', '=', question)).execute();
  return rows.map(({ plain, syntax, ...answer }) => ({
    ...answer,
    text: asMarkdown(answer.text, plain?.['text']),
    ...(syntax && { syntax }),
  }));
}

/** An answer's text at one of its versions. */
export async function findAnswerText(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
  version: number,
): Promise<WrittenText | null> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.answer_revision')
    .select(['text', 'syntax', plainParts('answer', 'candidature_id', 'question', 'version').as('plain')])
    .where('candidature_id', '=', candidatureId)
    .where('question', '=', question)
    .where('version', '=', version)
    .executeTakeFirst();
  return row ? { text: asMarkdown(row.text, row.plain?.['text']), syntax: row.syntax ?? undefined } : null;
}

/** `version` is as an address gives it. */
export async function findRevision(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
  version: string,
): Promise<SavedAnswer | null> {
  const { rows } = await sql<Omit<SavedAnswer, 'text' | 'syntax'>>`
    select question, blank_reason as "blankReason", readiness, version, edited_by as "editedBy", edited_at as "editedAt"
    from label.answer_revision
    where candidature_id = ${candidatureId} and question = ${question} and version::text = ${version}`.execute(
    ctx.db,
  );
  const [row] = rows;
  const written = row && (await findAnswerText(ctx, candidatureId, question, row.version));
  return written ? { ...row, ...written } : null;
}

/** A figure of the territory that was corrected or withdrawn since it was chosen is never filed: the team chooses again. */
export async function choicesInForce(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SavedFigure[]> {
  const choices = await readFigureChoices(ctx, candidatureId);
  const chosen = await findFigures(
    ctx,
    choices.flatMap((one) => one.figureId ?? []),
  );
  const ended = chosen.filter(({ figure }) => figure.replacedBy !== null || figure.withdrawn);
  return choices.filter((one) => !ended.some(({ figure }) => figure.id === one.figureId));
}

function selectFigures(ctx: Pick<Ctx, 'db'>, candidatureId: string) {
  return ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.figure_choice')
    .select([
      'indicator',
      'figure_id as figureId',
      'blank_reason as blankReason',
      'version',
      'edited_by as editedBy',
      'edited_at as editedAt',
    ])
    .where('candidature_id', '=', candidatureId);
}
