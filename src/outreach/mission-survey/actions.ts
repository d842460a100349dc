// The journal is public, so its entries name no company and hold no answer.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { aboutLink, addMessages, authorAddress, newLink, storeLinks } from '#people/writes.ts';
import { missionPath, outreachPermissions } from '../core/access.rules.ts';
import { type Mission, organiserName } from '../core/model.rules.ts';
import { tripLine } from '../core/trip.messages.ts';
import { lockMission } from '../missions/actions.ts';
import { delegationWords } from '../missions/delegation.messages.ts';
import { readResults } from '../missions/queries.ts';
import type { Recipient } from '../missions/recipients.queries.ts';
import { missionSurveyWords as w } from './messages.ts';
import { readRespondents, teamIdOf } from './queries.ts';
import {
  type Answer,
  missionSurveyLinkKind,
  type Respondent,
  shownTotal,
  type Total,
  totalsOf,
} from './rules.ts';

const writers = those(outreachPermissions, 'mission.write');

function missionEvent({ slug }: Mission, what: string): JournalEvent {
  return { event: `mission.${what}`, subject: `outreach/mission/${slug}` };
}

/** A company that has not answered is asked at most once a day, unless the mail failed. */
export function dueRecipients(
  all: readonly Recipient[],
  respondents: readonly Respondent[],
  now: Date,
): Recipient[] {
  const due = respondents.filter(
    ({ answer, askedAt, isUndelivered }) =>
      !answer && (!askedAt || isUndelivered || civilDay(askedAt) < civilDay(now)),
  );
  return all.filter(({ key }) => due.some((one) => one.key === key));
}

interface Sender {
  readonly publicUrl: string;
  /** The organisation for which the questionnaire is sent. */
  readonly senderId: string | undefined;
}

async function mailLinks(
  tx: Tx,
  mission: Mission,
  recipients: readonly Recipient[],
  { publicUrl, senderId }: Sender,
  at: Date,
): Promise<void> {
  const sent = recipients.map((one) => ({ ...one, link: newLink(missionSurveyLinkKind, at) }));
  await storeLinks(
    tx,
    sent.map(({ link, key, email }) => ({
      link,
      id: newId(at),
      mission: mission.slug,
      delegate: key,
      email,
      at,
    })),
  );
  const [organiser, replyTo] = [organiserName(mission), await authorAddress(tx)];
  await addMessages(
    tx,
    sent.map(({ link, name, email, companyId, keeperId }) => ({
      ...translatedMail((lang) => {
        const url = publicUrl + addressIn(lang, `${missionPath(mission)}/bilan/${link.secret}`);
        const signature = organiser ? `\n\n${delegationWords.organisedBy[lang](organiser)}` : '';
        return {
          subject: w.subject[lang](mission.name[lang]),
          body: `${tripLine(mission, lang)}\n\n${w.body[lang](name, mission.name[lang])}\n\n${url}${signature}`,
        };
      }),
      recipient: email,
      ...(companyId && { companyId }),
      // Nobody may read another organisation's contacts among their own messages.
      ...(keeperId !== senderId && { from: 'site' as const, ...(replyTo && { replyTo }) }),
      about: aboutLink(link),
      usefulUntil: link.expiresAt,
      at,
    })),
  );
}

interface Surveyed {
  readonly mission: Mission;
  /** See `readerTeamId`. */
  readonly teamId: string | null;
}

export function askDelegates(
  ctx: Ctx,
  { mission, teamId, recipients }: Surveyed & { readonly recipients: readonly Recipient[] },
  sender: Sender,
  once: string,
): Promise<Result<null, 'NOBODY_TO_ASK' | Repeated>> {
  return runAction<null, 'NOBODY_TO_ASK'>(ctx, {
    allowed: writers,
    once,
    events: missionEvent(mission, 'surveyed'),
    work: async (tx) => {
      await lockMission(tx, mission.slug);
      const respondents = await readRespondents({ db: readOnly(tx) }, mission, teamId);
      const due = dueRecipients(recipients, respondents, ctx.now());
      if (due.length === 0) return refuse('NOBODY_TO_ASK');
      await mailLinks(tx, mission, due, sender, ctx.now());
      return ok(null);
    },
  });
}

export interface Answering {
  readonly mission: Mission;
  readonly respondent: Respondent;
  /** Of the link that the caller has checked. Null when the team types the answer. */
  readonly linkId: string | null;
}

export function saveAnswer(
  ctx: Ctx,
  { mission, respondent, linkId }: Answering,
  answer: Answer,
  once: string,
): Promise<Result<null, Repeated>> {
  const at = ctx.now();
  const signed: Ctx = linkId ? { ...ctx, author: { kind: 'link', id: linkId, mandateId: null } } : ctx;
  return runAction<null, never>(signed, {
    allowed: linkId ? everybody() : writers,
    once,
    events: missionEvent(mission, 'answered'),
    work: async (tx) => {
      await lockMission(tx, mission.slug);
      await sql`insert into outreach.mission_answer (id, mission, delegate, answer, revision, at, team_id)
        select ${newId(at)}::uuid, ${mission.slug}::text, ${respondent.key}::text, ${JSON.stringify(answer)}::jsonb,
          coalesce(max(revision), 0) + 1, ${at}::timestamptz, ${teamIdOf(mission)}::uuid
        from outreach.mission_answer where mission = ${mission.slug}`.execute(tx);
      return ok(null);
    },
  });
}

/** Records these totals as the mission's results, if they are still those that were shown. */
export function publishTotals(
  ctx: Ctx,
  { mission, teamId }: Surveyed,
  shown: readonly Total[],
  once: string,
): Promise<Result<null, 'TOTALS_CHANGED' | Repeated>> {
  const data = Object.fromEntries(shown.map((one) => [one.measure, String(one.value)]));
  return runAction<null, 'TOTALS_CHANGED'>(ctx, {
    allowed: writers,
    once,
    events: { ...missionEvent(mission, 'measured'), data },
    work: async (tx) => {
      await lockMission(tx, mission.slug);
      const reader = { ...ctx, db: readOnly(tx) };
      const respondents = await readRespondents(reader, mission, teamId);
      const totals = totalsOf(respondents, await readResults(reader, mission.slug, { withdrawn: true }));
      const ready = totals.filter((one) => one.state === 'ready').map(shownTotal);
      if (!shown.every((one) => ready.includes(shownTotal(one)))) return refuse('TOTALS_CHANGED');
      for (const { measure, value, answered } of shown) {
        const source = { name: delegationWords.coverage.fr(answered, respondents.length), url: null };
        await sql`insert into outreach.mission_result (mission, measure, value, as_of, source, answered, delegates)
          values (${mission.slug}, ${measure}, ${value}, ${civilDay(ctx.now())}, ${JSON.stringify(source)}::jsonb,
            ${answered}, ${respondents.length})`.execute(tx);
      }
      return ok(null);
    },
  });
}
