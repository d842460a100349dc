import { type RawBuilder, sql } from 'kysely';
import { headHash } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { isDemoAccount } from '../core/demo.queries.ts';
import { isUsableMandate } from '../core/unconfirmed.queries.ts';
import { creationOrder } from '../sign-in/queries.ts';
import { heldWithoutBreak, holdsOn, type TokenScope } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

export interface ApiToken {
  readonly id: string;
  readonly personId: string;
  readonly email: string | null;
  readonly name: string;
  readonly scope: TokenScope;
  /** See `needsFullToken` in `Resource`. */
  readonly limited: boolean;
  readonly createdAt: Date;
  readonly expiresAt: Date;
  readonly lastUsedAt: Date | null;
  /** False once it has expired, or its owner has been without a mandate. */
  readonly active: boolean;
}

interface TokenRow extends Omit<ApiToken, 'active'> {
  readonly demo: boolean;
  readonly personName: string | null;
  readonly standing: string;
  readonly head: string;
  readonly mandates: readonly (Mandate & { readonly startsOn: string; readonly endsOn: string | null })[];
}

async function readTokens({ db }: Reader, which: RawBuilder<unknown>): Promise<TokenRow[]> {
  const { rows } = await sql<TokenRow>`${prepared}
    select t.id, t.person_id as "personId", t.name, t.scope, t.limited, t.demo, t.created_at as "createdAt", t.expires_at as "expiresAt",
      t.last_used_at as "lastUsedAt", p.email, p.name as "personName", p.standing, ${headHash} as head,
      (select coalesce(json_agg(json_build_object('id', mandate.id, 'role', mandate.role, 'organisationId', o.id,
          'organisationSlug', o.slug, 'organisationName', o.name, 'startsOn', mandate.starts_on, 'endsOn', mandate.ends_on)
          order by mandate.starts_on, ${creationOrder}), '[]')
        from people.mandate as mandate join people.organisation as o on o.id = mandate.organisation_id
        where mandate.person_id = p.id and ${isUsableMandate}) as mandates
    from people.api_token as t join people.person as p on p.id = t.person_id where ${which}`.execute(db);
  return rows;
}

function isActive(row: TokenRow, now: Date): boolean {
  return row.expiresAt > now && heldWithoutBreak(row.mandates, civilDay(row.createdAt), civilDay(now));
}

/** One person's tokens, or everybody's for null. Newest first. */
export async function listTokens(ctx: Reader, personId: string | null): Promise<ApiToken[]> {
  const rows = await readTokens(
    ctx,
    sql`(${personId}::uuid is null or p.id = ${personId}) order by t.created_at desc, t.id`,
  );
  return rows.map((row) => {
    const {
      demo: _demo,
      personName: _name,
      standing: _standing,
      mandates: _mandates,
      head: _head,
      ...token
    } = row;
    return { ...token, active: isActive(row, ctx.now()) };
  });
}

export interface Bearer extends Pick<ApiToken, 'id' | 'scope' | 'limited' | 'lastUsedAt'> {
  readonly viewer: Viewer;
  /** The hash of the journal's last row, which saves the caches a statement. */
  readonly head: string;
}

/** Who holds this token, with the mandates in force today, in one statement. Null for a token that does not work. */
export async function findBearer(ctx: Reader, secret: string, demoMode: boolean): Promise<Bearer | null> {
  const [row] = await readTokens(ctx, sql`t.token_hash = ${sha256(secret)}`);
  if (!row || !isActive(row, ctx.now())) return null;
  const { id, scope, lastUsedAt, personId, personName } = row;
  // Like a demo session, a demo token never opens a real account.
  if (row.demo && !(demoMode && (row.standing === 'fictitious' || (await isDemoAccount(ctx, personId)))))
    return null;
  const today = civilDay(ctx.now());
  // An outside writer's access stops at the dossier's pages.
  const mandates = row.mandates.filter((one) => holdsOn(one, today) && one.role !== 'territory_writer');
  return {
    id,
    scope,
    limited: row.limited,
    lastUsedAt,
    head: row.head,
    viewer: { personId, name: personName, acting: mandates[0] ?? null, mandates },
  };
}

export async function personWithAddress({ db }: Pick<Ctx, 'db'>, email: string): Promise<string | null> {
  const { rows } = await sql<{ id: string }>`select id from people.person where email = ${email}`.execute(db);
  return rows[0]?.id ?? null;
}
