import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody, signedIn } from '#kit/http/route-line.ts';
import { demoAccount } from '../core/demo.queries.ts';
import { mailWords } from '../core/messages.ts';
import { isCompanyOnly, linkMinutes } from '../core/session.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { isUsableMandate } from '../core/unconfirmed.queries.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { newLink } from '../links/rules.ts';
import { storeLinks } from '../links/writes.ts';
import { signInRequestTopic } from '../waiting-mail/held.queries.ts';
import { addMessage, openSession } from '../writes.ts';
import { confirmAddress } from './confirm-address.actions.ts';
import { dayBefore, nextLinkMinutes, type UnusedLink } from './link-limit.rules.ts';
import { creationOrder, findLink, mandatesInForce, mustUseProvider } from './queries.ts';
import type { NewSession } from './writes.ts';

/** `linkHref` gives the public address of a token's page, in the reader's language. */
export interface LinkRequest {
  readonly email: string;
  readonly lang: Lang;
  /** Whether it is asked in demo mode: a demo account's link then goes to the visible outbox. */
  readonly demo?: boolean;
  readonly returnPath: string;
  readonly linkHref: (token: string) => string;
}

/**
 * Sends a sign-in link to this address when somebody has it, need not use the identity provider, and `nextLinkMinutes` allows one; otherwise nothing.
 * Answers nothing, and does the same work in every case, so that nobody learns whether an address is known.
 * No journal row: nobody is identified yet, and a public row would tell what the page keeps quiet. The use is journalled.
 */
export async function requestSignInLink(ctx: Ctx, request: LinkRequest): Promise<void> {
  const at = ctx.now();
  const w = inLang(mailWords, request.lang);
  await runAction<null, 'NO_LINK'>(ctx, {
    allowed: everybody(),
    // A key would be kept for known addresses only, and a repeat would then be faster for them.
    once: null,
    events: [],
    work: async (tx) => {
      const person = await lockPerson(tx, request.email);
      const minutes = nextLinkMinutes(await unusedLinks(tx, person?.id ?? newId(at), dayBefore(at)), at);
      const isOff = await mustUseProvider({ ...ctx, db: readOnly(tx) }, person?.id ?? newId(at));
      const link = newLink(signInLinkKind, at, { minutes: minutes ?? linkMinutes });
      const demo = request.demo === true && person?.demo === true;
      await addMessage(
        tx,
        {
          recipient: request.email,
          from: 'site',
          subject: w.linkSubject,
          body: w.linkBody(request.linkHref(link.secret), minutes ?? linkMinutes),
          usefulUntil: link.expiresAt,
          confidential: !demo,
          about: mailAbout(signInRequestTopic, ''),
        },
        at,
      );
      // Undone here: the message written above goes with the refusal.
      if (!person || minutes === null || isOff) return refuse('NO_LINK');
      await storeLinks(tx, [
        { link, person_id: person.id, return_path: request.returnPath, demo, created_at: at },
      ]);
      return ok(null);
    },
  });
}

/** Two requests at once wait here for each other: without the lock both would count four links. */
function lockPerson(tx: Tx, email: string): Promise<{ id: string; demo: boolean } | undefined> {
  return tx
    .withTables<PeopleTables>()
    .selectFrom('people.person as person')
    .select(['id', demoAccount('person').as('demo')])
    .where('email', '=', email)
    .forUpdate()
    .executeTakeFirst();
}

function unusedLinks(tx: Tx, personId: string, since: Date): Promise<UnusedLink[]> {
  return tx
    .withTables<PeopleTables>()
    .selectFrom('people.sign_in_link as link')
    .leftJoin('people.sign_in_link_use as use', 'use.token_hash', 'link.token_hash')
    .select(['link.created_at as createdAt', 'link.expires_at as expiresAt'])
    .where('link.person_id', '=', personId)
    .where('link.created_at', '>', since)
    .where('use.used_at', 'is', null)
    .execute();
}

export type LinkRefusal = 'LINK_UNKNOWN' | 'LINK_EXPIRED' | 'LINK_USED';

const refusalOf = { used: 'LINK_USED', expired: 'LINK_EXPIRED' } as const;

/**
 * Opens a session with a sign-in link, once. That it is once is the primary key of the use, never a look before: of two
 * browsers pressing together, one gets in. Answers the session's token and the local path to go to.
 */
