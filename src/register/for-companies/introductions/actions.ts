// The team's approval. The journal is public: its entries name neither the organisation nor a person.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { addMessages, type Message, retractMessages } from '#people/writes.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { replyWords } from '../submissions/messages.ts';
import { type LinkMail, requestMails, retractRequests, sendMails, toVisitor } from './mail.actions.ts';
import { decisionMail, forwardedMail, mailWords, nameForVisitor } from './mail.messages.ts';
import {
  addresseesOf,
  introductionsById,
  introductionsWhere,
  lockIntroductions,
  type Recipient,
  recipientsOf,
} from './queries.ts';
import { hasSender, introductionKeys, type MailSite, type WithSender } from './rules.ts';
import { unansweredTopic } from './unanswered.queries.ts';

interface Decision {
  readonly state: 'forwarded' | 'declined';
  readonly ids: readonly string[];
  /** The contact chosen for a single request. Otherwise each goes to its organisation's usual recipients. */
  readonly contactId: string | null;
  /** Added to the reply; null to send no reply. */
  readonly note: string | null;
  readonly site: MailSite;
  readonly signature: Said;
  /** Gives no address: replies to a forwarded request go to whoever made it. */
  readonly forwardSignature: Said;
  readonly once: string;
}

type Addressees = (row: WithSender) => readonly Recipient[];

function signed(ending: string, ...parts: string[]): string {
  return [...parts, `-- \n${ending}`].filter(Boolean).join('\n\n');
}

/** For a request whose address nobody confirmed: the contact gets that address, and replies directly. */
function directMails(row: WithSender, addressees: Addressees, decision: Decision): Message[] {
  const { state, note, signature, forwardSignature } = decision;
  const { email, lang } = row.sender;
  const w = inLang(mailWords, lang);
  const forwarded = translatedMail((own) => {
    const { subject, body } = forwardedMail(row, own);
    return { subject, body: signed(forwardSignature[own], body) };
  });
  const about = mailAbout(unansweredTopic, row.id);
  const mails = addressees(row).map(
    (contact): Message => ({
      ...forwarded,
      recipient: contact.email,
      replyTo: email,
      confidential: true,
      about,
      announces: introductionKeys([row.id], 'company'),
    }),
  );
  if (note === null) return mails;
  const body = signed(signature[lang], replyWords.hello[lang], w[state], note);
  const announces = introductionKeys([row.id], 'visitor');
  return [...mails, { recipient: email, subject: w.subject(nameForVisitor(row, lang)), body, announces }];
}

/** For confirmed requests: each company is asked, and each visitor gets one notice. */
function linkMails(
  rows: readonly WithSender[],
  addressees: Addressees,
  { state, note }: Decision,
): LinkMail[] {
  const notices = [...Map.groupBy(rows, (row) => row.requestId).values()].flatMap((own) =>
    own[0] && note !== null
      ? {
          ...toVisitor(own[0], decisionMail(own, state === 'forwarded', note), own),
          announces: introductionKeys(
            own.map((row) => row.id),
            'visitor',
          ),
        }
      : [],
  );
  return [...rows.flatMap((row) => requestMails(row, addressees(row))), ...notices];
}

type Refusal = 'NOTHING_TO_DECIDE' | 'NO_RECIPIENT';

interface Decided {
  readonly id: string;
  readonly decidedIds: readonly string[];
}

/** A request that has nobody to be forwarded to stays in the queue. */
export function decideIntroductions(
  ctx: Ctx,
  decision: Decision,
): Promise<Result<Decided, Refusal | Repeated>> {
  const { state, ids, contactId, site, once } = decision;
  const at = ctx.now();
  const id = newId(at);
  return runAction<Decided, Refusal>(ctx, {
    allowed: editors,
    once,
    events: { event: `introductions.${state}`, subject: `register/introduction/${id}` },
    work: async (tx) => {
      const reader = await lockIntroductions(tx, ctx);
      const waiting = (await introductionsById(reader, ids))
        .filter(hasSender)
        .filter((one) => one.state === 'waiting');
      if (waiting.length === 0) return refuse('NOTHING_TO_DECIDE');
      const recipients = state === 'forwarded' ? await recipientsOf(reader, waiting) : null;
      const addressees: Addressees = (row) => (recipients ? addresseesOf(row, recipients, contactId) : []);
      const decided = waiting.filter((one) => state === 'declined' || addressees(one).length > 0);
      if (decided.length === 0) return refuse('NO_RECIPIENT');
      await sql`update register.introduction set state = ${state}, decided_at = ${at}, decision = ${id}
        where id = any(${decided.map((one) => one.id)}::uuid[])`.execute(tx);
      const direct = site.mail === 'none' ? [] : decided.filter((one) => !one.isConfirmed);
      await addMessages(
        tx,
        direct.flatMap((one) => directMails(one, addressees, decision)).map((mail) => ({ ...mail, at })),
      );
      const confirmed = decided.filter((one) => one.isConfirmed);
      await sendMails(tx, ctx, site, linkMails(confirmed, addressees, decision));
      return ok({ id, decidedIds: decided.map((one) => one.id) });
    },
  });
}

type ReopenRefusal = 'ALREADY_DONE' | 'ALREADY_ANSWERED';

/** What a company has answered since, or the visitor has withdrawn, stays as it is. Answers the names of those that answered. */
export function reopenIntroductions(ctx: Ctx, decision: string): Promise<Result<string[], ReopenRefusal>> {
  return runAction<string[], ReopenRefusal>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'introductions.reopened', subject: `register/introduction/${newId(ctx.now())}` },
    work: async (tx) => {
      const rows = await introductionsWhere(await lockIntroductions(tx, ctx), sql`i.decision = ${decision}`);
      const answered = rows.filter((one) => one.answer !== null).map((one) => one.company);
      const ids = rows
        .filter((one) => one.answer === null && one.state !== 'withdrawn' && hasSender(one))
        .map((one) => one.id);
      if (ids.length === 0) return refuse(answered.length > 0 ? 'ALREADY_ANSWERED' : 'ALREADY_DONE');
      await sql`update register.introduction set state = 'waiting', decided_at = null, decision = null,
          reminded_at = null, closed_at = null
        where id = any(${ids}::uuid[])`.execute(tx);
      await retractMessages(tx, introductionKeys(ids, 'visitor'), mailWords.reopened, ctx.now());
      await retractRequests(tx, ids, ctx.now());
      return ok(answered);
    },
  });
}
