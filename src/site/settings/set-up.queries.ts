import type { Ctx } from '#kit/context/ctx.ts';
import { hasAdministrator, readLink } from '#people/public.ts';
import { setUpLinkKind } from './link-kind.rules.ts';

export type LinkRefusal = 'ALREADY_SET_UP' | 'LINK_UNKNOWN';

/** Why this link cannot set the instance up; null when it can. */
export async function setUpLinkFault(
  ctx: Pick<Ctx, 'db' | 'now'>,
  token: string,
): Promise<LinkRefusal | null> {
  if (await hasAdministrator(ctx)) return 'ALREADY_SET_UP';
  return (await readLink(ctx, setUpLinkKind, token)) ? null : 'LINK_UNKNOWN';
}
