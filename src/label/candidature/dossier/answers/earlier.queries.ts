import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { answeredCall } from '../../../call/calls/queries.ts';
import type { RichAnswer } from '../../../model/rich-answer.rules.ts';
import type { LabelTables } from '../../../model/tables.ts';
import { withMarkdownAnswers } from '../../candidatures/deposits.queries.ts';
import { isNotDeleted } from '../../candidatures/queries.ts';

/** What an organisation answered in the last file it deposited for another candidature. */
export interface EarlierAnswers {
  readonly slug: string;
  readonly title: Said;
  readonly number: number;
  readonly at: Date;
  readonly answers: readonly {
    readonly question: string;
    readonly ask: Said;
    readonly text: string;
    readonly rich?: RichAnswer;
  }[];
}

/** The last deposit of the same organisation outside this candidature, with its written answers; null when there is none. */
export async function earlierAnswers(
  ctx: Pick<Ctx, 'db'>,
  { id, organisationId }: { readonly id: string; readonly organisationId: string },
): Promise<EarlierAnswers | null> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit as deposit')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'deposit.candidature_id')
    .select(['deposit.number', 'deposit.at', 'deposit.content', 'candidature.slug'])
    .select(['candidature.title_fr as fr', 'candidature.title_en as en'])
    .select(plainParts('deposit', 'deposit.id').as('plain'))
    .where('candidature.organisation_id', '=', organisationId)
    .where('candidature.id', '<>', id)
    .where(isNotDeleted)
    .orderBy('deposit.at', 'desc')
    .orderBy('deposit.number', 'desc')
    .executeTakeFirst();
  if (!row) return null;
  const { call, answers } = withMarkdownAnswers(row.content, row.plain);
  const asked = (await answeredCall(ctx, call)).content.criteria;
  const questions = new Map(asked.flatMap((one) => one.questions).map((one) => [one.key, one.ask]));
  return {
    ...{ slug: row.slug, title: { fr: row.fr, en: row.en }, number: row.number, at: row.at },
    answers: answers.flatMap(({ question, answer, rich }) => {
      const ask = questions.get(question);
      return ask && 'given' in answer ? [{ question, ask, text: answer.given, rich }] : [];
    }),
  };
}
