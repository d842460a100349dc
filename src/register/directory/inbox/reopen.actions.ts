// Makes a claimant's request wait again. Their answers are append-only, so a correction or a logo waits as a copy.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { newLink } from '#people/writes.ts';
import { claimLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { insertLogo } from '#register/actors/logos/actions.ts';
import { actorLogos, type LogoProposal } from '#register/actors/logos/queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { retractAnswer } from '#register/actors/updates/claims.actions.ts';
import type { CorrectionFound } from '#register/actors/updates/corrections.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';

/** The copy has expired, and nobody has its link. */
async function copyClaim(tx: Tx, claimId: string, at: Date): Promise<string> {
  const id = newId(at);
  await sql`insert into register.claim (id, actor_id, proof, lang, at, token_hash, expires_at, reopens)
    select ${id}, actor_id, proof, lang, at, ${newLink(claimLinkKind, at).hash}, at, id from register.claim where id = ${claimId}`.execute(
    tx,
  );
  return id;
}

/** Answers the copy's id. */
export function reopenCorrection(ctx: Ctx, asked: CorrectionFound): Promise<Result<string, never>> {
  const id = newId(ctx.now());
  return runAction<string>(ctx, {
    allowed: editors,
    once: null,
    events: {
      event: 'correction.reopened',
      subject: `register/actor/${asked.actorId}`,
      data: { correction: asked.id },
    },
    work: async (tx) => {
      await retractAnswer(tx, asked, ctx.now());
      const claimId = await copyClaim(tx, asked.claimId, ctx.now());
      await sql`insert into register.correction (id, claim_id, actor_id, kind, reason, at)
        select ${id}, ${claimId}, actor_id, kind, reason, at from register.correction where id = ${asked.id}`.execute(
        tx,
      );
      await sql`insert into register.correction_field (correction_id, field, item, before, after)
        select ${id}, field, item, before, after from register.correction_field where correction_id = ${asked.id}`.execute(
        tx,
      );
      return ok(id);
    },
  });
}

export interface AnsweredLogo extends Pick<LogoProposal, 'id' | 'actorId' | 'slug' | 'sha256'> {
  readonly isAccepted: boolean;
  readonly before: StoredLogo | null;
}

/** An accepted logo gives way to the earlier one, unless it was itself replaced since. */
export function reopenLogo(
  ctx: Ctx,
  answered: AnsweredLogo,
): Promise<Result<{ readonly id: string; readonly isKept: boolean }, never>> {
  const { actorId, slug, isAccepted, before } = answered;
  const at = ctx.now();
  return runAction(ctx, {
    allowed: editors,
    once: null,
    events: {
      event: 'logo.reopened',
      subject: `register/actor/${actorId}`,
      data: { sha256: answered.sha256 },
    },
    work: async (tx) => {
      const id = await copyClaim(tx, answered.id, at);
      await sql`insert into register.logo_proposal (claim_id, sha256, icon, at)
        select ${id}, sha256, icon, at from register.logo_proposal where claim_id = ${answered.id}`.execute(
        tx,
      );
      const shown = (await actorLogos({ db: tx }, [slug], { withArchived: true })).get(slug);
      const isAsLeft = shown?.sha256 === answered.sha256;
      if (isAccepted && isAsLeft) await insertLogo(tx, actorId, before, at);
      return ok({ id, isKept: isAccepted && !isAsLeft });
    },
  });
}

export function reopenClaimant(ctx: Ctx, claimId: string): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'claimant.checked', subject: `register/claim/${claimId}` },
    work: async (tx) => {
      await retractAnswer(tx, { id: claimId, claimId }, ctx.now());
      await sql`insert into register.claim_confirmation (claim_id, confirmed, at) values (${claimId}, null, ${ctx.now()})`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
