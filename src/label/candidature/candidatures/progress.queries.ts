import { type RawBuilder, sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { TermParameters } from '../../model/label-on.rules.ts';
import { isExampleLabel } from './example-label.queries.ts';
import { completenessClock, type Expectation, expectedNow } from './expected-now.rules.ts';
import { labelFactsOf, type StoredLabelFacts, selectLabelFacts } from './label-facts.queries.ts';
import { type LabelFacts, standingOn } from './shown-state.rules.ts';

/** A candidature with where it stands: who follows it, since when it is there, what is expected from whom. */
export interface FileNow {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  /** Empty when it is not known. */
  readonly carrier: string;
  readonly organisationId: string;
  readonly standing: 'historical' | 'rehearsal' | 'real';
  readonly state: CandidatureState;
  readonly label: LabelFacts;
  /** Null for a fact of the past. */
  readonly since: Date | null;
  /** The person of the office who follows it; null until completeness is accepted (LBL-08). */
  readonly contactId: string | null;
  readonly expected: readonly Expectation[];
  /** Requests that are not resolved, and among them those that wait for the team. */
  readonly open: number;
  readonly asked: number;
}

interface Row {
  readonly id: string;
  readonly slug: string;
  readonly title_fr: string;
  readonly title_en: string;
  readonly carrier: string;
  readonly organisation_id: string;
  readonly standing: FileNow['standing'];
  readonly state: CandidatureState;
  readonly since: Date | null;
  readonly clock_from: Date | null;
  readonly months: number | null;
  readonly parameters: Partial<TermParameters> | null;
  readonly label_facts: StoredLabelFacts;
  readonly contact_id: string | null;
  readonly asked: number;
  readonly answered: number;
  readonly asked_due: string | null;
  readonly is_with_office: boolean | null;
  readonly reply_by: string | null;
}

/** Somebody of the office may look at it: it was filed here. Facts of the past are read, not examined. */
export const isFiled = sql`c.standing <> 'historical' and c.known_from <> 'never' and c.state not in ('summary_received', 'invited', 'draft')
  and not ${isExampleLabel('c')}
  and (c.state not in ('abandoned', 'closed') or exists (select from label.deposit as d where d.candidature_id = c.id))`;

/** To materialize before a join: a call's content is long, and would be decompressed again for each candidature. */
export const callSummaries = sql`
  select id, slug, name_fr, name_en, content -> 'parameters' as parameters, content -> 'variants' as variants from label.edition`;

/** The months that each edition gives to check a file: read once, whatever the number of candidatures. */
export const withEditions = sql`with edition as materialized (
  select id, (content #>> '{parameters,completenessMonths}')::int as months, content -> 'parameters' as parameters
  from label.edition)`;

/** Whether the office holds the step that `decisionWaits` gives, or owes the audit's report. Without a chain, it writes. */
const isWithOffice = sql`coalesce(
  (select 'programme_office' from label.audit where candidature_id = c.id and ended_at is null
    and not exists (select from label.notice where audit_id = audit.id)),
  (select steps -> (select count(*)::int from label.decision_signature
      where decision_id = d.id and d.state = 'in_approval' and answer = 'approved'
        and version = (select max(version) from label.decision_text where decision_id = d.id)) ->> 'role'
    from label.decision as d where candidature_id = c.id and state in ('writing', 'in_approval')),
  (select steps -> 0 ->> 'role' from label.approval_chain
    where call is null or call = (select slug from label.edition where id = c.edition_id)
    order by call nulls last, version desc limit 1),
  'programme_office') = 'programme_office'`;

/** The last day to answer the latest notice of a proposed decision, or the latest audit report, if it has no answer. */
const replyBy = sql`greatest(
  (select case when not exists (select from label.reply where notice_id = n.id) then n.last_day end
    from label.reply_notice as n join label.decision as d on d.id = n.decision_id
    where d.candidature_id = c.id and d.state in ('writing', 'in_approval') order by n.version desc limit 1),
  (select case when not exists (select from label.notice_reply where notice_id = n.id) then n.reply_by end
    from label.notice as n join label.audit on audit.id = n.audit_id
    where audit.candidature_id = c.id and audit.ended_at is null order by n.version desc limit 1))`;

/** All that tells where the candidatures `c` stand, for a few of them. Comes after `withEditions`. */
export const filesNow = sql`
  c.id, c.slug, c.title_fr, c.title_en, c.carrier, c.organisation_id, c.standing, c.state, c.since, c.clock_from, waiting.*,
    (select months from edition where id = c.edition_id), (select parameters from edition where id = c.edition_id),
    ${selectLabelFacts('c')} as label_facts,
    case when c.state in ('advised', 'in_audit') then ${isWithOffice} end as is_with_office,
    case when c.state in ('advised', 'in_audit') then ${replyBy} end as reply_by,
    (select contact_id from label.contact where candidature_id = c.id and ended_at is null)
  from label.candidature as c cross join lateral (
    select count(*) filter (where state <> 'answered')::int as asked, count(*) filter (where state = 'answered')::int as answered,
      min(due) filter (where state <> 'answered') as asked_due
    from label.request where candidature_id = c.id and state <> 'resolved'
  ) as waiting`;

export function fileOf(row: Row, today: Date): FileNow {
  const { months, clock_from: from, asked, answered } = row;
  const clock = months === null ? { kind: 'none' as const } : completenessClock(from, months, today);
  const requests = { team: asked, office: answered, due: row.asked_due };
  const label = labelFactsOf(row.label_facts, row.parameters);
  const hasEnded = standingOn({ state: row.state, label }, civilDay(today)).kind === 'past_term';
  const isDecisionWithOffice = row.is_with_office === true;
  const awaitsReply = row.reply_by !== null && row.reply_by >= civilDay(today);
  return {
    ...{ id: row.id, slug: row.slug, title: { fr: row.title_fr, en: row.title_en }, carrier: row.carrier },
    ...{ organisationId: row.organisation_id, standing: row.standing, state: row.state, since: row.since },
    label,
    contactId: row.contact_id,
    expected: expectedNow(
      { state: row.state, clock, requests, hasEnded, isDecisionWithOffice, awaitsReply },
      civilDay(today),
    ),
    open: asked + answered,
    asked,
  };
}

/** Where the candidature at this address stands, for whoever may know; null when there is none. */
export function fileNow(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<FileNow | null> {
  return one(ctx, sql`c.slug = ${slug}`);
}

/** The same for the office: null too for what was never filed here. */
export function fileOnDesk(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<FileNow | null> {
  return one(ctx, sql`c.slug = ${slug} and ${isFiled}`);
}

async function one(ctx: Pick<Ctx, 'db' | 'now'>, where: RawBuilder<unknown>): Promise<FileNow | null> {
  const { rows } = await sql<Row>`${withEditions} select ${filesNow} where ${where}`.execute(ctx.db);
  return rows[0] ? fileOf(rows[0], ctx.now()) : null;
}

/** The files of one team; or, for the programme (null), every file that was sent to it. */
export async function filesInProgress(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string | null,
): Promise<FileNow[]> {
  const whose =
    organisationId === null
      ? sql`c.state not in ('invited', 'draft') and not ${isExampleLabel('c')}`
      : sql`c.organisation_id = ${organisationId}`;
  const { rows } = await sql<Row>`${withEditions} select ${filesNow}
    where c.standing <> 'historical' and c.known_from <> 'never' and c.state not in ('abandoned', 'closed') and ${whose} order by c.slug`.execute(
    ctx.db,
  );
  return rows.map((row) => fileOf(row, ctx.now()));
}

/** A team's applications that the office recorded from sources. */
export async function pastFiles(ctx: Pick<Ctx, 'db' | 'now'>, organisationId: string): Promise<FileNow[]> {
  const { rows } = await sql<Row>`${withEditions} select ${filesNow}
    where c.standing = 'historical' and c.organisation_id = ${organisationId} and not ${isWithdrawn('label/candidature', 'c.id')}
    order by c.slug`.execute(ctx.db);
  return rows.map((row) => fileOf(row, ctx.now()));
}
