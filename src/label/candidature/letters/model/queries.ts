import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { defaultModel, type LetterModel, type ModelSubject } from './rules.ts';

export async function readModel(ctx: Pick<Ctx, 'db'>, candidature: ModelSubject): Promise<LetterModel> {
  const { rows } = await sql<{ content: Partial<LetterModel> }>`
    select content from label.letter_model where candidature_id = ${candidature.id}`.execute(ctx.db);
  return { ...defaultModel(candidature), ...rows[0]?.content };
}

/** The summary that signatories read, or else the public introduction. A dossier opens on it. */
export async function projectSummary(ctx: Pick<Ctx, 'db'>, candidature: ModelSubject): Promise<Said | null> {
  const { summary, importedSummary } = await readModel(ctx, candidature);
  const summaries = [summary, importedSummary, defaultModel(candidature).summary];
  return summaries.find((one) => one?.fr.trim()) ?? null;
}
