// A short hash of each record of a territory, for webhooks to tell which ones changed. It covers private values too.

import { type RawBuilder, sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { otherLinks } from '#register/actors/actors/links.queries.ts';
import { companiesWithConfidentialFacts } from '#register/actors/company-facts/facts.queries.ts';
import { cachedRows, type Those } from '#register/actors/core/cache.queries.ts';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Company } from '#register/actors/figures/data/fact.rules.ts';
import { storedColumns } from '#register/actors/model/actor-fields.rules.ts';
import { purchaseEndingNeed } from '#register/actors/needs/purchase.queries.ts';
import { factRows } from '../api/facts.rules.ts';

interface RecordVersion {
  readonly id: string;
  readonly version: string;
  readonly identifiers?: { readonly actorId: string | null };
}

function hashOf(values: RawBuilder<unknown>, suffix: RawBuilder<unknown> = sql`''`): RawBuilder<string> {
  return sql`left(md5(row(${values})::text || ${suffix}), 16)`;
}

/** On the row `a`: listed or archived, neither merged nor withdrawn with its import. */
const isReadable = sql`(a.state = 'listed' or a.archive_reason is not null)`;

/** Joins the row `r` to the profile `a` that shows it, after merges. */
const onProfile = sql`register.actor as origin on origin.id = r.actor_id
  left join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id)`;

const identifiers = sql`jsonb_build_object('actorId', a.id) as identifiers`;

export const actorVersions: (ctx: Reader) => Promise<readonly RecordVersion[]> = cachedRows(
  async (ctx: Reader, those: Those) => {
    const columns = sql.raw(
      storedColumns
        .filter((name) => !abroadKeys.includes(name))
        .map((name) => `a.${name}`)
        .join(', '),
    );
    const values = sql`a.slug, a.archive_reason, ${columns}, own.cells, reasons.cells, p.latitude, p.longitude`;
    // A public actor without other links, needs or a place abroad keeps the version that endpoints stored before actors had those.
    const added = sql`replace(a.visibility, 'public', '') || array_to_string(${otherLinks}, ' ') || coalesce(needs.cells, '')
      || concat_ws(' ', a.city, a.country)`;
    const { rows } = await sql<RecordVersion>`
      select a.id, ${hashOf(values, added)} as version
      from register.actor as a
      left join (select actor_id, jsonb_object_agg(field, value) as cells from register.standing_own_value
        where ${those('actor_id')} group by 1) as own on own.actor_id = a.id
      left join (select actor_id, jsonb_agg(distinct content) as cells from register.standing_value
        where field = 'inclusion' and ${those('actor_id')} group by 1) as reasons on reasons.actor_id = a.id
      left join (select actor_id, string_agg(row(kind, public, ends_on, note, countries)::text
          || case when ${purchaseEndingNeed} is null then '' else 'bought' end, '' order by kind) as cells
        from register.standing_need as n where ${those('actor_id')} group by 1) as needs on needs.actor_id = a.id
      left join (select * from register.actor_position where ${those('actor_id')}) as p on p.actor_id = a.id
      where ${owned(ctx, 'a')} and ${isReadable} and ${those('a.id')}`.execute(ctx.db);
    return rows;
  },
);

const versionsOfCompany = memoize(({ id: actorId, facts }: Company): RecordVersion[] =>
  factRows(actorId, facts).map((row) => ({
    id: row.id,
    version: sha256(rowsAsJson([row])).slice(0, 16),
    identifiers: { actorId },
  })),
);

export async function factVersions(ctx: Reader): Promise<RecordVersion[]> {
  return (await companiesWithConfidentialFacts(ctx)).flatMap((company) => versionsOfCompany(company));
}

export async function contactVersions(ctx: Reader): Promise<RecordVersion[]> {
  const { rows } = await sql<RecordVersion>`
    select r.id, ${identifiers}, ${hashOf(sql`a.id, r.name, r.job_title, r.email, r.phone, r.main`, sql`coalesce(r.first_name, '')`)} as version
    from register.contact as r join ${onProfile}
    where ${owned(ctx, 'a')} and r.deleted_at is null`.execute(ctx.db);
  return rows;
}

export async function membershipVersions(ctx: Reader): Promise<RecordVersion[]> {
  const values = sql`a.id, r.year, r.organisation, r.name, r.email, r.category, r.dues_cents, r.paid`;
  const merged = sql`(select sum(other.part_paid_cents) from register.membership as other
    where other.actor_id = any(a.id || array(select id from register.actor where survivor_id = a.id))
      and other.year = r.year and other.id <> r.id and other.deleted_at is null)`;
  // Without these details, a membership keeps the version that endpoints stored before they existed.
  const payment = sql`concat_ws(' ', r.paid_on, r.payment_method, r.payment_reference, r.part_paid_cents, ${merged})`;
  const { rows } = await sql<RecordVersion>`
    select r.id, ${identifiers}, ${hashOf(values, payment)} as version from register.membership as r left join ${onProfile}
    where ${owned(ctx, 'r')} and r.deleted_at is null`.execute(ctx.db);
  return rows;
}
