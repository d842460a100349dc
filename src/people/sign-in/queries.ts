import { type RawBuilder, sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Mandate, nobody, roles, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { isDemoAccount } from '../core/demo.queries.ts';
import { inForceOn } from '../core/in-force.queries.ts';
import { isCompanyOnly, type SignInMethod, sessionEnd } from '../core/session.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { isUsableMandate } from '../core/unconfirmed.queries.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { hasSecret, type StoredLink } from '../links/queries.ts';
import { linkState } from '../links/rules.ts';

/** Orders `mandate` rows by the millisecond in their id, then by role: those given by one form would come at random. */
export const creationOrder: RawBuilder<unknown> = sql`left(mandate.id::text, 13),
  array_position(${sql.lit(`{${roles.join(',')}}`)}::text[], mandate.role), mandate.id`;

/**
 * Who holds each of these sessions, with the mandates in force today, in one statement: a full hall comes at the same
 * second. A mandate that ended this morning gives nothing this afternoon: it is read again at each request. An unknown or
 * expired session is nobody, and absent from the answer; so is a demo session outside demo mode.
 */
export async function findViewers(
  ctx: Pick<Ctx, 'db' | 'now'>,
  sessionTokens: readonly string[],
  demoMode = true,
): Promise<ReadonlyMap<string, Viewer>> {
  const tokens = new Map(sessionTokens.map((token) => [sha256(token), token]));
  if (tokens.size === 0) return new Map();
  const today = civilDay(ctx.now());
  // Plain SQL: the query builder took longer than the database.
  const { rows } = await sql<SessionRow>`${prepared}
    select session.token_hash, session.mandate_id as "actingId", session.demo, person.id as "personId", person.name, person.standing,
      case when session.extended then session.created_at end as "extendedFrom",
      mandate.id, mandate.role, o.id as "organisationId", o.slug as "organisationSlug",
      case when o.kind in ('company', 'applicant') then people.present_name(o.id, o.name) else o.name end as "organisationName"
    from people.session as session join people.person as person on person.id = session.person_id
    left join people.mandate as mandate on mandate.person_id = person.id and mandate.starts_on <= ${today}
      and (mandate.ends_on is null or mandate.ends_on > ${today}) and ${isUsableMandate}
    left join people.organisation as o on o.id = mandate.organisation_id
    where session.token_hash = any(${[...tokens.keys()]}::text[]) and session.expires_at > ${ctx.now()}
      ${demoMode ? sql`` : sql`and not session.demo`}
    order by mandate.starts_on, ${creationOrder}`.execute(ctx.db);
  const bySession = Map.groupBy(rows, (row) => row.token_hash);
  // A demo session never opens a real account. Asked apart, to keep the statement of every request short.
  for (const [hash, [row]] of bySession)
    if (row?.demo && row.standing !== 'fictitious' && !(await isDemoAccount(ctx, row.personId)))
      bySession.delete(hash);
  // A 30-day session ends like any other once its holder has more than a company's roles, or none.
  for (const [hash, own] of bySession) {
    const from = own[0]?.extendedFrom;
    if (from && sessionEnd(from) <= ctx.now() && !isCompanyOnly(viewerOf(own).mandates))
      bySession.delete(hash);
  }
  const viewers = [...bySession].map(([hash, own]) => [tokens.get(hash) ?? '', viewerOf(own)] as const);
  return new Map(viewers);
}

interface SessionRow {
  readonly token_hash: string;
  readonly demo: boolean;
  readonly standing: string;
  /** When a 30-day session was opened; null for another. */
  readonly extendedFrom: Date | null;
  readonly personId: string;
  readonly name: string | null;
  readonly actingId: string | null;
  /** These are null for a person without any mandate in force. */
  readonly id: string | null;
  readonly role: Mandate['role'] | null;
  readonly organisationId: string | null;
  readonly organisationSlug: string | null;
  readonly organisationName: string | null;
}

function viewerOf(rows: readonly SessionRow[]): Viewer {
  const [first] = rows;
  if (!first) return nobody;
  const mandates = rows.flatMap(({ id, role, organisationId, organisationSlug, organisationName }) =>
    id === null ||
    role === null ||
    organisationId === null ||
    organisationSlug === null ||
    organisationName === null
      ? []
      : [{ id, role, organisationId, organisationSlug, organisationName }],
  );
  const acting = mandates.find((mandate) => mandate.id === first.actingId) ?? null;
  return { personId: first.personId, name: first.name, mandates, acting };
}

/** The mandates a person holds today, oldest first. */
export async function mandatesInForce(ctx: Pick<Ctx, 'db' | 'now'>, personId: string): Promise<Mandate[]> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.organisation as organisation', 'organisation.id', 'mandate.organisation_id')
    .select([
      'mandate.id',
      'mandate.role',
      'organisation.id as organisationId',
      'organisation.slug as organisationSlug',
      'organisation.name as organisationName',
    ])
    .where('mandate.person_id', '=', personId)
    .where(inForceOn(civilDay(ctx.now())))
    .orderBy('mandate.starts_on')
    .orderBy(creationOrder)
    .execute();
}

