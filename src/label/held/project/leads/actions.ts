import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { linkIn, type MailText, translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { addressesOfHolders } from '#people/public.ts';
import { aboutLink, addMessage, newLink, revokeLinksWhere, storeLinks } from '#people/writes.ts';
import { holdCandidature } from '../../../candidature/candidatures/locks.queries.ts';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { type NewsContent, noNews } from '../../../model/progress.rules.ts';
import { writeNews } from '../news.actions.ts';
import { requestPath } from '../paths.rules.ts';
import { leadLinkKind, leadLinkPath } from './link-kind.rules.ts';
import { leadWords as w } from './messages.ts';
import type { AskedAction, LeadRequest } from './queries.ts';

const team = those(supportPermissions, 'commitment.manage');

function eventOf(event: string, { candidature, progress }: AskedAction): JournalEvent {
  return { event, subject: `label/draft/${candidature.id}`, data: { action: progress.action.id } };
}

export async function mailTeam(
  ctx: Ctx,
  tx: Tx,
  to: Candidature,
  text: (lang: Lang) => MailText,
): Promise<void> {
  const roles = ['territory_lead', 'territory_editor'] as const;
  const holders = await addressesOfHolders({ ...ctx, db: readOnly(tx) }, [to.organisationId], roles);
  const from = { role: 'territory_lead', organisationId: to.organisationId } as const;
  for (const recipient of new Set(holders.map(({ email }) => email)))
    await addMessage(tx, { recipient, ...translatedMail(text), from }, ctx.now());
}

interface Sending {
  readonly email: string;
  readonly lang: Lang;
  readonly publicUrl: string;
  readonly once: string;
}

/** Replaces a request that has no answer. Gives the link's secret, which is not stored. The caller has checked that the plan is the team's. */
export function askLead(
  ctx: Ctx,
  asked: AskedAction,
  sending: Sending,
): Promise<Result<string, 'ANSWER_WAITING' | Repeated>> {
  const { candidature, progress, year } = asked;
  const { id: actionId, title } = progress.action;
  const at = ctx.now();
  const link = newLink(leadLinkKind, at);
  return runAction<string, 'ANSWER_WAITING'>(ctx, {
    allowed: team,
    once: sending.once,
    events: eventOf('plan_request.sent', asked),
    work: async (tx) => {
      await holdCandidature(tx, candidature.id);
      const earlier = sql`candidature_id = ${candidature.id} and subject_id = ${actionId} and status = 'asked'`;
      await revokeLinksWhere(tx, leadLinkKind, earlier, at);
      await sql`update label.plan_news set status = 'withdrawn' where ${earlier}`.execute(tx);
      const row = {
        id: newId(at),
        candidature_id: candidature.id,
        kind: 'action',
        subject_id: actionId,
        year,
        at,
      };
      await storeLinks(tx, [
        { link, ...row, status: 'asked', day: civilDay(at), recipient_email: sending.email },
      ]);
      const mail = translatedMail((lang) => {
        const request = w.request[lang](candidature.title[lang], formatDay(link.expiresAt, lang));
        const subject = w.question[lang](title);
        return {
          subject,
          body: `${subject}\n\n${request}\n\n${linkIn(lang, sending.publicUrl + leadLinkPath(link.secret))}`,
        };
      }, sending.lang);
      await addMessage(
        tx,
        { recipient: sending.email, ...mail, about: aboutLink(link), usefulUntil: link.expiresAt },
        at,
      );
      return ok(link.secret);
    },
    constraints: { plan_request_once: 'ANSWER_WAITING' },
  });
}

/** Null once it is closed. */
async function lockRequest(tx: Tx, { candidature, request }: AskedAction): Promise<LeadRequest | null> {
  await holdCandidature(tx, candidature.id);
  const { rows } = await sql<Pick<LeadRequest, 'status'>>`select status from label.plan_news
    where id = ${request?.id ?? null}::uuid and status in ('asked', 'waiting')`.execute(tx);
  return request && rows[0] ? { ...request, ...rows[0] } : null;
}

/** The caller has checked the link. The team is told of the first answer only. */
export function answerRequest(
  ctx: Ctx,
  asked: AskedAction,
  { news, publicUrl }: { readonly news: NewsContent; readonly publicUrl: string },
): Promise<Result<null, 'REQUEST_CLOSED'>> {
  const { candidature, progress, request: linked } = asked;
  const author = { kind: 'link', id: linked?.id ?? '', mandateId: null } as const;
  return runAction<null, 'REQUEST_CLOSED'>(
    { ...ctx, author },
    {
      allowed: everybody(),
      once: null,
      events: eventOf('plan_answer.given', asked),
      work: async (tx) => {
        const request = await lockRequest(tx, asked);
        if (!request) return refuse('REQUEST_CLOSED');
        await writeNews(tx, candidature.id, ctx.now(), { ...request, ...news, status: 'waiting' });
        if (request.status === 'asked')
          await mailTeam(ctx, tx, candidature, (lang) => ({
            subject: `${w.review[lang]} (${progress.action.title})`,
            body: `${w.review[lang]}.\n\n${linkIn(lang, publicUrl + requestPath(candidature.slug, progress.action.id))}`,
          }));
        return ok(null);
      },
    },
  );
}

/** Accepts the answer as `news`, dated today. With null, refuses it or withdraws the request. The link no longer opens. */
export function closeRequest(
  ctx: Ctx,
  asked: AskedAction,
  news: NewsContent | null,
): Promise<Result<null, 'REQUEST_CLOSED'>> {
  const at = ctx.now();
  const ending = asked.request?.status === 'waiting' ? 'plan_answer.refused' : 'plan_request.withdrawn';
  return runAction<null, 'REQUEST_CLOSED'>(ctx, {
    allowed: team,
    once: null,
    events: eventOf(news ? 'plan_answer.accepted' : ending, asked),
    work: async (tx) => {
      const request = await lockRequest(tx, asked);
      if (!request || (news && request.status !== 'waiting')) return refuse('REQUEST_CLOSED');
      const status = news ? 'accepted' : 'withdrawn';
      await writeNews(tx, asked.candidature.id, at, {
        ...request,
        ...(news ?? noNews),
        status,
        day: civilDay(at),
      });
      await revokeLinksWhere(tx, leadLinkKind, sql`id = ${request.id}`, at);
      return ok(null);
    },
  });
}
