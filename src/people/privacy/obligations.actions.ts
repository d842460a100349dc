// Erasures, refusals of mail and ended access, which a restore applies again.
import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { erasedDigest, knownAddresses } from '#kit/context/declared-addresses.ts';
import { declaredLinks, declaredTables } from '#kit/context/declared-tables.ts';
import type { LinkKind } from '#kit/context/link-kind.ts';
import { changedRows, type Obligation, recordedIds, staysDeleted } from '#kit/context/obligations.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { hashColumn } from '../links/rules.ts';
import { revokeLinksWhere } from '../links/writes.ts';
import { refusalsAfterMoves } from '../mail-status/restore.writes.ts';
import { dropMessages } from '../waiting-mail/writes.ts';
import { eraseSubject } from './actions.ts';
import { privacyPermissions } from './permissions.ts';
import { findSubject } from './subject.queries.ts';

async function eraseAgain(
  tx: Tx,
  ctx: Ctx,
  subjects: RawBuilder<{ id: string; email: string | null }>,
): Promise<number> {
  const { rows } = await subjects.execute(tx);
  for (const { id, email } of rows) {
    const account = await findSubject(ctx, id, false);
    const subject = account?.personId ? account : { id, email, personId: null, name: null, erasedAt: null };
    await runAction(ctx, {
      allowed: those(privacyPermissions, 'personal_data.manage'),
      once: null,
      work: async () => ok(await eraseSubject(tx, ctx, subject, ctx.now())),
      events: (events) => events,
    });
  }
  return rows.length;
}

const erasedAccounts: Obligation = {
  name: 'people.person',
  kind: 'erasures',
  rows: () => sql`select id from people.person where erased_at is not null`,
  apply: (tx, rows, ctx) =>
    eraseAgain(
      tx,
      ctx,
      sql`select id, email from people.person where erased_at is null and id in ${recordedIds(rows)}`,
    ),
};

/**
 * The backup may hold an erased person's record under a former address that the erasure left alone. Each such record gets an
 * address of its own, so that nothing else is erased with it. Answers those addresses.
 */
async function separateErasedRecords(tx: Tx, { data }: Ctx, digests: readonly string[]): Promise<string[]> {
  const addresses: string[] = [];
  for (const { table } of declaredTables(data).filter((one) => typeof one.addressFrom === 'object')) {
    const { rows } = await sql<{
      email: string;
    }>`update ${sql.table(table)} set email = id || '@erased.invalid'
      where ${erasedDigest(sql`concat_ws(' ', 'record', id, email)`)} in (select unnest(${digests}::text[]))
      returning email`.execute(tx);
    addresses.push(...rows.map((row) => row.email));
  }
  return addresses;
}

/** An erasure that the backup already holds is not repeated: the person may have come back since. */
const erasedAddresses: Obligation = {
  name: 'people.erased_address',
  kind: 'erasures',
  rows: () => sql`select id, digest, at from people.erased_address`,
  async apply(tx, rows, ctx) {
    const added = await sql<{ digest: string }>`
      insert into people.erased_address select * from jsonb_populate_recordset(null::people.erased_address, ${rows})
      on conflict do nothing returning digest`.execute(tx);
    const digests = added.rows.map((row) => row.digest);
    if (digests.length === 0) return 0;
    const separated = await separateErasedRecords(tx, ctx, digests);
    return eraseAgain(
      tx,
      ctx,
      sql`select distinct on (email) id, email from ${knownAddresses(ctx)}
      where (${erasedDigest(sql`email`)} in (select unnest(${digests}::text[])) or email = any(${separated}::text[]))
        and not exists (select from people.person where email = known.email)`,
    );
  },
};

/** Rows that were added to this table after the backup are added again. */
function staysListed(kind: Obligation['kind'], name: string, columns: string, where = 'true'): Obligation {
  const [table, list] = [sql.table(name), sql.raw(columns)];
  return {
    name,
    kind,
    rows: () => sql`select ${list} from ${table}`,
    apply: (tx, rows) =>
      changedRows(
        tx,
        sql`insert into ${table} (${list}) select ${list} from jsonb_populate_recordset(null::${table}, ${rows})
          where ${sql.raw(where)} on conflict do nothing`,
      ),
  };
}

