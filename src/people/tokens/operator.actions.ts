import type { Ctx } from '#kit/context/ctx.ts';
import { createToken, revokeToken } from './actions.ts';
import { listTokens, personWithAddress } from './queries.ts';
import type { TokenScope } from './rules.ts';

export type TokenOrder =
  | {
      readonly action: 'create';
      readonly email: string;
      readonly name: string;
      readonly scope: TokenScope;
      readonly days: number;
    }
  | { readonly action: 'list'; readonly email: string | null }
  | { readonly action: 'revoke'; readonly id: string };

export interface ListedToken {
  readonly id: string;
  readonly email: string | null;
  readonly name: string;
  readonly scope: TokenScope;
  readonly active: boolean;
  readonly expiresAt: string;
  readonly lastUsedAt: string | null;
}

/** Plain JSON, since it may come from the running server. */
export type TokenOutcome =
  | { readonly error: 'UNKNOWN_ADDRESS' | 'NO_ROLE' | 'UNKNOWN_TOKEN' }
  | { readonly id: string; readonly token: string; readonly expiresAt: string }
  | { readonly tokens: readonly ListedToken[] }
  | { readonly revoked: string };

/** What `totem token` asks for. No route may call this: it makes a token for anybody. */
export async function runTokenOrder(ctx: Ctx, order: TokenOrder): Promise<TokenOutcome> {
  if (order.action === 'revoke')
    return (await revokeToken(ctx, order.id, null)) ? { revoked: order.id } : { error: 'UNKNOWN_TOKEN' };
  const personId = order.email === null ? null : await personWithAddress(ctx, order.email);
  if (order.email !== null && personId === null) return { error: 'UNKNOWN_ADDRESS' };
  if (order.action === 'create' && personId !== null) {
    const done = await createToken(ctx, { ...order, personId, demo: false }, null);
    return done.ok ? { ...done.value, expiresAt: done.value.expiresAt.toISOString() } : { error: 'NO_ROLE' };
  }
  const tokens = (await listTokens(ctx, personId)).map(({ id, email, name, scope, active, ...dates }) => ({
    id,
    email,
    name,
    scope,
    active,
    expiresAt: dates.expiresAt.toISOString(),
    lastUsedAt: dates.lastUsedAt?.toISOString() ?? null,
  }));
  return { tokens };
}
