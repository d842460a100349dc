import { de } from '#kit/base/grammar.ts';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';

const footer: Said = {
  fr: 'Pour ne plus recevoir ces envois groupés :',
  en: 'To unsubscribe from these mailings:',
};

export interface BulkOrigin {
  readonly publicUrl: string;
  readonly lang: Lang;
  readonly at: Date;
  /** For mail that its recipient subscribed to: the link leads below this path, to stop that mail alone. */
  readonly subscriptionPath?: string;
}

/** The address is the text's last line, so it is erased whenever the text is. */
export function withUnsubscribeUrl(body: string, token: string, origin: BulkOrigin): string {
  const { publicUrl, lang, subscriptionPath = '/desabonnement' } = origin;
  return `${body}\n\n${footer[lang]}\n${publicUrl}${addressIn(lang, `${subscriptionPath}/${token}`)}`;
}

/** The text as it was before `withUnsubscribeUrl`, and its language. */
export function withoutUnsubscribeUrl(body: string): { body: string; lang: Lang } {
  const end = body.lastIndexOf('\n\n');
  return { body: body.slice(0, end), lang: body.slice(end).includes(footer.en) ? 'en' : 'fr' };
}

export function unsubscribeUrlIn(body: string): string {
  return body.slice(body.lastIndexOf('\n') + 1);
}

const reasons = {
  subscriber: {
    fr: (sender: string) =>
      `Vous recevez ce message parce que vous avez accepté les actualités ${de(sender)}.`,
    en: (sender: string) => `You are getting this because you agreed to receive news from ${sender}.`,
  },
  other: {
    fr: (sender: string) => `Vous recevez ce message en tant que contact, adhérent ou invité ${de(sender)}.`,
    en: (sender: string) => `You are getting this as a contact, member or guest of ${sender}.`,
  },
} as const;

interface Footer {
  readonly sender: string;
  readonly postalAddress: string | null;
  readonly isSubscriber: boolean;
}

/** Why the reader gets a bulk message, and its sender's postal address. Mail with a subscription of its own says why itself. */
export function footerLines(body: string, { sender, postalAddress, isSubscriber }: Footer): string[] {
  const { lang } = withoutUnsubscribeUrl(body);
  const isGeneral = unsubscribeUrlIn(body).includes('/desabonnement/');
  return [
    ...(isGeneral ? [reasons[isSubscriber ? 'subscriber' : 'other'][lang](sender)] : []),
    ...(postalAddress ? [`${sender}, ${postalAddress.trim().replace(/\s*\n\s*/g, ', ')}`] : []),
  ];
}

/** The link to unsubscribe stays last. */
export function withFooterLines(text: string, lines: readonly string[]): string {
  const end = text.lastIndexOf('\n\n');
  return lines.length === 0 ? text : `${text.slice(0, end)}\n\n${lines.join('\n')}${text.slice(end)}`;
}

export function listIdOf(body: string, slug: string): string | undefined {
  const url = unsubscribeUrlIn(body);
  return URL.canParse(url) ? `${slug}.${new URL(url).hostname.replace(/[^\w.-]/g, '')}` : undefined;
}