/** The backup may hold a mailing that was still waiting. */
function staysRefused(table: string, columns: string, where?: string): Obligation {
  const listed = staysListed('refusals', table, columns, where);
  return {
    ...listed,
    async apply(tx, rows, ctx) {
      const theirs = sql`select message_id from people.unsubscribe_link where mailbox_hash in (
        select mailbox_hash from (select ${sql.raw(columns)} from jsonb_populate_recordset(null::${sql.table(table)}, ${rows})
          except ${listed.rows(ctx)}) as added)`;
      await dropMessages(tx, sql`body <> '' and id in (${theirs})`, 'refused');
      return listed.apply(tx, rows, ctx);
    },
  };
}

const endedMandates: Obligation = {
  name: 'people.mandate',
  kind: 'access',
  rows: () => sql`select id, ends_on from people.mandate where ends_on is not null`,
  apply: (tx, rows) =>
    changedRows(
      tx,
      sql`update people.mandate set ends_on = ended.ends_on from jsonb_to_recordset(${rows}) as ended (id uuid, ends_on date)
        where mandate.id = ended.id and (mandate.ends_on is null or mandate.ends_on > ended.ends_on)`,
    ),
};

const pausedWebhooks: Obligation = {
  name: 'people.webhook_endpoint.state',
  kind: 'access',
  rows: () => sql`select id from people.webhook_endpoint where state in ('paused', 'gone')`,
  apply: (tx, rows) =>
    changedRows(
      tx,
      sql`update people.webhook_endpoint set state = 'paused' where state = 'restored' and id in ${recordedIds(rows)}`,
    ),
};

/** Closed links have their own list, and one without a recipient gives no access. */
function revocableLinks({ data }: Ctx): LinkKind[] {
  return declaredLinks(data).filter(
    ({ revoke, account, address }) => revoke !== 'close' && (account ?? address),
  );
}

const shortHash = (kind: LinkKind): RawBuilder<string> => sql`left(${sql.id(hashColumn(kind))}, 16)`;
const isUnexpired = ({ lifetime }: LinkKind, { now }: Ctx): RawBuilder<boolean> =>
  lifetime ? sql`expires_at > ${now()}` : sql`true`;

const openLinks: Obligation = {
  name: 'links',
  kind: 'access',
  listsWhatRemains: true,
  rows: (ctx) =>
    sql.join(
      revocableLinks(ctx).map(
        (kind) => sql`select ${kind.name}::text as kind,
          array(select ${shortHash(kind)} from ${sql.table(kind.table)} where ${isUnexpired(kind, ctx)} order by 1) as open`,
      ),
      sql` union all `,
    ),
  async apply(tx, rows, ctx) {
    let count = 0;
    for (const kind of revocableLinks(ctx)) {
      const recorded = sql`jsonb_to_recordset(${rows}) as recorded (kind text, open text[]) where recorded.kind = ${kind.name}`;
      const ended = sql`exists (select from ${recorded}) and ${isUnexpired(kind, ctx)}
        and ${shortHash(kind)} not in (select unnest(recorded.open) from ${recorded})`;
      count += await revokeLinksWhere(tx, kind, ended, ctx.now());
    }
    return count;
  },
};

export const peopleObligations: readonly Obligation[] = [
  endedMandates,
  erasedAccounts,
  erasedAddresses,
  staysRefused('people.unsubscription', 'mailbox_hash, at'),
  staysRefused(
    'people.mail_refusal',
    'organisation_id, address_hash, status, mailbox_hash, since, source',
    'organisation_id in (select id from people.organisation)',
  ),
  refusalsAfterMoves,
  ...['api_token', 'session', 'passkey', 'oidc_identity', 'webhook_endpoint'].map((table) =>
    staysDeleted('access', `people.${table}`),
  ),
  pausedWebhooks,
  staysListed('access', 'people.closed_link', 'token_hash'),
  staysListed(
    'access',
    'people.sign_in_link_use',
    'token_hash, used_at',
    'token_hash in (select token_hash from people.sign_in_link)',
  ),
  openLinks,
];
