// The one state that says whether a site may act outside its database. See docs/BACKUP.md.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from './ctx.ts';

/** Until somebody chooses, a restored site is `unconfirmed` at its backup's address, and any site is `held` at another address. */
export type SiteMode = 'live' | 'unconfirmed' | 'held' | 'copy';

/** `send`: mail, webhooks, calls and backups. `delete`: stored files, and backups that it did not write. */
export type OutsideAction = 'send' | 'delete';

const allowedModes: Readonly<Record<OutsideAction, readonly SiteMode[]>> = {
  send: ['live', 'unconfirmed'],
  delete: ['live'],
};

export function modeAllows(mode: SiteMode, action: OutsideAction): boolean {
  return allowedModes[action].includes(mode);
}

export function siteMaySql(action: OutsideAction): RawBuilder<boolean> {
  return sql`not exists (select from totem.site_state where mode not in (${sql.join(allowedModes[action].map(sql.lit))}))`;
}

export async function siteMay({ db }: Pick<Ctx, 'db'>, action: OutsideAction): Promise<boolean> {
  return (await sql`select where ${siteMaySql(action)}`.execute(db)).rows.length > 0;
}

export const siteMaySendUnaskedSql: RawBuilder<boolean> = sql`(${siteMaySql('send')}
  and not exists (select from totem.site_state where held_since is not null))`;

/** Whether its tasks may publish, call other servers and send mail that nobody has just asked for. After a restore, not before it is confirmed. */
export async function siteMaySendUnasked({ db }: Pick<Ctx, 'db'>): Promise<boolean> {
  return (await sql`select where ${siteMaySendUnaskedSql}`.execute(db)).rows.length > 0;
}

/** A held site is not one yet: it may be the live site, moved to a new address. With `at`, whether it was one then. */
export async function isTestCopy({ db }: Pick<Ctx, 'db'>, at?: Date): Promise<boolean> {
  const { rows } = await sql`select from totem.site_state
    where mode = 'copy' and (coalesce(held_since, since) > ${at ?? null}) is not true`.execute(db);
  return rows.length > 0;
}
