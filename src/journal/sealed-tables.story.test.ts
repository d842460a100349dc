import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sql } from 'kysely';
import { dataDeclarations } from '#app/data.ts';
import { ok } from '#kit/base/result.ts';
import { columnsIn, declaredReferences, declaredTables } from '#kit/context/declared-tables.ts';
import { onEmpty, type World } from '../../test/harness/world.ts';
import { record } from './record.ts';
import { declaredSeals, verifyTable } from './seals.queries.ts';
import type { Seal } from './seals.rules.ts';

/** Why a schema, a table or a column is not sealed. Everything else must be: see docs/reference/seals.md. */
const unsealed: Readonly<Record<string, string>> = {
  'Held only while a secret vote is open, and authenticated by its key':
    'council.vote.key_name council.vote.encrypted_ballots',
  'it is the proof itself': 'journal',
  'it describes the installation, and is written outside the journal': 'totem',
  'it expires, and its seal would confirm a guess afterwards': 'people.erased_address people.former_address',
  'a list that a migration writes; the roles that are ended or given are sealed': 'register.merge_access',
  'it only confirms a sealed choice': 'people.organisation.published_groups',
  'a copy of a public register, replaced at each import': 'sirene',
  'an erasure removes it, and its hash would confirm a guess afterwards': `people.person people.outbox_message people.mailing
    label.letter_signatory label.letter_offer label.site_visit_names people.unsubscription register.survey_invitation register.survey_answer
    register.introduction register.membership.organisation register.claim_message label.reading_recipient people.mail_refusal
    label.plan_news.recipient_email label.local_team.leader_name label.local_team.holders label.local_team.former_portraits
    register.subscriber register.subscriber_statement`,
  'written without a journal entry, which would tell that a profile was claimed or that a challenge met an expert':
    'register.claim label.conflict label.declared_conflict label.assignment.ended_at label.assignment.ended_why',
  'made from sealed records without a journal entry, and an erasure discards it': 'people.issued_document',
  'a means of signing in, not a record': `people.session people.sign_in_link people.sign_in_link_use people.passkey
    people.passkey_challenge people.passkey_requirement people.oidc_identity label.letter_link site.set_up_link
    label.plan_news.token_hash label.plan_news.expires_at
    events.link jury.link register.introduction_link register.need_link people.closed_link people.api_token people.api_request`,
  'a webhook’s address and progress; an erasure removes them, and attempts have no journal entry':
    'people.webhook_endpoint people.webhook_subscription people.webhook_record people.outbox_webhook',
  'it only keeps a warning from being mailed twice, and is deleted afterwards': 'people.ending_notice',
  'it only keeps a mail from being sent twice':
    'label.plan.reminded register.membership.announced register.need.asked_for register.monthly_mail',
  'hashes that only date the changes of the API’s lists': 'people.api_version',
  'it opens no application, and drafts are private; the roles that are given are sealed':
    'intake.company_application',
  'links, and confidential answers that a hash would let one guess; their published totals are sealed':
    'outreach.mission_answer',
  'anonymous totals, written without a journal entry; a published report seals its own': 'register.page_view',
  'it only puts a translation back in the team’s task': 'register.actor.translated_hash',
  'it only dates the news of a feed': 'register.actor.public_since register.need.public_since',
  'it only keeps a reminder from being mailed twice, and drafts are private': 'intake.draft_reminder',
  'a team’s working notes on its draft, which are never filed':
    'label.question_owner label.question_comment label.word_import label.plan_import',
  'it only keeps an upgrade from starting a reminder':
    'label.candidature.gets_reminder intake.late_filing.gets_reminder',
  'it only orders the calendar files of one person': 'events.registration.revision',
  'a person’s choice of mail, which an erasure removes, and the day of the last one':
    'register.follow_up_mail',
  'a setting that a migration writes; the deletions that it causes are sealed': 'people.retention',
  'verifying the books recomputes it': 'funding.account funding.move funding.balance funding.turnover',
  'a copy, by organisation, of the cells of a sealed change; an undo reads the change itself':
    'register.actor_change',
  'an index that triggers derive from sealed rows': 'register.moved_link register.standing_unit_decision',
  'a lock, or a counter for caches': 'register.match_lease register.actor.changed_in council.sitting.version',
  'a copy of what another site publishes, and the result of the last attempt to read it': `network.company network.logo
    network.member.read_at network.member.tried_at network.member.version network.member.failure network.member.offered_key
    network.office.read_at network.office.tried_at network.office.version network.office.failure network.office.offered_key`,
  'a job’s progress, and its copy of public registers; what the team accepts is sealed':
    'register.discovery_step register.finding',
  'a copy of an imported file, whose hash is sealed':
    'funding.past_import.file label.past_import.file register.import_row register.import_count register.import.membership_count register.contour',
};

