import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { loadExampleYear } from '#app/example-year/example.ts';
import { statementKeys } from '#kit/db/statement-keys.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { references } from './inventory.rules.ts';

/** Columns that look as if they referred to a person and are not in the inventory, each with its reason. */
const unlisted: Readonly<Record<string, string>> = {
  'exported with its row, and erased or kept with it': `people.person.name people.person.email people.email_change.email
    people.person.mail_lang people.session.mandate_id people.session.device people.passkey.name register.contact.name register.contact.phone
    register.survey_answer.name register.submission.name register.introduction.name register.access_request.name
    outreach.press_contact.name outreach.press_contact.phone intake.sign_up.name jury.juror.name
    register.membership.name register.membership.email register.membership.holder events.registration.name
    register.contact.first_name events.invitation.name
    label.reading_link.reader label.reading_recipient.reader
    label.letter_signatory.name council.candidate_birth.born label.expert_profile.expertises
    register.contact.founder_name council.member_precedence.born people.former_name.name people.api_token.name`,
  'the count of a vote, which is kept; each member’s ballots are listed': `council.vote_count.left_seats
    council.vote_count.recused_seats council.vote_count.represented_seats council.vote_count.silent_seats`,
  'typed text of a kept record; the erasure page counts where a name stays': `council.act_publication.author
    council.candidacy.name council.deliberation_version.rapporteur council.draft_item.rapporteur council.item.rapporteur
    council.intervention.speaker funding.in_kind.giver_name funding.in_kind.beneficiary_name
    funding.partner.name funding.recovery_claim.signatory`,
  'seals, which hold hashes and keys of kept records':
    'journal.entry.batch journal.seal.batch journal.seal.name',
  'typed names, deleted when the visit is over': 'label.site_visit_names.names',
  'organisations’ names and a change’s id; an erasure deletes a decision that names the person':
    'register.inbox_decision.names register.inbox_decision.amendment_id',
  'a follow-up’s owner by id, kept as in `register.note.owner_id`; an erasure deletes a change that names the person':
    'register.change.cells register.actor_change.cells',
  'the name of an organisation or a thing': `council.assembly.name council.described_group.name
    council.group_position.group_name council.item.matter_name council.political_group.name funding.account.name
    funding.envelope.funder_name funding.envelope.name funding.fact_sheet.name funding.fact_sheet_revision.name
    label.letter.structure_name label.letter_invitation.structure_name label.what_if.name outreach.competition.name
    outreach.application.name outreach.company_turn.name label.past_import.file_name funding.past_import.file_name
    outreach.mission_plan.name people.organisation.name register.actor.name register.actor.other_names
    register.actor.search_names register.actor.sort_name register.import.file_name register.import_file.name
    register.company_fact_import.file_name register.company_fact_party.name totem.migration.name
    network.company.name network.member.name`,
  'the import drops the names of natural persons': `sirene.establishment.trade_name sirene.legal_unit.legal_name
    sirene.legal_unit.usual_names`,
  'no person, in spite of its name or type': `council.closed_session.requested_by council.intervention.asked_by
    council.seat.begun_by council.seat.ended_by council.substitute.ended_by funding.balance.holder_id funding.proposal.seat
    jury.assignment.application_id jury.conflict.application_id jury.waiting.application_id jury.shortlist.application_id
    outreach.application.seat intake.note.application_id intake.request.application_id champions.cohort_roster.members
    funding.questionnaire_copy.call_id funding.decision.first_of totem.import_choice.import_id
    register.dues_receipt.membership_id register.submission.membership network.member.remote_id
    register.membership.change_id events.registration.change_id register.contact.deletion_id register.note.deletion_id
    register.followed_search.message_ids register.subdomain_withdrawal.value_ids people.outbox_message.company_id
    register.introduction.request_id council.item_text.item_id champions.siren_choice.among champions.siren_choice.counted
    register.hidden_item.exposed_by
    journal.entry.author_kind label.notice.reply_by label.session_need.expertises sirene.edition.persons_reason`,
};

/** Ids that name their target, which is no person. */
const otherId =
  /^(id|salt|(organisation|message|piece|commitment|figure|envelope|edition|question|actor)_id)$/;

interface Column {
  readonly name: string;
  readonly type: string;
  /** The table that its foreign key points to. */
  readonly target: string | null;
}

