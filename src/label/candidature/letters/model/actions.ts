import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import type { LetterModel } from './rules.ts';

export async function storeModel(tx: Tx, candidatureId: string, model: Partial<LetterModel>): Promise<void> {
  await sql`insert into label.letter_model (candidature_id, content) values (${candidatureId}, ${JSON.stringify(model)}::jsonb)
    on conflict (candidature_id) do update set content = letter_model.content || excluded.content`.execute(
    tx,
  );
}

export function saveModel(ctx: Ctx, candidatureId: string, model: LetterModel): Promise<Result<void, never>> {
  return runAction<void>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: { event: 'letter_model.saved', subject: `label/draft/${candidatureId}` },
    work: async (tx) => ok(await storeModel(tx, candidatureId, model)),
  });
}
