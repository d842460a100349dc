import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { demoAccount } from '../core/demo.queries.ts';
import { inForceOn } from '../core/in-force.queries.ts';
import { type MandateHeld, mandatesEndingBy } from '../mandates/mandates.queries.ts';
import { listTokens } from '../tokens/queries.ts';
import { endpointsInForce } from '../webhooks/queries.ts';
import { type Ending, mandateNoticeDays, roleEndings, tokenEndings, webhookEndings } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

export interface Warning {
  readonly ending: Ending;
  readonly recipientId: string;
  /** The recipient's mandate that it concerns; null for a token, which belongs to the account. */
  readonly mandateId: string | null;
  /** Where the recipient acts on it. */
  readonly path: string;
}

/** Besides the administrator, the role that gives this one in its own organisation. */
type GiverOf = (role: Role) => Role | null;

/** The warnings that are due today, for one person, or for everybody with null. */
export async function dueWarnings(
  ctx: Reader,
  personId: string | null,
  giverOf: GiverOf,
): Promise<Warning[]> {
  const today = civilDay(ctx.now());
  const mandates = await mandatesEndingBy(ctx, addDays(today, mandateNoticeDays));
  const tokens = (await listTokens(ctx, personId)).filter((one) => one.active);
  const webhooks = mandates.length > 0 ? await endpointsInForce(ctx, true) : [];
  const roles = roleEndings(mandates, today);
  const owned = [
    ...roles,
    ...tokenEndings(tokens, mandates, today),
    ...webhookEndings(webhooks, mandates, today),
  ];
  const forOwners = owned.map((ending) => ({
    ending,
    recipientId: ending.personId,
    mandateId: ending.kind === 'role' || ending.kind === 'webhook' ? ending.mandate.id : null,
    path: ending.path,
  }));
  const all = [...(await forGivers(ctx, roles, giverOf)), ...forOwners];
  const mine = all.filter((one) => personId === null || one.recipientId === personId);
  return [...Map.groupBy(mine, warningName).values()].flatMap((same) => same.slice(0, 1));
}

/** Identifies a warning. If the day moves, it is another one. */
export function warningName({ ending: { kind, id, day }, recipientId }: Warning): string {
  return `${kind} ${id} ${day} ${recipientId}`;
}

type Giver = Pick<MandateHeld, 'id' | 'personId' | 'role' | 'organisationId'>;

/** Those who can give the role again: in its own organisation if somebody there can, otherwise the administrators. */
async function forGivers(ctx: Reader, endings: readonly Ending[], giverOf: GiverOf): Promise<Warning[]> {
  const roles = endings.filter((one) => one.kind === 'role');
  if (roles.length === 0) return [];
  const giving = ['administrator', ...roles.flatMap((one) => giverOf(one.mandate.role) ?? [])];
  const { rows } = await sql<Giver>`
    select id, person_id as "personId", role, organisation_id as "organisationId" from people.mandate as mandate
    where ${inForceOn(civilDay(ctx.now()))} and role = any(${giving}::text[]) order by id`.execute(ctx.db);
  const demo = await demoAccountsAmong(
    ctx,
    [...rows, ...roles].map((one) => one.personId),
  );
  return roles.flatMap((ending) => {
    const { id, role, organisationId } = ending.mandate;
    // A demo visitor learns nothing about a real account.
    const allowed = rows.filter((one) => !demo.has(one.personId) || demo.has(ending.personId));
    const local = allowed.filter(
      (one) => one.organisationId === organisationId && one.role === giverOf(role),
    );
    const givers = local.length > 0 ? local : allowed.filter((one) => one.role === 'administrator');
    return givers.map((one) => ({
      ending,
      recipientId: one.personId,
      mandateId: one.id,
      path: `/mandats/${id}`,
    }));
  });
}

async function demoAccountsAmong({ db }: Reader, ids: readonly string[]): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select id from people.person as person where ${among('id', ids)} and ${demoAccount('person')}`.execute(
    db,
  );
  return new Set(rows.map((row) => row.id));
}

export async function mailedKeys({ db }: Reader): Promise<Set<string>> {
  const { rows } = await sql<{ key: string }>`select key from people.ending_notice`.execute(db);
  return new Set(rows.map((row) => row.key));
}
