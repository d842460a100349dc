import type { Ctx } from '#kit/ctx.ts';
import { sha256 } from '#kit/ids.ts';
import type { PeopleTables } from '../tables.ts';
import { usableIn } from './demo-accounts.ts';

interface SignInLink {
  readonly personId: string;
  readonly returnPath: string;
  readonly expiresAt: Date;
  readonly usedAt: Date | null;
  readonly demo: boolean;
}

/** The sign-in link with this token. Outside demo mode, a demo link is unknown. */
export async function findLink(
  ctx: Pick<Ctx, 'db'>,
  token: string,
  demoMode: boolean,
): Promise<SignInLink | null> {
  const link = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.sign_in_link as link')
    .innerJoin('people.person as person', 'person.id', 'link.person_id')
    .leftJoin('people.sign_in_link_use as use', 'use.token_hash', 'link.token_hash')
    .select([
      'link.person_id as personId',
      'link.return_path as returnPath',
      'link.expires_at as expiresAt',
      'use.used_at as usedAt',
      'link.demo',
    ])
    .where('link.token_hash', '=', sha256(token))
    .where(usableIn(demoMode, 'link'))
    .executeTakeFirst();
  return link ?? null;
}
