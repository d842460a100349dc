import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { isId, newId, newSecret, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { sessionEnd } from '../core/session.rules.ts';
import { mandatesInForce } from '../sign-in/queries.ts';
import { type TokenScope, tokenPrefix } from './rules.ts';

export interface NewToken {
  readonly personId: string;
  readonly name: string;
  readonly scope: TokenScope;
  readonly days: number;
  /** Anybody can be a demo visitor, so their token lasts no longer than a session. */
  readonly demo: boolean;
}

export interface CreatedToken {
  readonly id: string;
  /** Not stored. */
  readonly token: string;
  readonly expiresAt: Date;
}

export function createToken(
  ctx: Ctx,
  { personId, name, scope, days, demo }: NewToken,
  once: string | null,
): Promise<Result<CreatedToken, 'NO_ROLE' | Repeated>> {
  const at = ctx.now();
  const [id, token] = [newId(at), tokenPrefix + newSecret()];
  const expiresAt = demo ? sessionEnd(at) : new Date(at.getTime() + days * 86_400_000);
  return runAction<CreatedToken, 'NO_ROLE'>(ctx, {
    allowed: signedIn(),
    once,
    events: { event: 'api_token.created', subject: `people/person/${personId}`, data: { token: id, scope } },
    work: async (tx) => {
      // An erasure takes this lock too, so that no token is added behind it.
      await sql`select from people.person where id = ${personId} for share`.execute(tx);
      if ((await mandatesInForce({ db: readOnly(tx), now: ctx.now }, personId)).length === 0)
        return refuse('NO_ROLE');
      await sql`insert into people.api_token (id, person_id, token_hash, name, scope, demo, created_at, expires_at, limited)
        values (${id}, ${personId}, ${sha256(token)}, ${name}, ${scope}, ${demo}, ${at}, ${expiresAt}, false)`.execute(
        tx,
      );
      return ok({ id, token, expiresAt });
    },
  });
}

/** Answers whether there was such a token. `ownerId` is null for the server's operator, who may revoke anybody's. */
export async function revokeToken(ctx: Ctx, id: string, ownerId: string | null): Promise<boolean> {
  if (!isId(id)) return false;
  const done = await runAction<string, 'NOT_FOUND'>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (personId) => ({
      event: 'api_token.revoked',
      subject: `people/person/${personId}`,
      data: { token: id },
    }),
    work: async (tx) => {
      const { rows } = await sql<{ person_id: string }>`delete from people.api_token
        where id = ${id} and person_id = coalesce(${ownerId}::uuid, person_id) returning person_id`.execute(
        tx,
      );
      return rows[0] ? ok(rows[0].person_id) : refuse('NOT_FOUND');
    },
  });
  return done.ok;
}
