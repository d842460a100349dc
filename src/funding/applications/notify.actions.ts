import { firstEmailIn } from '#kit/base/email.ts';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Role } from '#kit/context/viewer.ts';
import { readOnly, sendAhead, type Tx } from '#kit/db/database.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import { addressesOfHolders, retractedAmong } from '#people/public.ts';
import { addMessages, type MailAttachment, type Message, retractMessages } from '#people/writes.ts';
import { mailSubjects, mailWords, reversalWords } from '../core/mail.messages.ts';
import { applicationLines, type MailedApplication } from '../core/mail-facts.messages.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import type { Entry, Posting } from '../model/entry.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

type Side = 'applicant' | 'manager';

export interface News extends Particulars {
  readonly to: readonly Side[];
  readonly subject: keyof typeof mailSubjects;
  readonly says: Said;
  /** When `says` is written for the applicant: the manager's own text, or a copy that is marked as one. */
  readonly toManager?: Said | 'copy' | undefined;
  /** Lines after the text: which tranche, report or account it is about. */
  readonly facts?: readonly Said[] | undefined;
  /** The application as this act leaves it, where the act changes what `applicationLines` says. */
  readonly after?: MailedApplication | undefined;
  /** Sent right after this one, to the same sides. */
  readonly next?: Omit<News, 'to'> | undefined;
  readonly about?: Message['about'];
  readonly announces?: Message['announces'];
  readonly attachment?: MailAttachment | undefined;
}

/** News of an application, from the act that gives it. */
export interface Letter extends News {
  readonly hand: ActionContext;
  readonly application: MailedApplication;
}

const rolesOf: Record<Side, readonly Role[]> = {
  applicant: fundingPermissions['funding.apply'],
  manager: ['fund_manager'],
};

/** Tells whoever was mailed of this entry that it is reversed. If no mail of a payment can be found, the beneficiary's present team is told. */
export async function retractEntry(
  tx: Tx,
  {
    hand,
    application,
  }: { readonly hand: ActionContext; readonly application: MailedApplication | undefined },
  entry: Entry,
  reason: Said,
  at: Date = hand.ctx.now(),
): Promise<void> {
  const words = reversalWords[entry.kind];
  if (!words) return;
  const says = (lang: Lang): string =>
    worded(words, { amount: entry.cents, day: entry.day, text: reason[lang] }, lang);
  const keys = entryKeys([entry]);
  await retractMessages(tx, keys, { fr: says('fr'), en: says('en') }, at);
  if (entry.kind !== 'payment' || !application || (await retractedAmong({ db: tx }, keys)).size > 0) return;
  const facts = [{ fr: says('fr'), en: says('en') }];
  const news = {
    to: ['applicant'],
    subject: 'paymentReversed',
    says: mailWords.paymentCorrection,
    facts,
  } as const;
  await tell(tx, [{ ...news, hand: { ...hand, ctx: { ...hand.ctx, now: () => at } }, application }]);
}

/** What a mail about these entries announces. A payment is known by its order, since its mail may be written before it. */
export function entryKeys(
  entries: readonly Pick<Posting, 'kind' | 'key' | 'resolves' | 'reverses'>[],
): string[] {
  return entries
    .filter((one) => one.kind in reversalWords && !one.reverses)
    .map((one) => (one.resolves ? paymentKey(one.resolves) : `funding/entry/${one.key}`));
}

export function paymentKey(orderId: string): string {
  return `funding/payment/${orderId}`;
}

/** Writes to those concerned, inside the acts that give the news. */
export async function tell(tx: Tx, letters: readonly Letter[]): Promise<void> {
  const send = await readRecipients(tx, letters);
  await send(letters);
}

