import type { Ctx } from '#kit/context/ctx.ts';
import type { Mail } from '#kit/context/mail.ts';
import type { MailImage } from '#kit/context/mail-card.tsx';
import { mailHtml } from '#kit/context/mail-html.tsx';
import { type MailCard, markedAddresses, withCardsAsText } from '#kit/formats/mail-cards.ts';
import { type MailFormat, plainMail } from '#kit/formats/mail-markdown.ts';
import {
  footerLines,
  listIdOf,
  unsubscribeUrlIn,
  withFooterLines,
  withoutUnsubscribeUrl,
} from './bulk.rules.ts';
import { namingSender } from './delivery.rules.ts';
import { mailLogo, mailPicture, type SenderLook } from './look.queries.ts';

interface Outgoing {
  readonly recipient: string;
  readonly subject: string;
  readonly body: string;
  readonly bulk: boolean;
  readonly format: MailFormat | null;
  readonly senderName: string;
}

const cid = 'logo@totem';

async function cardImages(
  ctx: Ctx,
  cards: readonly MailCard[],
): Promise<Map<string, MailImage & { content: Uint8Array }>> {
  const images = new Map<string, MailImage & { content: Uint8Array }>();
  for (const hash of new Set(cards.flatMap(({ picture }) => picture?.sha256 ?? []))) {
    const image = await mailPicture(ctx, hash);
    if (!image) continue;
    // The widest fills the card, at one and a half times the size at which it is shown.
    const scale = image.width >= 800 ? 550 / image.width : Math.min(1, 550 / image.width, 420 / image.height);
    const size = { width: Math.round(image.width * scale), height: Math.round(image.height * scale) };
    images.set(hash, { ...size, cid: `image-${images.size + 1}@totem`, content: image.bytes });
  }
  return images;
}

/**
 * The text and, with a `look`, the same in its sender's colours. They are made when the message leaves, so it does not matter which
 * release queued it.
 */
export async function mailParts(
  ctx: Ctx,
  { recipient, subject, body, bulk, format, senderName }: Outgoing,
  look: SenderLook | null,
): Promise<Pick<Mail, 'text' | 'html' | 'logo' | 'pictures' | 'listId'>> {
  // The outbox does not store a language, but every message opens with a greeting.
  const greetedIn = /^\W*(hello|hi|dear|good)\b/i.test(body) ? 'en' : 'fr';
  const { body: own, lang } = bulk ? withoutUnsubscribeUrl(body) : ({ body, lang: greetedIn } as const);
  const urls = format === 'markdown' ? markedAddresses(own) : [];
  const details = bulk || urls.length > 0 ? await look?.mailing?.(ctx, recipient, urls) : undefined;
  const cards = details?.cards ?? [];
  const footer = bulk && details ? footerLines(body, { ...details, sender: senderName }) : [];
  const plain = plainMail(urls.length > 0 ? withCardsAsText(body, cards, lang) : body, format);
  const text = namingSender({ subject, body: withFooterLines(plain, footer) }, senderName);
  const listId = bulk ? listIdOf(body, details?.slug ?? 'site') : undefined;
  if (!look) return { text, ...(listId && { listId }) };
  const image = look.logo === null ? null : await mailLogo(ctx, look.logo);
  const images = await cardImages(ctx, cards);
  const html = mailHtml({
    subject,
    text: own,
    format,
    lang,
    sender: senderName,
    colour: look.colour,
    logo: image && { cid, width: Math.ceil(image.width / 2), height: Math.ceil(image.height / 2) },
    hidesName: look.hidesName === true,
    unsubscribeUrl: bulk ? unsubscribeUrlIn(body) : null,
    cards,
    images,
    footer,
  });
  const pictures = [...images.values()].map(({ cid: id, content }) => ({ cid: id, content }));
  return {
    text,
    html,
    ...(listId && { listId }),
    ...(image && { logo: { cid, content: image.bytes } }),
    ...(pictures.length > 0 && { pictures }),
  };
}
