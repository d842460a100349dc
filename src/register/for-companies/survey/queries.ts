import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { hasSecret, undoDays } from '#people/public.ts';
import { surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { type QuestionRow, questionnaireOfRows } from './own-questions.rules.ts';
import type { Campaign, Values } from './questions.rules.ts';

/** The latest year first. */
export async function readCampaigns(ctx: Reader): Promise<Campaign[]> {
  const { rows } = await sql<
    Omit<Campaign, 'questionnaire'> & {
      questions: QuestionRow[];
      questionnaire: Questionnaire | null;
      isMarkdown: boolean | null;
    }
  >`
    select id, year, title, message, title_en as "titleEn", message_en as "messageEn",
      closes_on::text as "closesOn", questions, questionnaire, is_markdown as "isMarkdown"
    from register.campaign where ${owned(ctx)} order by year desc`.execute(ctx.db);
  return rows.map(({ isMarkdown, ...row }) => ({
    ...row,
    message: asMarkdown(row.message, isMarkdown ? undefined : 'plain'),
    questionnaire: row.questionnaire ?? questionnaireOfRows(row.questions),
  }));
}

/** The profile that stands for the invited one, after merges. */
interface Invited {
  readonly actorId: string;
  readonly slug: string;
  readonly actorName: string;
  readonly isListed: boolean;
}

const invited = sql`a.id as "actorId", a.slug, a.name as "actorName", a.state = 'listed' as "isListed"`;

/** Joins the invitation `i` to its profile `a`. An organisation that asked to leave the register is left out. */
const withProfile: RawBuilder<unknown> = sql`join register.actor as origin on origin.id = i.actor_id
  join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id)
    and (a.state = 'listed' or a.id not in (select actor_id from register.actor_left))`;

export interface Invitation extends Invited {
  readonly id: string;
  readonly contactId: string | null;
  readonly contactName: string | null;
  readonly email: string | null;
  readonly messageId: string | null;
  /** When its last link was mailed or downloaded. */
  readonly sentAt: Date | null;
  readonly isMailed: boolean;
  /** A change of its contact's address deletes its links. */
  readonly hasLink: boolean;
  readonly isRevoked: boolean;
  /** Through any of the organisation's links. A refused answer does not count. */
  readonly hasAnswered: boolean;
}

/** All of a campaign's, or those of these profiles. */
export async function readInvitations(
  { db }: Reader,
  campaignId: string,
  actorIds?: readonly string[],
): Promise<Invitation[]> {
  const chosen = actorIds
    ? sql`i.actor_id = any(array(select id from register.actor where id = any(${actorIds}::uuid[]) or survivor_id = any(${actorIds}::uuid[])))`
    : sql`true`;
  const { rows } = await sql<Invitation>`
    select i.id, ${invited}, c.id as "contactId", c.name as "contactName", c.email, i.message_id as "messageId",
      i.sent_at as "sentAt", i.mailed as "isMailed", i.revoked_at is not null as "isRevoked",
      i.id in (select invitation_id from register.survey_link) as "hasLink",
      bool_or(i.id in (select invitation_id from register.survey_answer where state in ('waiting', 'accepted')))
        over (partition by a.id) as "hasAnswered"
    from register.survey_invitation as i ${withProfile}
    left join register.contact as c on c.id = i.contact_id and c.deleted_at is null
    where i.campaign_id = ${campaignId} and ${chosen} order by a.sort_name, a.id, c.email, i.id`.execute(db);
  return rows;
}

/** `replaced`: another answer of the same organisation is the one taken. */
export type AnswerState = 'waiting' | 'accepted' | 'refused' | 'replaced';

export interface Answer extends Invited {
  readonly id: string;
  readonly rank: number;
  readonly name: string | null;
  readonly email: string | null;
  readonly answers: Values;
  readonly confidential: Values;
  readonly logo: StoredLogo | null;
  readonly at: Date;
  /** Of several answers that wait, or that were accepted before a merge, only the latest keeps that state. */
  readonly state: AnswerState;
  readonly decisionId: string | null;
  /** Once the team has corrected it: what the company sent, and the last correction. */
  readonly original: Pick<Answer, 'answers' | 'confidential'> | null;
  readonly correctedAt: Date | null;
  readonly correctedBy: string | null;
}

/** Whether the team can still correct or accept it. */
export function awaitsDecision({ isListed, state }: Answer): boolean {
  return isListed && state !== 'accepted';
}

/** By organisation, the latest first. */
export async function readAnswers(
  { db }: Reader,
  campaignId: string,
  actorIds?: readonly string[],
): Promise<Answer[]> {
  const { rows } = await sql<Answer>`
    select r.id, r.rank::int, ${invited}, r.name, r.email, r.answers, r.confidential, r.logo, r.at, r.decision_id as "decisionId",
      r.original, r.corrected_at as "correctedAt",
      (select p.name from people.mandate as m join people.person as p on p.id = m.person_id where m.id = r.corrected_by) as "correctedBy",
      case when r.state = 'refused' or r.rank = max(r.rank) over (partition by a.id, r.state) then r.state else 'replaced' end as state
    from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id ${withProfile}
    where i.campaign_id = ${campaignId} and ${actorIds ? sql`a.id = any(${actorIds}::uuid[])` : sql`true`}
    order by a.sort_name, a.id, r.rank desc`.execute(db);
  return rows;
}

/** By organisation. */
export async function acceptedAnswers(ctx: Reader, campaignId: string): Promise<Map<string, Answer>> {
  const accepted = (await readAnswers(ctx, campaignId)).filter((one) => one.state === 'accepted');
  return new Map(accepted.map((one) => [one.actorId, one]));
}

/** Numbers of organisations, whatever the number of their contacts. */
export interface Participation {
  /** Those that were given a link which the team did not revoke, or that answered. */
  readonly invited: number;
  /** Those whose answer waits or is accepted. */
  readonly answered: number;
}

export function participation(invitations: readonly Invitation[]): Participation {
  const count = (keeps: (one: Invitation) => boolean): number =>
    new Set(invitations.filter(keeps).map((one) => one.actorId)).size;
  return {
    invited: count((one) => one.hasAnswered || (one.sentAt !== null && !one.isRevoked)),
    answered: count((one) => one.hasAnswered),
  };
}

/** By campaign, how many listed organisations have an answer that waits. */
export async function countWaitingAnswers(ctx: Reader): Promise<Map<string, number>> {
  const { rows } = await waitingAnswerCounts(ctx).execute(ctx.db);
  return new Map(rows.map(({ id, count }) => [id, count]));
}

/** An SQL value. */
export function waitingAnswerCount(ctx: Reader): RawBuilder<number> {
  return sql`(select coalesce(sum(count), 0)::int from (${waitingAnswerCounts(ctx)}) as campaign)`;
}

function waitingAnswerCounts(ctx: Reader): RawBuilder<{ id: string; count: number }> {
  return sql`select i.campaign_id as id, count(distinct a.id)::int
    from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id ${withProfile}
    where r.state = 'waiting' and a.state = 'listed' and ${owned(ctx, 'a')} group by 1`;
}

export interface SurveyLink extends Invited {
  readonly invitationId: string;
  readonly campaignId: string;
  readonly team: string;
  readonly isAccepted: boolean;
  /** False for a link that was downloaded for an organisation without one. */
  readonly hasContact: boolean;
  /** Of the person to whom the link was sent. */
  readonly contactName: string | null;
  /** Never shown: the link may have been forwarded. */
  readonly contactEmail: string | null;
  /** The last answer sent through this invitation. */
  readonly last:
    | (Pick<Answer, 'id' | 'answers' | 'confidential' | 'logo' | 'state'> & {
        readonly at: string;
        readonly isCorrected: boolean;
      })
    | null;
}

/** Null for a link that is unknown, revoked or another territory's, or whose profile is no longer listed. */
export async function findLink(ctx: Reader, token: string): Promise<SurveyLink | null> {
  const { rows } = await sql<SurveyLink>`
    select i.id as "invitationId", i.campaign_id as "campaignId", ${invited}, l.decision_id is not null as "isAccepted",
      l.contact_id is not null as "hasContact",
      (select name from register.contact where id = l.contact_id and deleted_at is null) as "contactName",
      (select email from register.contact where id = l.contact_id and deleted_at is null) as "contactEmail",
      (select name from people.organisation where id = a.territory_id) as team,
      (select to_jsonb(r) from (select id, answers, confidential, logo, state, at, original is not null as "isCorrected" from register.survey_answer
        where invitation_id = i.id order by rank desc limit 1) as r) as last
    from register.survey_link as l join register.survey_invitation as i on i.id = l.invitation_id ${withProfile}
    where ${hasSecret(surveyLinkKind, token, 'l')} and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

export interface Decision {
  readonly id: string;
  readonly verdict: 'accepted' | 'refused';
  readonly count: number;
  readonly isUndone: boolean;
  /** The change that holds the cells it wrote. */
  readonly changeId: string | null;
}

/** Null once it is too old to be undone. */
export async function findDecision(
  ctx: Pick<Ctx, 'db' | 'now'>,
  campaignId: string,
  id: string,
): Promise<Decision | null> {
  const { rows } = await sql<Decision>`
    select id, verdict, (undo -> 'count')::int as count, undone_at is not null as "isUndone",
      undo #>> '{written,changeId}' as "changeId" from register.survey_decision
    where id = ${isId(id) ? id : null}::uuid and campaign_id = ${campaignId}
      and at > ${ctx.now()}::timestamptz - make_interval(days => ${undoDays})`.execute(ctx.db);
  return rows[0] ?? null;
}

export async function isAnswered({ db }: Pick<Reader, 'db'>, campaignId: string): Promise<boolean> {
  const { rows } = await sql`select from register.survey_answer where invitation_id in (
    select id from register.survey_invitation where campaign_id = ${campaignId}) limit 1`.execute(db);
  return rows.length > 0;
}
