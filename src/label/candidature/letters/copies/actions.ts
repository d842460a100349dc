// Mails a signatory thanks, their letter, their pledge and a new link.

import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, inLang, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import {
  aboutLink,
  addMessage,
  countMailboxRequest,
  type MailAttachment,
  newLink,
  storeLinks,
} from '#people/writes.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { candidatureById } from '../../candidatures/queries.ts';
import { letterFileName } from '../files/rules.ts';
import type { StoredLetter } from '../letter.rules.ts';
import { letterLinkKind } from '../link-kind.rules.ts';
import { consentWords } from '../listing.messages.ts';
import { copyTopic } from '../mail-topic.queries.ts';
import { pledgeWords } from '../pledge.messages.ts';
import { letterVersions } from '../queries.ts';
import { storeRecipient } from '../recipient.actions.ts';
import { mailRequest } from '../requests/mail.actions.ts';
import { storedRequests } from '../requests/queries.ts';
import { copyAddress, keptInsteadOf, type TeamLetter } from '../requests/rules.ts';
import { letterSigningWords } from '../signing.messages.ts';
import { letterDocument, pledgeFacts, supporterHead } from './document.messages.ts';
import { copyWords } from './messages.ts';

function attachmentOf(letter: StoredLetter, title: Said): MailAttachment {
  const name = `${letterFileName(letter.structureName)}.pdf`;
  if (letter.fileSha256) return { name, sha256: letter.fileSha256 };
  return {
    name,
    content: JSON.stringify(letterDocument(letter, title)),
    issuerId: null,
    head: supporterHead(letter.structureName),
    at: letter.signedAt.toISOString(),
  };
}

function copyText(letter: StoredLetter, { consent }: TeamLetter, title: Said, address: string): string {
  const { lang } = letter;
  const w = inLang(copyWords, lang);
  const isTyped = !letter.fileSha256;
  // A signed PDF is left out of the message if it is too large.
  const opening = [
    w.thanks(letter.structureName, title[lang]),
    letter.version > 1 && w.replaces,
    isTyped && w.attached,
  ];
  const pledge = pledgeFacts(letter.promise, lang).map(
    ({ label, value }) => `${label}${letterSigningWords.colon[lang]} ${value}`,
  );
  return [
    opening.filter(Boolean).join(' '),
    pledge.join('\n'),
    consentWords[consent][lang],
    letter.promise && pledgeWords.willBeFollowed[lang],
    w.link(address),
    isTyped && `${w.text}\n\n${letter.body}`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Answers the requests whose letter had somebody to write to. The candidature is locked. */
export async function mailCopies(
  tx: Tx,
  candidatureId: string,
  invitationIds: readonly string[],
  publicUrl: string,
  at: Date,
): Promise<string[]> {
  const reader = { db: readOnly(tx), now: (): Date => at };
  const { title, organisationId } = found(await candidatureById(reader, candidatureId));
  const mailed: string[] = [];
  for (const request of await storedRequests(reader, candidatureId, invitationIds[0])) {
    const { invitationId } = request;
    const recipient = invitationIds.includes(invitationId) && copyAddress(request);
    if (!recipient) continue;
    const letter = found((await letterVersions(reader, invitationId))[0]);
    const { lang } = letter;
    const link = newLink(letterLinkKind, at);
    await storeRecipient(tx, invitationId, recipient, at);
    await storeLinks(tx, [{ link, invitation_id: invitationId, at }]);
    const mail = {
      recipient,
      lang,
      from: { role: 'territory_lead', organisationId },
      subject: copyWords.subject[lang](title[lang]),
      body: copyText(letter, request, title, publicUrl + addressIn(lang, `/lettres/${link.secret}`)),
      attachment: attachmentOf(letter, title),
      about: [aboutLink(link), mailAbout(copyTopic, letter.id)],
      usefulUntil: link.expiresAt,
    } as const;
    await addMessage(tx, mail, at);
    mailed.push(invitationId);
  }
  return mailed;
}

interface Sending {
  readonly publicUrl: string;
  readonly once: string;
}

export function sendCopies(
  ctx: Ctx,
  candidatureId: string,
  invitationIds: readonly string[],
  { publicUrl, once }: Sending,
): Promise<Result<string[], 'NOBODY' | Repeated>> {
  return runAction<string[], 'NOBODY'>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once,
    events: (ids) =>
      ids.map((invitation) => ({
        event: 'letter_copy.sent',
        subject: `label/draft/${candidatureId}`,
        data: { invitation },
      })),
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const mailed = await mailCopies(tx, candidatureId, invitationIds, publicUrl, ctx.now());
      return mailed.length > 0 ? ok(mailed) : refuse('NOBODY');
    },
  });
}

const renewalLimit = { form: 'letter-link', max: 3 } as const;

type RenewalRefusal = 'NO_NEW_LINK' | { readonly code: 'TOO_MANY_TODAY'; readonly retryAt: Date };

/** The holder of a link that no longer opens asks for another. It goes to the request's address, and is never shown. */
export function renewLink(
  ctx: Ctx,
  { id, candidatureId }: { readonly id: string; readonly candidatureId: string },
  { publicUrl, once }: Sending,
): Promise<Result<null, RenewalRefusal | Repeated>> {
  const at = ctx.now();
  return runAction<null, RenewalRefusal>(
    { ...ctx, author: { kind: 'link', id, mandateId: null } },
    {
      allowed: everybody(),
      once,
      events: {
        event: 'letter_link.requested',
        subject: `label/draft/${candidatureId}`,
        data: { invitation: id },
      },
      work: async (tx) => {
        const { state } = await holdCandidature(tx, candidatureId);
        const reader = { db: readOnly(tx), now: ctx.now };
        const requests = await storedRequests(reader, candidatureId, id);
        const own = found(requests.find((one) => one.invitationId === id));
        const request = own.state === 'revoked' ? keptInsteadOf(own, requests) : own;
        const { email } = own;
        if (!request || !email || own.lacksRecipient) return refuse('NO_NEW_LINK');
        const isSigned = request.state === 'signed';
        if (isSigned ? copyAddress(request) !== email : !mayStillChange(state)) return refuse('NO_NEW_LINK');
        const retryAt = await countMailboxRequest(tx, email, at, renewalLimit);
        if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
        const { organisationId } = found(await candidatureById(reader, candidatureId));
        const from = { role: 'territory_lead', organisationId } as const;
        if (isSigned) await mailCopies(tx, candidatureId, [request.invitationId], publicUrl, at);
        else await mailRequest(tx, candidatureId, { ...request, email }, { publicUrl, from }, at);
        return ok(null);
      },
    },
  );
}
