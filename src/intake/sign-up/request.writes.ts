import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { addressIn, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { everybody } from '#kit/http/route-line.ts';
import { isDemoAddress, lifetimeMs } from '#people/public.ts';
import { aboutLink, addMessage, countMailboxRequest, newLink, storeLinks } from '#people/writes.ts';
import { callMailSubject } from '../core/subjects.rules.ts';
import { signUpLinkKind } from './link-kind.rules.ts';
import { type MailSite, type NewSignUp, type SignUpCall, signUpLinksPath, signUpSubject } from './rules.ts';

const validityMs = lifetimeMs(signUpLinkKind.lifetime);
/** Unconfirmed ones, for one call. */
const dailySignUpsMax = 2000;
const invitationsMax = 10;

export interface SignUpRequest {
  readonly call: SignUpCall;
  /** What the mail says above the link; `{text}` is the organisation. */
  readonly mail: Said;
  /** For a colleague's invitation: the organisation of the member who sends it. */
  readonly team?: { readonly organisationId: string };
}

/**
 * Stores a sign-up or a colleague's invitation, and mails its link. No account or organisation exists until it is confirmed, and
 * the answer is the same whether the address and the SIRET are known or not. Answers whether the manager must confirm it.
 */
export async function requestSignUp(
  hand: ActionContext,
  site: MailSite,
  { call, mail, team }: SignUpRequest,
  sent: Submitted<NewSignUp>,
): Promise<Result<boolean, Objection>> {
  const { name, email, organisation, siret } = sent.values;
  const isPlayed = site.demo && isDemoAddress(email);
  if (site.publicDemo && !isPlayed) return refuse({ field: 'email', code: 'DEMO_ADDRESS' });
  const at = hand.ctx.now();
  const unclaimed = team ? [] : ((await call.applicant.unclaimed?.(hand.ctx, organisation)) ?? []);
  const row = {
    id: newId(at),
    link: newLink(signUpLinkKind, at),
    call: call.key,
    email,
    name,
    organisation,
    siret,
    ...sent.values.abroad,
    site: sent.values.site ?? null,
    organisation_id: team?.organisationId ?? null,
    needs_approval: (site.mail !== 'smtp' && !isPlayed) || unclaimed.some((one) => one.match),
  };
  const link = `${call.linksPath ?? signUpLinksPath}/${row.link.secret}`;
  return runAction<boolean, Objection>(hand.ctx, {
    allowed: everybody(),
    once: sent.once,
    // An anonymous request leaves no entry, unless it becomes a manager's task.
    events:
      team || row.needs_approval ? { event: 'sign_up.requested', subject: signUpSubject(call, row.id) } : [],
    work: async (tx) => {
      const limit = team ? await teamLimit(tx, team.organisationId, at) : await callLimit(tx, call.key, at);
      if (limit) return refuse(limit);
      const retryAt = await countMailboxRequest(tx, email, at, { form: 'sign_up', max: 3 });
      if (retryAt) return refuse({ field: 'email', code: 'MAILBOX_LIMIT', retryAt });
      await storeLinks(tx, [row]);
      if (row.needs_approval) return ok(true);
      const texts = translatedMail((lang) => ({
        subject: callMailSubject(team ? 'joinTeam' : 'signUp', call.title)[lang],
        body: `${worded(mail, { text: organisation }, lang)}\n${hand.publicUrl}${addressIn(lang, link)}`,
      }));
      await addMessage(
        tx,
        {
          recipient: email,
          ...texts,
          ...(!team && { from: 'site' }),
          usefulUntil: row.link.expiresAt,
          about: aboutLink(row.link),
          confidential: !isPlayed,
        },
        at,
      );
      return ok(false);
    },
  });
}

async function teamLimit(tx: Tx, organisationId: string, at: Date): Promise<Objection | null> {
  const { rows } = await sql`select from intake.sign_up
    where organisation_id = ${organisationId} and confirmed_at is null and expires_at > ${at}`.execute(tx);
  return rows.length >= invitationsMax ? { field: null, code: 'TOO_MANY_INVITATIONS' } : null;
}

async function callLimit(tx: Tx, call: string, at: Date): Promise<Objection | null> {
  // A sign-up stores only its end, which is `validityMs` after it was asked.
  const { rows } = await sql<{ retryAt: Date }>`select "retryAt" from (
      select expires_at - make_interval(secs => ${validityMs / 1000}) + interval '24 hours' as "retryAt"
      from intake.sign_up where call = ${call} and confirmed_at is null) as asked
    where "retryAt" > ${at} order by "retryAt" desc offset ${dailySignUpsMax - 1} limit 1`.execute(tx);
  return rows[0] ? { field: null, code: 'CALL_LIMIT', retryAt: rows[0].retryAt } : null;
}