/** Asks for the addresses that these letters need. The function returned queues the mail of all or some of them. */
export async function readRecipients(
  tx: Tx,
  letters: readonly Letter[],
): Promise<(kept: readonly Letter[]) => Promise<void>> {
  const leaving = letters.filter((one) => one.hand.publicUrl !== null);
  if (!leaving[0]) return async () => {};
  const { now } = leaving[0].hand.ctx;
  const db = readOnly(tx);
  // Read again: the envelope may have changed hands while the act waited.
  const envelopes = leaving.some((one) => one.to.includes('manager')) ? await readEnvelopes({ db }) : [];
  const organisationOf = ({ hand, application }: Letter, side: Side) => {
    if (side === 'applicant') return application.organisationId;
    const { envelope } = application.call;
    return managerOn(envelopes.find((one) => one.id === envelope.id) ?? envelope, hand.today)?.organisationId;
  };
  const addresses = await sendAhead(tx, (ahead) =>
    addressesOfHolders(
      { db: readOnly(ahead), now },
      leaving.flatMap((letter) => letter.to.flatMap((side) => organisationOf(letter, side) ?? [])),
      Object.values(rolesOf).flat(),
    ),
  );
  return async (kept) => {
    const holders = await addresses();
    const messages = kept
      .filter((one) => one.hand.publicUrl !== null)
      .flatMap(bySide)
      .flatMap((letter) => {
        const concerned = holders.filter(({ role, organisationId }) =>
          letter.to.some(
            (side) => rolesOf[side].includes(role) && organisationId === organisationOf(letter, side),
          ),
        );
        // Several authors share this transaction, so each message names its own.
        const { mandateId } = letter.hand.ctx.author;
        const office = { role: 'fund_manager', organisationId: organisationOf(letter, 'manager') } as const;
        // When the applicant's own action writes to its team, replies go to the call's contact, or else to the manager.
        const applicantId = letter.application.organisationId;
        const isByApplicant = letter.hand.viewer.acting?.organisationId === applicantId;
        const team = concerned.filter((one) => one.organisationId === applicantId).map((one) => one.email);
        const recipients = [...new Set(concerned.map((one) => one.email))];
        const contact = firstEmailIn(letter.application.call.rules.contact ?? '');
        const senderTo = (recipient: string): Pick<Message, 'from' | 'replyTo'> => {
          const isToTeam = team.includes(recipient);
          if (mandateId && !(isByApplicant && isToTeam)) return { from: { mandateId } };
          return { from: office, ...(isToTeam && contact && { replyTo: contact }) };
        };
        return messagesOf(letter).flatMap((message) =>
          recipients.map((recipient) => ({
            ...message,
            ...senderTo(recipient),
            about: letter.about,
            recipient,
          })),
        );
      });
    await sendAhead(tx, (ahead) => addMessages(ahead, messages));
  };
}

/** One letter for each side, if the manager's differs. Only the manager's keeps `toManager`. */
function bySide({ toManager, ...letter }: Letter): Letter[] {
  if (!toManager) return [letter];
  return letter.to.map((side) => ({ ...letter, to: [side], ...(side === 'manager' && { toManager }) }));
}

/** The outbox sends the oldest message first, so the first of two is dated a millisecond earlier. */
function messagesOf(letter: Letter): ReturnType<typeof messageOf>[] {
  const { hand, application, to, next } = letter;
  const at = hand.ctx.now();
  if (!next) return [messageOf(letter, at)];
  return [messageOf(letter, new Date(at.getTime() - 1)), messageOf({ ...next, hand, application, to }, at)];
}

function messageOf({ hand, toManager, facts = [], ...news }: Letter, at: Date) {
  const application = news.after ?? news.application;
  const isCopy = toManager === 'copy';
  const says = isCopy ? news.says : (toManager ?? news.says);
  const path = applicationPath(application.id);
  const mail = translatedMail((lang) => ({
    subject: `${mailSubjects[news.subject][lang]}${isCopy ? mailWords.copyMark[lang] : ''} – ${application.call.title[lang]}${lang === 'fr' ? ' : ' : ': '}${application.title}`,
    body: [
      isCopy && mailWords.copyLead[lang],
      worded(says, news, lang),
      facts.map((one) => one[lang]).join('\n'),
      [...applicationLines(application, lang), `${hand.publicUrl}${addressIn(lang, path)}`].join('\n'),
    ]
      .filter(Boolean)
      .join('\n\n'),
  }));
  return { ...mail, attachment: news.attachment, announces: news.announces, at };
}