/** What a declaration erases needs no other reason. */
const erased = declaredReferences(dataDeclarations).flatMap(({ table, erase }) => {
  if (typeof erase === 'object') return columnsIn(erase.clear).map((column) => `${table}.${column}`);
  return erase === 'delete' ? table : [];
});

interface Column {
  readonly table: string;
  readonly name: string;
  readonly type: string;
  /** Under a domain; `enum` for any enumeration. */
  readonly base: string;
}

async function columnsOf({ ctx }: World): Promise<Column[]> {
  const { rows } = await sql<Column>`
    select attrelid::regclass::text as "table", attname::text as name, format_type(atttypid, atttypmod) as type,
      case typtype when 'e' then 'enum' when 'd' then typbasetype::regtype::text else atttypid::regtype::text end as base
    from pg_attribute join pg_class on pg_class.oid = attrelid join pg_type on pg_type.oid = atttypid
    where relkind in ('r', 'p') and relnamespace::regnamespace::text !~ '^(pg_|information_schema|public$)'
      and attnum > 0 and not attisdropped and attgenerated = '' order by 1, attnum`.execute(ctx.db);
  return rows;
}

/** Two values of each type whose text is the same on every server. A sealed column may have no other type. */
const samples: Readonly<Record<string, readonly [string, string]>> = {
  uuid: [`'${'1'.repeat(32)}'`, `'${'2'.repeat(32)}'`],
  'uuid[]': [`'{${'1'.repeat(32)}}'`, `'{}'`],
  text: [`E'é,"\\n'`, `'2'`],
  'text[]': [`'{1}'`, `'{2}'`],
  jsonb: [`'{"b": 1.0, "a": []}'`, `'{}'`],
  boolean: ['true', 'false'],
  date: [`'2001-02-03'`, `'2002-01-01'`],
  'date[]': [`'{2001-02-03}'`, `'{2002-01-01}'`],
  'timestamp with time zone': [`'2001-02-03 23:30:00.000001Z'`, `'2001-02-03 23:30:00.000002Z'`],
  'double precision': ['0.1234567890123456', '0.1234567890123457'],
  ...Object.fromEntries(['smallint', 'integer', 'bigint', 'numeric'].map((type) => [type, ['1', '2']])),
};

function sample({ type, base }: Column, nth: 0 | 1): string {
  return base === 'enum' ? `(enum_range(null::${type}))[${nth + 1}]` : `${samples[base]?.[nth]}::${type}`;
}

async function run({ source }: World, statements: string): Promise<void> {
  const connection = await source.acquire();
  await connection.exec(statements).finally(() => source.release(connection));
}

onEmpty('every column of every table is sealed, or says why not', async (world) => {
  const seals = await declaredSeals();
  const sealed = new Set(seals.flatMap(({ table, columns }) => columns.map((name) => `${table}.${name}`)));
  const excuses = Object.values(unsealed).flatMap((names) => names.split(/\s+/));
  const used = new Set<string>();
  const undeclared = new Map<string, string[]>();
  for (const { table, name, base } of await columnsOf(world)) {
    const column = `${table}.${name}`;
    const excuse = excuses.find((one) => `${column}.`.startsWith(`${one}.`));
    if (sealed.has(column))
      assert.ok(base === 'enum' || samples[base], `${column}: the text of a ${base} may vary`);
    else if (excuse) used.add(excuse);
    else if (!erased.includes(table) && !erased.includes(column))
      undeclared.set(table, [...(undeclared.get(table) ?? []), name]);
  }
  assert.deepEqual(
    [...undeclared].map(([table, names]) => `${table}: ${names.join(', ')}`),
    [],
    'call journal.seal_table in a migration, or give the reason in this file: see docs/reference/extending.md',
  );
  assert.deepEqual(new Set(excuses), used);
  assert.deepEqual(
    erased.filter((name) => sealed.has(name) || seals.some((seal) => seal.table === name)),
    [],
    'an erasure removes these, so their hash must not stay in a seal',
  );
});

/** Tables whose `sha256` is that of their own text, or of a file that another row owns or that is not kept. */
const ownNoFile =
  `council.convened_piece council.convocation council.minutes_submission council.minutes_version label.advice
  label.deposit funding.past_import label.past_import label.site_visit_report label.summary register.contour_set register.import proof.credential`.split(
    /\s+/,
  );

test('a sealed table that holds a hash says whether it owns a stored file', async () => {
  const hashing = (await declaredSeals()).filter((seal) =>
    seal.columns.some((name) => name.endsWith('sha256')),
  );
  const owners = declaredTables(dataDeclarations)
    .filter(({ files }) => files?.hashes.some((hash) => hash.endsWith('sha256')))
    .map(({ table }) => table)
    .filter((table) => !erased.includes(table) && table !== 'people.issued_document');
  assert.deepEqual(new Set(hashing.map((seal) => seal.table)), new Set([...owners, ...ownNoFile]));
});

