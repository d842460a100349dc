// What was taken off the public site after a backup, and stays off it when that backup is restored.
// An obligation's name is stored beside the backups: never change one.
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { changedNames, type Obligation, recordedIds } from '#kit/context/obligations.ts';

interface Withdrawable {
  readonly label: Said;
  /** The table of the things, which the other SQL texts call `one`. */
  readonly table: string;
  /** How the restore names each one. Without it, they are only counted. */
  readonly named?: string;
}

/** The record holds no typed text, so the first reason is lost. */
const reason = sql.lit('Retrait repris lors d’une restauration');
const command = sql.lit('system/command-line');
/** An administrator's stands in for one that was granted after the backup. */
const mandate = sql`(select id from people.mandate
  order by id = recorded.mandate_id desc nulls last, role <> 'administrator', ends_on desc limit 1)`;

interface WithdrawalRow extends Withdrawable {
  /** The table of withdrawals, which the other SQL texts call `w`; its key; its date. */
  readonly into: readonly [table: string, key: string, at: string];
  readonly values?: Readonly<Record<string, RawBuilder<unknown>>>;
  readonly only?: string;
}

function byRow({ label, table, named = "''", into, values = {}, only = 'true' }: WithdrawalRow): Obligation {
  const [name, key, at] = into;
  const columns = sql.raw([key, at, ...Object.keys(values)].join());
  return {
    name,
    label,
    kind: 'hidden',
    rows: () => sql`select one.id ${sql.raw('mandate_id' in values ? ', w.mandate_id' : '')}
      from ${sql.table(name)} as w join ${sql.table(table)} as one on one.id = w.${sql.ref(key)} where ${sql.raw(only)}`,
    apply: (tx, rows, ctx) =>
      changedNames(
        tx,
        sql`with added as (insert into ${sql.table(name)} (${columns})
            select ${sql.join([sql`id`, sql`${ctx.now()}::timestamptz`, ...Object.values(values)])}
            from jsonb_to_recordset(${rows}) as recorded (id uuid, mandate_id uuid) join ${sql.table(table)} using (id)
            on conflict do nothing returning ${sql.ref(key)} as id)
          select ${sql.raw(named)} as name from added join ${sql.table(table)} as one using (id)`,
      ),
  };
}

interface PublicRow extends Withdrawable {
  readonly name: string;
  readonly id?: string;
  readonly shown?: string;
  /** The assignments that hide a row. Without them it is deleted. */
  readonly set?: string;
}

/** The record lists the rows that are still public. */
function byState({
  name,
  label,
  table,
  named = "''",
  id = 'id',
  shown = 'true',
  set,
}: PublicRow): Obligation {
  const change = set ? `update ${table} as one set ${set}` : `delete from ${table} as one`;
  return {
    name,
    label,
    kind: 'hidden',
    listsWhatRemains: true,
    rows: () => sql.raw(`select ${id} as id from ${table} as one where ${shown}`),
    apply: (tx, rows) =>
      changedNames(
        tx,
        sql`${sql.raw(`${change} where ${shown} and ${id}`)} not in ${recordedIds(rows)} returning ${sql.raw(named)} as name`,
      ),
  };
}

/** A record that the shared form of corrections withdraws. */
function byCorrection(kind: string, table: string, key: string, label: Said): Obligation {
  return {
    name: kind,
    label,
    kind: 'hidden',
    rows: () => sql`select record_id, listed_on, form_path from evidence.latest_correction
      where kind = ${kind} and action = 'withdrawn'`,
    apply: (tx, rows, ctx) =>
      changedNames(
        tx,
        sql`insert into evidence.correction (kind, record_id, number, action, content, former, reason, title, listed_on, form_path, at)
          select ${kind}::text, recorded.record_id, coalesce(latest.number, 0) + 1, 'withdrawn', coalesce(latest.content, '{}'), '{}',
            ${reason}, coalesce(latest.title, ${JSON.stringify(label)}::jsonb), recorded.listed_on, recorded.form_path, ${ctx.now()}::timestamptz
          from jsonb_to_recordset(${rows}) as recorded (record_id text, listed_on text, form_path text)
          left join evidence.latest_correction as latest on latest.kind = ${kind} and latest.record_id = recorded.record_id
          where latest.action is distinct from 'withdrawn' and recorded.record_id in (select ${sql.ref(key)}::text from ${sql.table(table)})
          returning listed_on as name`,
      ),
  };
}

/** The commitments whose progress a team has ticked for its summary. */
const sharedCommitments: Obligation = {
  name: 'label.external_call/shared',
  label: { fr: 'Engagements partagés', en: 'Shared commitments' },
  kind: 'hidden',
  listsWhatRemains: true,
  rows: () =>
    sql`select ticked::uuid as id from label.external_call, jsonb_array_elements_text(shared_commitments) as ticked`,
  apply: (tx, rows) =>
    changedNames(
      tx,
      sql`update label.external_call set shared_commitments = (select coalesce(jsonb_agg(ticked), '[]')
          from jsonb_array_elements_text(shared_commitments) as ticked where ticked::uuid in ${recordedIds(rows)})
        where exists (select from jsonb_array_elements_text(shared_commitments) as ticked where ticked::uuid not in ${recordedIds(rows)})
        returning '' as name`,
    ),
};

const said = (fr: string, en: string): Said => ({ fr, en });
const signed = { mandate_id: mandate };
const ofActor = '(select name from register.actor where id = one.actor_id)';
/** Its whole import is undone again, and a later version of a list is entered again. */
const byHand = 'w.import_id is null';