async function columnsOf(world: World): Promise<Column[]> {
  const { rows } = await sql<Column>`
    select schemaname || '.' || tablename || '.' || attname as name, atttypid::regtype::text as type,
      (select min(confrelid::regclass::text) from pg_constraint
        where contype = 'f' and conrelid = attrelid and attnum = any (conkey)) as target
    from pg_tables join pg_attribute on attrelid = format('%I.%I', schemaname, tablename)::regclass
    where schemaname not in ('pg_catalog', 'information_schema') and attnum > 0 and not attisdropped
    order by 1`.execute(world.parts.database);
  const connection = await world.source.acquire();
  const keys = await statementKeys(connection).finally(() => world.source.release(connection));
  const targets = new Map(
    keys.flatMap((key) => key.columns.map((name) => [`${key.table}.${name}`, key.parent])),
  );
  return rows.map((row) => ({ ...row, target: row.target ?? targets.get(row.name) ?? null }));
}

const personTables = /^(people\.(person|mandate|session)|council\.(seat|substitute))$/;
const personalName =
  /person|mandate|seat|expert|author(?!ity)|contact|member|signator|recipient|rapporteur|speaker|reader|mail|phone|birth|born|device|(^|_)(by|ip|names?|user)$/;

/** A key to a person, an id without a foreign key, or a text whose name suggests a person. */
function mayReferToPerson({ name, type, target }: Column): boolean {
  const column = name.split('.')[2] ?? '';
  if (target !== null) return personTables.test(target);
  if (type.startsWith('uuid')) return !otherId.test(column);
  return /^(text|jsonb|date|inet|character)/.test(type) && personalName.test(column);
}

const listed = new Set(references.map(({ table, column }) => `${table}.${column}`));
const explained = Object.values(unlisted).flatMap((names) => names.trim().split(/\s+/));

async function undeclared(world: World): Promise<string[]> {
  const candidates = (await columnsOf(world)).filter(mayReferToPerson).map((column) => column.name);
  return candidates.filter((name) => !listed.has(name) && !explained.includes(name));
}

onEmpty(
  'every column that may refer to a person is in the inventory, or has a reason not to be',
  async (world) => {
    assert.deepEqual(
      await undeclared(world),
      [],
      'add each to inventory.rules.ts, or to `unlisted` with its reason',
    );
    const existing = new Set((await columnsOf(world)).map((column) => column.name));
    assert.deepEqual(
      [...listed, ...explained].filter((name) => !existing.has(name)),
      [],
    );
  },
);

onEmpty('a new column that refers to a person is noticed', async (world) => {
  await sql`create table site.comment (id uuid, who uuid references people.person, judge uuid, email text, body text)`.execute(
    world.parts.database,
  );
  assert.deepEqual(await undeclared(world), ['site.comment.email', 'site.comment.judge', 'site.comment.who']);
});

story('in the example, the ids and addresses of people stand in declared columns only', async (world) => {
  assert.ok((await loadExampleYear(world.ctx)) > 0);
  const texts = (await columnsOf(world))
    .filter(
      ({ name, type }) => /^(uuid|text|jsonb)/.test(type) && !listed.has(name) && !explained.includes(name),
    )
    .map(({ name }) => {
      const [schema = '', table = '', column = ''] = name.split('.');
      return sql`select ${sql.lit(name)} as name, ${sql.id(column)}::text as text from ${sql.id(schema, table)}`;
    });
  const rows = [];
  // One union of all the columns would exhaust the embedded database's stack.
  for (let start = 0; start < texts.length; start += 200) {
    const found = await sql<{ name: string }>`
      select distinct name from (${sql.join(texts.slice(start, start + 200), sql` union all `)}) as cells,
        regexp_matches(text, '[0-9a-f-]{36}|[\\w.-]+@[\\w.-]+', 'g') as found
      where found[1] in (select id::text from people.person union all select email from people.person
        union all select id::text from people.mandate)
      order by name`.execute(world.parts.database);
    rows.push(...found.rows);
  }
  // The journal names people and mandates by id, and is kept.
  assert.deepEqual(
    rows.map((row) => row.name).filter((name) => !/^journal\.|^people\.mandate\.id$/.test(name)),
    [],
  );
});
