// The stored texts that public English pages show in French, for want of a translation.
import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type FrenchTexts, indexFrenchTexts } from '#kit/http/french-texts.ts';
import { languageOf } from '#register/public.ts';

interface TextTable {
  readonly table: string;
  /** Columns that come as `_fr` and `_en`, without that ending, separated by spaces. */
  readonly pairs?: string;
  /** JSON columns that hold `{ fr, en }` objects at any depth. */
  readonly json?: string;
  /** Columns that are written in French only. */
  readonly french?: string;
  /** A longer column, which shows the language of the row's short ones. */
  readonly sample?: string;
  /** Leaves out drafts and private rows. The table is `t`. */
  readonly where?: string;
}

interface TextGroup {
  /** The journal subjects that can change these tables. */
  readonly dependsOn: readonly string[];
  /** For large tables: the pages that show them. */
  readonly paths?: RegExp;
  /** Whether pages also write these texts in lower case, inside a sentence. */
  readonly lowerCase?: true;
  readonly tables: readonly TextTable[];
}

const awarded = "in (select application_id from funding.decision where outcome = 'awarded')";
const publicApplication = `known_from = 'opening'
  or (known_from = 'deposit' and id in (select candidature_id from label.deposit))`;
const publishedPost = 'post_id not in (select post_id from site.post_draft)';
const latestPage = `number = (select max(number) from site.page_version
  where territory_id is not distinct from t.territory_id and page = t.page and not draft)`;

export const textGroups: readonly TextGroup[] = [
  {
    dependsOn: ['site'],
    tables: [
      { table: 'site.identity', json: 'content' },
      { table: 'site.legal_setting', json: 'content' },
      { table: 'site.page_version', json: 'content', where: latestPage },
      { table: 'site.post', json: 'source' },
      { table: 'site.post_version', pairs: 'title', sample: 'body_fr', where: publishedPost },
    ],
  },
  {
    dependsOn: ['register'],
    lowerCase: true,
    tables: [
      { table: 'register.description', pairs: 'lead notes heading' },
      { table: 'register.indicator', pairs: 'name definition counted unit' },
      {
        table: 'register.own_column',
        pairs: 'name',
        json: 'choices',
        where: 'public and removed_at is null',
      },
      { table: 'register.own_kind', pairs: 'name' },
      { table: 'register.saved_view', pairs: 'name' },
      { table: 'register.subdomain', pairs: 'name definition' },
      { table: 'register.subdomain_name', pairs: 'name' },
    ],
  },
  {
    dependsOn: ['events', 'champions', 'outreach', 'reports'],
    tables: [
      {
        table: 'events.event',
        french: 'title description price',
        sample: 'description',
        where: "state <> 'draft'",
      },
      {
        table: 'events.questionnaire',
        json: 'questionnaire',
        where: "event_id in (select id from events.event where state <> 'draft')",
      },
      { table: 'champions.cohort', json: 'title' },
      { table: 'champions.cohort_withdrawal', french: 'reason' },
      { table: 'champions.goal', json: 'content' },
      { table: 'champions.rule_version', json: 'content' },
      { table: 'outreach.call', json: 'title', french: 'cancel_reason', where: "state <> 'draft'" },
      { table: 'outreach.call_version', json: 'questionnaire' },
      { table: 'outreach.competition', json: 'name' },
      { table: 'outreach.hub_act', json: 'source' },
      { table: 'outreach.hub_count', json: 'what source' },
      { table: 'outreach.mission_plan', json: 'name' },
      { table: 'outreach.mission_result', json: 'source' },
      { table: 'outreach.press_introduction', pairs: 'text' },
      { table: 'outreach.stage_count', json: 'source' },
      { table: 'reports.edition', json: 'content', french: 'reason' },
      { table: 'reports.withdrawal', french: 'reason' },
    ],
  },
  {
    // Applications and cohorts add figures, sources and commitments under their own subjects.
    dependsOn: ['evidence', 'label', 'champions'],
    tables: [
      { table: 'evidence.commitment', pairs: 'wording amount_reason due_words note' },
      { table: 'evidence.commitment_event', pairs: 'words' },
      { table: 'evidence.correction', json: 'content title' },
      { table: 'evidence.event', pairs: 'date_words title text' },
      { table: 'evidence.figure', pairs: 'perimeter unit value_text unknown_reason note' },
      { table: 'evidence.indicator', pairs: 'name definition unit note' },
      { table: 'evidence.source', pairs: 'title note' },
      { table: 'label.candidature', pairs: 'title about', where: publicApplication },
      { table: 'label.candidature_transition', pairs: 'date basis', json: 'sources details' },
      { table: 'label.decision_act', pairs: 'capacity' },
      { table: 'label.edition', pairs: 'name', json: 'content' },
      { table: 'label.session', pairs: 'title' },
      { table: 'label.waiver', pairs: 'granted_by date reason', json: 'sources' },
    ],
  },
  { dependsOn: ['people'], tables: [{ table: 'people.public_role', pairs: 'title' }] },
  {
    dependsOn: ['council'],
    paths: /^\/(conseil|candidatures|donnees|recherche|sources|territoire$|$)/,
    tables: [
      { table: 'council.deliberation_version', pairs: 'title capacity wording note', french: 'object' },
      { table: 'council.group_description', pairs: 'note' },
      { table: 'council.item', pairs: 'title', french: 'object' },
      { table: 'council.sitting', pairs: 'title' },
    ],
  },
  {
    dependsOn: ['funding'],
    paths: /^\/programme$/,
    tables: [
      { table: 'funding.envelope', json: 'name' },
      { table: 'funding.fact_sheet', json: 'facts' },
      { table: 'funding.fact_sheet_revision', json: 'facts' },
    ],
  },
  {
    dependsOn: ['funding'],
    paths: /^\/(financements|candidatures|donnees|engagements|international|recherche|sources|$)/,
    tables: [
      { table: 'funding.application', french: 'title description', where: `id ${awarded}` },
      { table: 'funding.call', json: 'title rules' },
      { table: 'funding.call_version', json: 'title rules', french: 'reason' },
      { table: 'funding.decision', french: 'act reasons', where: "outcome = 'awarded'" },
      { table: 'funding.entry', french: 'act' },
      { table: 'funding.envelope', json: 'name' },
      { table: 'funding.fact_sheet', json: 'name facts' },
      { table: 'funding.fact_sheet_revision', json: 'name facts' },
      { table: 'funding.in_kind', french: 'what unit method act' },
      { table: 'funding.tranche', french: 'condition' },
    ],
  },
];