export async function useSignInLink(
  ctx: Ctx,
  linkToken: string,
  demoMode = false,
  device: string | null = null,
  lang?: Lang,
  asksToStay = false,
): Promise<Result<{ sessionToken: string; returnPath: string; extended: boolean }, LinkRefusal>> {
  const link = await findLink(ctx, linkToken, demoMode);
  if (!link) return refuse('LINK_UNKNOWN');
  if (link.state !== 'open') return refuse(refusalOf[link.state]);
  const { hash, personId, demo, returnPath } = link;
  const extended = asksToStay && isCompanyOnly(await mandatesInForce(ctx, personId));
  const opened = await signIn<LinkRefusal>(
    ctx,
    { personId, demo, device, lang, extended, method: link.administrator ? 'administrator_link' : 'link' },
    async (tx) => {
      await tx
        .withTables<PeopleTables>()
        .insertInto('people.sign_in_link_use')
        .values({ token_hash: hash, used_at: ctx.now() })
        .execute();
      if (link.copied) return ok([]);
      return ok(
        await confirmAddress(tx, personId, { at: ctx.now(), isSignedIn: ctx.author.id === personId }),
      );
    },
    { sign_in_link_used_once: 'LINK_USED' },
  );
  return opened.ok ? ok({ sessionToken: opened.value, returnPath, extended }) : opened;
}

/**
 * Opens and journals a session for an identified person, and answers its token. `useProof` runs first in the same
 * transaction: it uses up the link or the challenge, and answers any other events to journal.
 */
export async function signIn<Refusal>(
  ctx: Ctx,
  session: Omit<NewSession, 'mandateId'> & Required<Pick<NewSession, 'method'>>,
  useProof: (tx: Tx) => Promise<Result<readonly JournalEvent[], Refusal>>,
  constraints: Readonly<Record<string, Refusal>> = {},
): Promise<Result<string, Refusal>> {
  const { personId, method } = session;
  const mandateId = await firstMandate(ctx, personId);
  const opened = { event: 'session.opened', subject: `people/person/${personId}`, data: { by: method } };
  const done = await runAction<{ token: string; events: readonly JournalEvent[] }, Refusal>(
    { ...ctx, author: { kind: 'person', id: personId, mandateId } },
    {
      allowed: everybody(),
      once: null,
      events: ({ events }) => [...events, opened],
      work: async (tx) => {
        const used = await useProof(tx);
        if (!used.ok) return used;
        const at = ctx.now();
        await tx
          .withTables<PeopleTables>()
          .deleteFrom('people.session')
          .where('person_id', '=', personId)
          .where('expires_at', '<=', at)
          .execute();
        return ok({ token: await openSession(tx, { ...session, mandateId }, at), events: used.value });
      },
      constraints,
    },
  );
  return done.ok ? ok(done.value.token) : done;
}

/** The oldest mandate in force: the one to act under until the person chooses another. */
async function firstMandate(ctx: Ctx, personId: string): Promise<string | null> {
  const today = civilDay(ctx.now());
  const mandate = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .select('id')
    .where('person_id', '=', personId)
    .where('starts_on', '<=', today)
    .where(isUsableMandate)
    .where((where) => where.or([where('ends_on', 'is', null), where('ends_on', '>', today)]))
    .orderBy('starts_on')
    .orderBy(creationOrder)
    .executeTakeFirst();
  return mandate?.id ?? null;
}

/** Changes the mandate under which this session acts. A mandate that is not the viewer's own, or is over, is NOT_FOUND. */
export async function chooseMandate(
  ctx: Ctx,
  viewer: Viewer,
  input: { sessionToken: string; mandateId: string },
): Promise<Result<null, 'NOT_FOUND'>> {
  const mandate = viewer.mandates.find((one) => one.id === input.mandateId);
  if (!mandate || viewer.personId === null) return refuse('NOT_FOUND');
  const event = {
    event: 'mandate.chosen',
    subject: `people/person/${viewer.personId}`,
    data: { mandate: mandate.id },
  };
  return runAction(ctx, {
    allowed: signedIn(),
    once: null,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<PeopleTables>()
        .updateTable('people.session')
        .set({ mandate_id: mandate.id })
        .where('token_hash', '=', sha256(input.sessionToken))
        .execute();
      return ok(null);
    },
  });
}

/** Ends this session at once, on the server too: a copied cookie opens nothing afterwards. */
export async function leaveSession(ctx: Ctx, viewer: Viewer, sessionToken: string): Promise<void> {
  if (viewer.personId === null) return;
  const event = { event: 'session.closed', subject: `people/person/${viewer.personId}` };
  await runAction<null, never>(ctx, {
    allowed: signedIn(),
    once: null,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<PeopleTables>()
        .deleteFrom('people.session')
        .where('token_hash', '=', sha256(sessionToken))
        .execute();
      return ok(null);
    },
  });
}

/** Ends one of this person's other sessions, or all of them when `sessionId` is null. */
export async function endOtherSessions(
  ctx: Ctx,
  input: { readonly personId: string; readonly sessionToken: string; readonly sessionId: string | null },
): Promise<void> {
  const { personId, sessionId } = input;
  await runAction<number, never>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'session.revoked', subject: `people/person/${personId}`, data: { count } },
    work: async (tx) => {
      const ended = await tx
        .withTables<PeopleTables>()
        .deleteFrom('people.session')
        .where('person_id', '=', personId)
        .where('token_hash', '<>', sha256(input.sessionToken))
        .$if(sessionId !== null, (query) => query.where('id', '=', sessionId))
        .returning('id')
        .execute();
      return ok(ended.length);
    },
  });
}
