import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { addMessage } from '#people/writes.ts';
import { livingPermissions } from '../core/permissions.ts';
import { claimantWords } from './claimants.messages.ts';
import { findClaimant } from './claimants.queries.ts';
import { answerKey } from './claims.actions.ts';

interface ClaimantAnswer {
  readonly id: string;
  readonly confirmed: boolean;
  readonly once: string;
}

/** Confirms a claimant, or takes a confirmation away. The journal is public, so its row names neither the actor nor the answer. */
export async function answerClaimant(
  ctx: Ctx,
  viewer: Viewer,
  { id, confirmed, once }: ClaimantAnswer,
): Promise<Result<null, Objection<'ALREADY_DONE'>>> {
  if (!may(viewer, livingPermissions, 'correction.answer')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const { email, name, lang, state } = found(await findClaimant(ctx, id, at));
  const w = inLang(claimantWords, lang);
  return runAction<null, Objection<'ALREADY_DONE'>>(ctx, {
    allowed: those(livingPermissions, 'correction.answer'),
    once: `${once}/${confirmed}`,
    events: { event: 'claimant.checked', subject: `register/claim/${id}` },
    work: async (tx) => {
      await sql`insert into register.claim_confirmation (claim_id, confirmed, at)
        values (${id}::uuid, ${confirmed}, ${at}::timestamptz)`.execute(tx);
      if (state === (confirmed ? 'by_team' : 'refused')) return ok(null);
      const body = confirmed ? w.mailConfirmed(name) : w.mailRefused(name);
      const messageId = await addMessage(
        tx,
        { recipient: email, subject: w.mailSubject(name), body, lang, announces: [answerKey(id)] },
        at,
      );
      await sql`insert into register.claim_message (message_id, claim_id) values (${messageId}, ${id})`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