function selects({ table, pairs, json, french, sample, where = 'true' }: TextTable): RawBuilder<unknown>[] {
  const rows = sql`(select * from ${sql.table(table)} as t where ${sql.raw(where)}) as t`;
  const each = (columns: string | undefined): string[] => columns?.split(' ') ?? [];
  const longer = sample ? sql`left(${sql.id(sample)}, 300)` : sql`null::text`;
  return [
    ...each(pairs).map(
      (name) => sql`select ${sql.id(`${name}_fr`)}, ${sql.id(`${name}_en`)}, ${longer} from ${rows}`,
    ),
    ...each(french).map((name) => sql`select ${sql.id(name)}, null::text, ${longer} from ${rows}`),
    ...each(json).map(
      (name) => sql`select said ->> 'fr', said ->> 'en', null::text
        from ${rows}, jsonb_path_query(${sql.id('t', name)}, 'strict $.** ? (@.fr.type() == "string")') as said
        where said ->> 'lang' is distinct from 'en'`,
    ),
  ];
}

const readers = textGroups.map(({ dependsOn, paths, lowerCase, tables }) => ({
  paths,
  read: cached({
    dependsOn,
    load: async ({ db }: Pick<Ctx, 'db'>): Promise<FrenchTexts> => {
      const { rows } = await sql<{ fr: string; sample: string | null }>`
        select distinct fr, sample from (${sql.join(tables.flatMap(selects), sql` union all `)}) as texts (fr, en, sample)
        where fr <> '' and coalesce(en, '') in ('', fr)`.execute(db);
      const french = rows.filter(({ fr, sample }) => languageOf(`${fr} ${sample ?? ''}`) !== 'en');
      return indexFrenchTexts(french.flatMap(({ fr }) => (lowerCase ? [fr, fr.toLowerCase()] : fr)));
    },
  }),
}));

export function frenchTextsOn(ctx: Pick<Ctx, 'db'>, path: string): Promise<FrenchTexts[]> {
  return Promise.all(readers.filter(({ paths }) => paths?.test(path) ?? true).map(({ read }) => read(ctx)));
}