onEmpty(
  'verifying reads every seal that the database has, and an append-only table refuses changes',
  async ({ ctx }) => {
    const { rows } = await sql<{ name: string; table: string; refuses: boolean; allows: string[] }>`
    select tgname::text as name, tgrelid::regclass::text as "table",
      tgfoid = 'journal.refuse_change'::regproc and tgtype & 24 = 24
        and (tgqual is null or tgname = 'secret_ballot_only_added') as refuses,
      array(select attname::text from pg_attribute where attrelid = tgrelid and tgattr <> '' and attnum <> all(tgattr)) as allows
    from pg_trigger where not tgisinternal`.execute(ctx.db);
    const seals = await declaredSeals();
    assert.deepEqual(
      new Set(rows.map((row) => row.name).filter((name) => name.startsWith('seal '))),
      new Set(seals.map((seal) => `seal ${seal.name}`)),
    );
    assert.deepEqual(
      seals.filter(
        ({ mutable, table, columns }) =>
          !mutable &&
          !rows.some(
            (row) => row.table === table && row.refuses && columns.every((one) => !row.allows.includes(one)),
          ),
      ),
      [],
    );
  },
);

/** Leaves no rule but the seals, so that any table takes the sample values. */
const withoutRules = `do $$ declare statement text; begin for statement in
    select format('alter table %s disable trigger %I', tgrelid::regclass, tgname) from pg_trigger
    where not tgisinternal and tgname !~ '^(re)?seal '
    union all select format('alter table %s %s', conrelid::regclass, string_agg(format('drop constraint %I', conname), ','))
    from pg_constraint where contype in ('c', 'f', 'x') and conrelid <> 0 group by conrelid
    union all select format('alter domain %s drop constraint %I', contypid::regtype, conname) from pg_constraint
    where contype = 'c' and contypid <> 0 and connamespace <> 'information_schema'::regnamespace
    union all select format('alter table %s alter %I drop identity', attrelid::regclass, attname) from pg_attribute
    where attidentity <> '' and attrelid in (select oid from pg_class where relkind = 'r')
  loop execute statement; end loop; end $$`;

onEmpty('in each sealed table, a row changed, added or removed outside an action is named', async (world) => {
  const seals = await declaredSeals();
  assert.ok(seals.length > 200);
  const byTable = Map.groupBy(await columnsOf(world), (column) => column.table);
  const insert = ({ table, key, sealedWith }: Seal, nth: 0 | 1): string => {
    const columns = (byTable.get(table) ?? []).filter((one) => one.base === 'enum' || samples[one.base]);
    const values = columns.map((one) => sample(one, sealedWith && key.includes(one.name) ? 0 : nth));
    return `insert into ${table} (${columns.map((one) => `"${one.name}"`)}) values (${values})`;
  };
  const act = (statement: string) =>
    record(world.ctx, [], async (tx) => ok(await sql.raw(`do $$ begin ${statement}; end $$`).execute(tx)));
  const firsts = seals.filter((seal) => seal.name === seal.table);
  await run(
    world,
    `${withoutRules}; set local timezone = 'Pacific/Tahiti'; set local extra_float_digits = 0`,
  );
  await act(firsts.map((seal) => insert(seal, 0)).join(';'));
  await run(
    world,
    `set local timezone = 'Asia/Kathmandu'; set local datestyle = 'SQL, DMY'; savepoint sound`,
  );

  for (const seal of seals) {
    const expect = async (what: string, faults: readonly string[]): Promise<void> => {
      const found = await verifyTable(world.ctx, seal);
      assert.deepEqual(found.faults.map((one) => one.fault).sort(), faults, `${seal.name}: ${what}`);
      await run(world, 'rollback to sound');
    };
    const name = seal.columns.at(-1) ?? '';
    const column = byTable.get(seal.table)?.find((one) => one.name === name);
    assert.ok(column, `${seal.name} has no column ${name}`);
    const change = (nth: 0 | 1) => `update ${seal.table} set "${name}" = ${sample(column, nth)}`;
    const changed = seal.key.includes(name) ? ['ADDED', 'REMOVED'] : ['CHANGED'];
    // Each of these also shows that the untouched row gives no fault of its own.
    await run(world, change(1));
    await expect('changed', changed);
    await run(world, insert(seal, 1));
    await expect('added', ['ADDED']);
    await run(world, `delete from ${seal.table}`);
    await expect('removed', ['REMOVED']);
    if (!seal.mutable) continue;
    await act(`${change(1)}; ${change(0)}; delete from ${seal.table}; ${insert(seal, 1)}`);
    await expect('written by actions', []);
    await run(world, change(1));
    await act(`delete from ${seal.table}`);
    await expect('changed, then deleted by an action', changed);
  }
});