/** This person's identities at the provider that replaces e-mailed links. With one, they must sign in there. */
export async function requiredIdentities(
  { db, requiredIssuer }: Pick<Ctx, 'db' | 'requiredIssuer'>,
  personId: string,
): Promise<string[]> {
  if (requiredIssuer === undefined) return [];
  const { rows } = await sql<{ id: string; issuer: string }>`
    select id, issuer from people.oidc_identity where person_id = ${personId}`.execute(db);
  const normal = (issuer: string): string | undefined => URL.parse(issuer)?.href.replace(/\/$/, '');
  return rows.filter((row) => normal(row.issuer) === normal(requiredIssuer)).map((row) => row.id);
}

export async function mustUseProvider(
  ctx: Pick<Ctx, 'db' | 'requiredIssuer'>,
  personId: string,
): Promise<boolean> {
  return (await requiredIdentities(ctx, personId)).length > 0;
}

interface SignInLink {
  readonly personId: string;
  readonly returnPath: string;
  readonly hash: string;
  readonly state: StoredLink<unknown>['state'];
  readonly demo: boolean;
  readonly administrator: boolean;
  readonly copied: boolean;
}

/**
 * The sign-in link with this token. A demo link is unknown outside demo mode, or for a real account; so is a mailed link whose
 * account must use the identity provider.
 */
export async function findLink(
  ctx: Pick<Ctx, 'db' | 'now' | 'requiredIssuer'>,
  token: string,
  demoMode: boolean,
): Promise<SignInLink | null> {
  const link = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.sign_in_link as link')
    .leftJoin('people.sign_in_link_use as use', 'use.token_hash', 'link.token_hash')
    .select([
      'link.token_hash as hash',
      'link.person_id as personId',
      'link.return_path as returnPath',
      'link.expires_at as expiresAt',
      'use.used_at as usedAt',
      'link.demo',
      'link.administrator',
      'link.printed',
      'link.copied',
    ])
    .where(hasSecret(signInLinkKind, token))
    .executeTakeFirst();
  if (link?.demo && !(demoMode && (await isDemoAccount(ctx, link.personId)))) return null;
  if (link && !link.printed && (await mustUseProvider(ctx, link.personId))) return null;
  return link ? { ...link, state: linkState(link.expiresAt, ctx.now(), link.usedAt && 'used') } : null;
}

export interface OpenSession {
  readonly id: string;
  readonly method: SignInMethod | null;
  readonly device: string | null;
  readonly demo: boolean;
  readonly extended: boolean;
  readonly openedAt: Date;
  readonly expiresAt: Date;
  /** The one with this token. */
  readonly current: boolean;
}

/** This person's open sessions: the current one, then the newest. */
export async function listSessions(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string,
  sessionToken: string,
): Promise<OpenSession[]> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.session')
    .select([
      'id',
      'method',
      'device',
      'demo',
      'extended',
      'created_at as openedAt',
      'expires_at as expiresAt',
    ])
    .select(sql<boolean>`token_hash = ${sha256(sessionToken)}`.as('current'))
    .where('person_id', '=', personId)
    .where('expires_at', '>', ctx.now())
    .orderBy('current', 'desc')
    .orderBy('created_at', 'desc')
    .orderBy('id')
    .execute();
}

export async function findSession(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string | null,
  sessionToken: string,
): Promise<OpenSession | undefined> {
  if (personId === null) return undefined;
  return (await listSessions(ctx, personId, sessionToken)).find((one) => one.current);
}
