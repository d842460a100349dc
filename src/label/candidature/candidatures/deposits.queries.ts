import type { Ctx } from '#kit/context/ctx.ts';
import { type PlainParts, plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { DepositContent, DepositPiece } from '../../model/deposit-content.rules.ts';
import type { IssuedDocument } from '../../model/document-version.rules.ts';
import type { Look } from '../../model/rich-answer.rules.ts';
import type { LabelTables } from '../../model/tables.ts';

/** A filed version as the public sees it: that it exists, when, and its hash. */
export interface DepositStub {
  readonly number: number;
  readonly at: Date;
  readonly sha256: string;
}

export interface Deposit extends DepositStub, IssuedDocument {
  readonly id: string;
  readonly personId: string;
  readonly mandateId: string;
  /** To be read: its answers are Markdown. */
  readonly content: DepositContent;
  /** As it was stored and hashed. */
  readonly storedContent: DepositContent;
  readonly pieces: readonly DepositPiece[];
  readonly look: Look | null;
  /** The site's zone when it was filed. Null before release 0.9. */
  readonly timeZone: string | null;
}

/** The filed versions of a candidature, first to last. */
export async function listDeposits(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<DepositStub[]> {
  return ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select(['number', 'at', 'sha256'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('number')
    .execute();
}

/** One filed version with its content: for the team and for those who examine it. */
export async function findDeposit(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  number: number,
): Promise<Deposit | null> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select(['id', 'number', 'at', 'sha256', 'content', 'pieces', 'look', 'time_zone as timeZone'])
    .select(['person_id as personId', 'mandate_id as mandateId', 'document_version as documentVersion'])
    .select(plainParts('deposit', 'id').as('plain'))
    .where('candidature_id', '=', candidatureId)
    .where('number', '=', number)
    .executeTakeFirst();
  if (!row) return null;
  const { plain, content, ...deposit } = row;
  return { ...deposit, content: withMarkdownAnswers(content, plain), storedContent: content };
}

export function withMarkdownAnswers(content: DepositContent, plain: PlainParts): DepositContent {
  if (!plain) return content;
  const answers = content.answers.map(({ question, answer }) => ({
    question,
    answer: 'given' in answer ? { given: asMarkdown(answer.given, plain[question]) } : answer,
  }));
  return { ...content, answers };
}

/** The number that the next deposit takes. Two that take the same violate `deposit_number`. */
export async function nextDeposit(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<number> {
  return ((await lastDeposit(ctx, candidatureId)) ?? 0) + 1;
}

/** The number of the last version filed; null when none was. */
export async function lastDeposit(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<number | null> {
  const last = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select('number')
    .where('candidature_id', '=', candidatureId)
    .orderBy('number', 'desc')
    .executeTakeFirst();
  return last?.number ?? null;
}

/** The numbers of the versions filed since a moment, first to last: what can answer something asked then. */
export async function depositsSince(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  since: Date,
): Promise<readonly number[]> {
  const rows = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select('number')
    .where('candidature_id', '=', candidatureId)
    .where('at', '>=', since)
    .orderBy('number')
    .execute();
  return rows.map((row) => row.number);
}
