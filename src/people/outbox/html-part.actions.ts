import type { Ctx } from '#kit/context/ctx.ts';
import type { Mail } from '#kit/context/mail.ts';
import { mailHtml } from '#kit/context/mail-html.tsx';
import type { MailFormat } from '#kit/formats/mail-markdown.ts';
import { unsubscribeUrlIn, withoutUnsubscribeUrl } from './bulk.rules.ts';
import { mailLogo, type SenderLook } from './look.queries.ts';

interface Outgoing {
  readonly subject: string;
  readonly body: string;
  readonly bulk: boolean;
  readonly format: MailFormat | null;
  readonly senderName: string;
}

const cid = 'logo@totem';

/** The same text in its sender's colours. It is made when the message leaves, so it does not matter which release queued it. */
export async function htmlPart(
  ctx: Pick<Ctx, 'files'>,
  { subject, body, bulk, format, senderName }: Outgoing,
  look: SenderLook,
): Promise<Pick<Mail, 'html' | 'logo'>> {
  const image = look.logo === null ? null : await mailLogo(ctx, look.logo);
  // The outbox does not store a language, but every message opens with a greeting.
  const greetedIn = /^\W*(hello|hi|dear|good)\b/i.test(body) ? 'en' : 'fr';
  const { body: text, lang } = bulk ? withoutUnsubscribeUrl(body) : ({ body, lang: greetedIn } as const);
  const html = mailHtml({
    subject,
    text,
    format,
    lang,
    sender: senderName,
    colour: look.colour,
    logo: image && { cid, width: Math.ceil(image.width / 2), height: Math.ceil(image.height / 2) },
    unsubscribeUrl: bulk ? unsubscribeUrlIn(body) : null,
  });
  return { html, ...(image && { logo: { cid, content: image.bytes } }) };
}