// biome-ignore format: a table
export const withdrawals: readonly Obligation[] = [
  byRow({ label: said('Rapport', 'Report'), table: 'reports.edition', named: 'year::text', into: ['reports.withdrawal', 'edition_id', 'at'], values: { reason } }),
  byRow({ label: said('Sélection', 'Selection'), table: 'champions.cohort', named: 'slug', into: ['champions.cohort_withdrawal', 'cohort_id', 'withdrawn_at'], values: { reason } }),
  byRow({ label: said('Chiffre sourcé', 'Sourced figure'), table: 'evidence.figure', into: ['evidence.figure_withdrawal', 'figure_id', 'withdrawn_at'], values: { reason, withdrawn_by: command } }),
  byRow({ label: said('Date de la chronologie', 'Timeline entry'), table: 'evidence.event', named: 'key', into: ['evidence.event_withdrawal', 'event_id', 'withdrawn_at'], values: { withdrawn_by: command } }),
  byRow({ label: said('Vue enregistrée', 'Saved view'), table: 'register.saved_view', named: 'slug', into: ['register.saved_view_withdrawal', 'view_id', 'at'] }),
  byRow({ label: said('Indicateur', 'Indicator'), table: 'register.indicator', into: ['register.indicator_withdrawal', 'indicator_id', 'at'], values: signed }),
  byRow({ label: said('Lien', 'Link'), table: 'register.relation', into: ['register.relation_withdrawal', 'relation_id', 'at'], values: signed, only: byHand }),
  byRow({ label: said('Implantation', 'Site'), table: 'register.actor_site', named: ofActor, into: ['register.actor_site_withdrawal', 'site_id', 'at'], values: signed, only: byHand }),
  byRow({ label: said('Chiffre d’une organisation', 'Organisation’s figure'), table: 'register.actor_figure', named: ofActor, into: ['register.figure_withdrawal', 'figure_id', 'at'], values: signed, only: byHand }),
  byRow({ label: said('Fait d’une entreprise', 'Company’s fact'), table: 'register.company_fact', named: ofActor, into: ['register.company_fact_withdrawal', 'fact_id', 'at'], values: signed,
    only: `${byHand} and not one.confidential and not exists (select from register.company_fact where replaces = one.id)
      and not exists (select from register.import where id = one.import_id and state = 'undone')` }),
  // A key can tell what a private list says, so the record has its hash.
  byState({ name: 'register.kept_finding', label: said('Constat', 'Finding'), table: 'register.kept_finding', named: "last_read ->> 'fr'", id: 'md5(territory_id || key)::uuid' }),
  byState({ name: 'register.kept_finding/published', label: said('Point faible publié', 'Published weakness'), table: 'register.kept_finding', named: "last_read ->> 'fr'", id: 'md5(territory_id || key)::uuid', shown: 'is_published', set: 'is_published = false' }),
  byState({ name: 'register.own_column', label: said('Colonne', 'Column'), table: 'register.own_column', named: 'name_fr', shown: 'public and removed_at is null', set: 'public = false' }),
  byState({ name: 'register.membership_display', label: said('Liste des adhérents', 'List of members'), table: 'register.membership_display', id: 'territory_id' }),
  byState({ name: 'events/not_deleted', label: said('Événement supprimé', 'Deleted event'), table: 'events.event', named: 'title', shown: "state <> 'draft'", set: "state = 'draft'" }),
  byState({ name: 'events/not_cancelled', label: said('Événement annulé', 'Cancelled event'), table: 'events.event', named: 'title', shown: "state = 'published'", set: "state = 'cancelled', revision = revision + 1" }),
  byState({ name: 'label.announcement', label: said('Page de candidature', 'Application’s page'), table: 'label.announcement', id: 'candidature_id', shown: 'published is not null', set: 'published = null, published_at = null' }),
  byState({ name: 'label.plan/progress', label: said('Avancement d’un projet', 'Project’s progress'), table: 'label.plan', id: 'candidature_id', shown: 'is_progress_public', set: 'is_progress_public = false' }),
  sharedCommitments,
  byState({ name: 'council.item_slides', label: said('Diapositives', 'Slides'), table: 'council.item_slides', id: 'item_id', shown: 'is_public', set: 'is_public = false' }),
  byState({ name: 'site.post_image', label: said('Image', 'Picture'), table: 'site.post_image', shown: 'post_id is not null' }),
  byCorrection('register/directory_version', 'register.publication', 'id', said('Version de l’annuaire', 'Version of the directory')),
  byCorrection('evidence/commitment', 'evidence.commitment', 'id', said('Engagement', 'Commitment')),
  byCorrection('council/deliberation', 'council.deliberation', 'id', said('Délibération antérieure', 'Past resolution')),
  byCorrection('label/candidature', 'label.candidature', 'id', said('Label antérieur', 'Past label')),
  byCorrection('outreach/mission', 'outreach.mission', 'slug', said('Mission', 'Mission')),
  byCorrection('outreach/mission_result', 'outreach.mission_result', 'seq', said('Résultat de mission', 'Mission’s result')),
  byCorrection('outreach/competition', 'outreach.competition', 'slug', said('Concours', 'Competition')),
  byCorrection('outreach/stage_count', 'outreach.stage_count', 'id', said('Décompte d’un concours', 'Competition’s count')),
  byCorrection('outreach/hub_status', 'outreach.hub_act', 'seq', said('Statut d’un hub', 'Hub’s status')),
];
