import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { defaultModel, type LetterModel, type ModelSubject } from './rules.ts';

export async function readModel(ctx: Pick<Ctx, 'db'>, candidature: ModelSubject): Promise<LetterModel> {
  const { rows } = await sql<{ content: LetterModel }>`
    select content from label.letter_model where candidature_id = ${candidature.id}`.execute(ctx.db);
  return rows[0]?.content ?? defaultModel(candidature);
}
