import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import {
  aboutLink,
  addMessage,
  countMailboxRequest,
  forgetRecipients,
  newLink,
  retractMessages,
  storeLinks,
} from '#people/writes.ts';
import { legalStandings } from '#sirene/public.ts';
import { readShownLinks } from '../actors/links.queries.ts';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { claimLinkKind } from '../core/link-kinds.rules.ts';
import { livingPermissions } from '../core/permissions.ts';
import type { LivingTables } from '../model/tables.ts';
import type { CorrectionKind } from '../model/updates.rules.ts';
import { perimeterCodes } from '../places/perimeter.queries.ts';
import { claimMailWords } from './claims.messages.ts';
import {
  type AddressFaultCode,
  addressFaults,
  dayBefore,
  linksPerActorMax,
  ownDomain,
} from './claims.rules.ts';
import { findClaim } from './corrections.queries.ts';
import { type AskedChange, type CorrectionFault, reasonMax } from './corrections.rules.ts';
import { storeCorrection } from './corrections.writes.ts';
import { answerText, type PageAnswers, readPageEdit } from './page-answers.rules.ts';
import { decisionUndone } from './undone.messages.ts';

/**
 * Contacts that served or never will: the link expired and nothing came, or the correction is answered. The only personal data of
 * the module; who is waited for by nobody is forgotten.
 */
const over = (at: Date) => sql`
  select contact.claim_id from register.claim_contact as contact
  join register.claim as claim on claim.id = contact.claim_id
  left join register.correction as correction on correction.claim_id = claim.id
  where ((correction.id is null and claim.expires_at <= ${at}::timestamptz)
    or exists (select from register.correction_answer as answer where answer.correction_id = correction.id))
    and not exists (select from register.waiting_fact_request as request where request.claim_id = claim.id)`;

/** Messages that wait for nothing any more but to be forgotten. */
const messages = sql`select message.message_id, message.claim_id from register.claim_message as message
  where not exists (select from register.claim_contact as contact where contact.claim_id = message.claim_id)`;

export async function somethingToErase(db: ReadDb, at: Date): Promise<boolean> {
  const { rows } = await sql<{ some: boolean }>`
    select exists (${over(at)}) or exists (${messages}) as some`.execute(db);
  return rows[0]?.some === true;
}

/** What the mail that answers a claim, or one of its requests, announces. */
export function answerKey(id: string): string {
  return `register/answer/${id}`;
}

/** The correction's address is forgotten as the answer's is. Once that one is, nobody can be told. */
export async function retractAnswer(
  tx: Tx,
  { id, claimId }: { readonly id: string; readonly claimId: string },
  at: Date,
): Promise<void> {
  const messageIds = await retractMessages(tx, [answerKey(id)], decisionUndone, at);
  await sql`insert into register.claim_message (message_id, claim_id)
    select unnest(${messageIds}::uuid[]), ${claimId}::uuid`.execute(tx);
}

/** Erases those contacts, and takes their address off the messages that left. */
export async function eraseContacts(tx: Tx, at: Date): Promise<void> {
  await sql`delete from register.claim_contact where claim_id in (${over(at)})`.execute(tx);
  const { rows } = await sql<{ message_id: string }>`${messages}`.execute(tx);
  const forgotten = await forgetRecipients(
    tx,
    rows.map((row) => row.message_id),
  );
  if (forgotten.length === 0) return;
  await sql`delete from register.claim_message where message_id = any(${forgotten}::uuid[])`.execute(tx);
}

/**
 * Forgets the addresses of those who claimed a profile, once nobody waits for them: called as messages are delivered. No journal
 * row: it would tell when somebody claimed, which pages keep quiet.
 */
export async function eraseClaimContacts(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  if (!(await somethingToErase(ctx.db, at))) return;
  await runAction<null, never>(ctx, {
    allowed: those(livingPermissions, 'correction.answer'),
    once: null,
    events: [],
    work: async (tx) => {
      await eraseContacts(tx, at);
      return ok(null);
    },
  });
}

export interface ClaimRequest {
  readonly slug: string;
  readonly email: string;
  /** The person says that the team has this address, which may then be of any domain. */
  readonly saysKnown?: boolean;
  readonly lang: Lang;
  readonly once: string;
  /** The public address of a secret's page, in the reader's language. */
  readonly linkHref: (token: string) => string;
}

export type ClaimRefusal =
  { readonly code: AddressFaultCode } | { readonly code: 'MAILBOX_LIMIT'; readonly retryAt: Date };

/**
 * Sends a personal link to who claims a profile, when the address is of the domain of its own website. Beyond the profile's daily
 * limit nothing leaves, and the answer is the same: nobody learns whether somebody claimed it before. No journal row, for the same
 * reason; what comes by the link is journalled.
 */
export async function requestClaim(
  ctx: Ctx,
  given: ClaimRequest,
): Promise<Result<null, ClaimRefusal | Repeated>> {
  const actor = found(await shownActor(ctx.db, given.slug));
  const own = ownDomain(actor.website);
  const email = given.email.trim().toLowerCase();
  const faults = addressFaults(email, given.saysKnown ? null : own);
  if (faults.length > 0) return refuse(...faults.map((code) => ({ code })));
  const isOutside = addressFaults(email, own).length > 0;
  // The answer is the same for an unknown address, so that nobody learns who is a contact.
  const getsLink = !isOutside || (await isContact(ctx.db, actor.id, email));
  const at = ctx.now();
  return runAction<null, ClaimRefusal>(ctx, {
    allowed: everybody(),
    once: given.once,
    events: [],
    work: async (tx) => {
      const retryAt = await countMailboxRequest(tx, email, at, { form: 'claim', max: 3 });
      if (retryAt !== null) return refuse({ code: 'MAILBOX_LIMIT', retryAt } as const);
      await eraseContacts(tx, at);
      if ((await countLinks(tx, actor.id, at)) < linksPerActorMax && getsLink)
        await sendLink(tx, actor, own === null || isOutside ? 'none' : 'own_domain', { ...given, email }, at);
      return ok(null);
    },
  });
}

