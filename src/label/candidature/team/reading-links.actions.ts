import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { linkIn, translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { aboutLink, addMessage, newLink, storeLinks } from '#people/writes.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import type { CandidatureTables } from '../../model/tables.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { readingLinkKind } from './link-kind.rules.ts';
import { readingLinkTopic } from './mail-topic.queries.ts';
import { teamWords } from './messages.ts';
import type { ReaderInvited } from './rules.ts';

type Lending = ReaderInvited & {
  readonly slug: string;
  readonly once: string;
  readonly lang: Lang;
  /** The public address of a secret. */
  readonly linkTo: (secret: string) => string;
};

/** Opens the draft to a guest who only reads, for some days. Answers the secret, given this once: its hash alone is kept. */
export async function lendDraft(
  ctx: Ctx,
  viewer: Viewer,
  { slug, reader, readerEmail, days, once, lang, linkTo }: Lending,
): Promise<Result<string, Repeated>> {
  const { id: candidatureId } = await ownCandidature(ctx, viewer, slug);
  const { title } = present(await findCandidature(ctx, slug), 'an owned candidature exists');
  const at = ctx.now();
  const id = newId(at);
  const link = newLink(readingLinkKind, at, { days });
  const { secret, expiresAt } = link;
  return runAction<string>(ctx, {
    allowed: those(labelPermissions, 'candidature.lend'),
    once,
    events: { event: 'draft.lent', subject: `label/draft/${candidatureId}`, data: { link: id, days } },
    work: async (tx) => {
      await storeLinks(tx, [{ link, id, candidature_id: candidatureId, ...signature(viewer, at) }]);
      const mail = translatedMail((each) => {
        const w = inLang(teamWords, each);
        const body = w.readerBody(title[each], formatDay(expiresAt, each), linkIn(each, linkTo(secret)));
        return { subject: w.readerSubject(title[each]), body };
      }, lang);
      const message = {
        recipient: readerEmail,
        ...mail,
        about: [aboutLink(link), mailAbout(readingLinkTopic, id)],
      };
      const messageId = await addMessage(tx, { ...message, usefulUntil: expiresAt }, at);
      await tx
        .withTables<CandidatureTables>()
        .insertInto('label.reading_recipient')
        .values({ link_id: id, message_id: messageId, reader })
        .execute();
      return ok(secret);
    },
  });
}

/** Closes a reading link before its time. Closed already: nothing changes. */
export async function closeReading(
  ctx: Ctx,
  viewer: Viewer,
  { slug, linkId }: { readonly slug: string; readonly linkId: string },
): Promise<void> {
  const { id: candidatureId } = await ownCandidature(ctx, viewer, slug);
  const event = {
    event: 'draft.taken_back',
    subject: `label/draft/${candidatureId}`,
    data: { link: linkId },
  };
  await runAction<null, 'CLOSED'>(ctx, {
    allowed: those(labelPermissions, 'candidature.lend'),
    once: null,
    events: event,
    work: async (tx) => {
      const link = isId(linkId) ? await findLink(tx, candidatureId, linkId) : undefined;
      if (!link) throw new Stop('NOT_FOUND');
      await tx
        .withTables<CandidatureTables>()
        .insertInto('label.reading_end')
        .values({ link_id: linkId, ...signature(viewer, ctx.now()) })
        .execute();
      return ok(null);
    },
    constraints: { reading_ended_once: 'CLOSED' },
  });
}

/** Notes the first time that a guest follows the link, signed by the link itself. */
export async function openReading(ctx: Ctx, linkId: string, candidatureId: string): Promise<void> {
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: linkId, mandateId: null } };
  const event = { event: 'draft.read', subject: `label/draft/${candidatureId}`, data: { link: linkId } };
  await runAction<null, 'OPENED'>(signed, {
    allowed: everybody(),
    once: null,
    events: event,
    work: async (tx) => {
      const added = await tx
        .withTables<CandidatureTables>()
        .insertInto('label.reading_opening')
        .values({ link_id: linkId, at: ctx.now() })
        .onConflict((conflict) => conflict.doNothing())
        .returning('link_id')
        .executeTakeFirst();
      return added ? ok(null) : refuse('OPENED');
    },
  });
}

function findLink(tx: Tx, candidatureId: string, linkId: string) {
  return tx
    .withTables<CandidatureTables>()
    .selectFrom('label.reading_link')
    .select('id')
    .where('id', '=', linkId)
    .where('candidature_id', '=', candidatureId)
    .executeTakeFirst();
}