async function isContact(db: ReadDb, actorId: string, email: string): Promise<boolean> {
  const { rows } = await sql`select 1 from register.contact
    where email = ${email} and deleted_at is null and register.survivor(actor_id) = ${actorId}::uuid`.execute(
    db,
  );
  return rows.length > 0;
}

/** Two requests at once wait here for each other: without the lock both would count one link less. */
async function countLinks(tx: Tx, actorId: string, at: Date): Promise<number> {
  await sql`select id from register.actor where id = ${actorId}::uuid for update`.execute(tx);
  const { rows } = await sql<{ count: number }>`
    select count(*)::int from register.claim where actor_id = ${actorId}::uuid and reopens is null and proof <> 'account' and at > ${dayBefore(at)}`.execute(
    tx,
  );
  return rows[0]?.count ?? 0;
}

async function sendLink(
  tx: Tx,
  actor: ShownActor,
  proof: 'own_domain' | 'none',
  { email, lang, linkHref }: ClaimRequest,
  at: Date,
): Promise<void> {
  const db = tx.withTables<LivingTables>();
  const [id, link] = [newId(at), newLink(claimLinkKind, at)];
  await storeLinks(tx, [{ link, id, actor_id: actor.id, proof, lang, at }]);
  await db.insertInto('register.claim_contact').values({ claim_id: id, email, at }).execute();
  const w = inLang(claimMailWords, lang);
  const message = {
    recipient: email,
    from: 'site' as const,
    subject: w.linkSubject(actor.name),
    body: w.linkBody(actor.name, linkHref(link.secret), formatDay(link.expiresAt, lang)),
    usefulUntil: link.expiresAt,
    about: aboutLink(link),
  };
  const messageId = await addMessage(tx, message, at);
  await db.insertInto('register.claim_message').values({ message_id: messageId, claim_id: id }).execute();
}

export type SendFault =
  | CorrectionFault
  | { readonly field: 'siren'; readonly code: 'SIREN_IS_PERSON' }
  | { readonly field: null; readonly code: 'ALREADY_DONE' | 'LINK_GONE' };

export interface GivenCorrection {
  readonly slug: string;
  readonly token: string;
  readonly kind: CorrectionKind;
  readonly answers: PageAnswers;
  readonly once: string;
}

/**
 * Sends what an actor asks through its personal link, once: facts to correct, the word that all is right, or the wish to leave.
 * Nothing of the profile changes until the team answers. The journal's author is the claim, not a person.
 */
export async function sendCorrection(ctx: Ctx, given: GivenCorrection): Promise<Result<string, SendFault>> {
  const at = ctx.now();
  const claim = found(await findClaim(ctx.db, given.slug, given.token, at));
  const gone = { field: null, code: 'LINK_GONE' } as const;
  const actor = await shownActor(ctx.db, given.slug);
  if (claim.door !== 'open' || actor === null) return { ok: false, refusals: [gone] };
  const reason = cleanCell(answerText(given.answers, 'reason')).text;
  const page = { facts: actor.facts, links: await readShownLinks(ctx.db, actor.id) };
  const read = readPageEdit(given.answers, page, await perimeterCodes(ctx));
  const isUnchanged = read.changes.length + read.faults.length === 0;
  const faults: SendFault[] =
    given.kind === 'corrects'
      ? isUnchanged
        ? [{ field: null, code: 'NOTHING_CHANGED' }]
        : [...read.faults, ...(await personFaults(ctx, read.changes))]
      : reason.length > reasonMax
        ? [{ field: 'reason', code: 'TEXT_TOO_LONG' }]
        : [];
  if (faults.length > 0) return { ok: false, refusals: faults };
  const changes = given.kind === 'corrects' ? read.changes : [];
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: claim.id, mandateId: null } };
  const id = newId(at);
  const event = {
    event: 'correction.sent',
    subject: `register/actor/${claim.actorId}`,
    data: { correction: id, kind: given.kind, fields: changes.map((one) => one.field) },
  };
  return runAction<string, SendFault>(signed, {
    allowed: everybody(),
    once: given.once,
    events: event,
    work: async (tx) => {
      await storeCorrection(
        tx,
        { id, claim_id: claim.id, actor_id: claim.actorId, kind: given.kind, reason, at },
        changes,
      );
      return ok(id);
    },
    constraints: { correction_once: gone },
  });
}

/** No natural person enters by a form that anybody at a domain can fill in (CADA 20232868). */
export async function personFaults(ctx: Ctx, changes: readonly AskedChange[]): Promise<SendFault[]> {
  const siren = changes.find((one) => one.field === 'siren')?.after;
  if (typeof siren !== 'string') return [];
  const standing = (await legalStandings(ctx, [siren])).get(siren);
  return standing === 'natural_person' ? [{ field: 'siren', code: 'SIREN_IS_PERSON' }] : [];
}
