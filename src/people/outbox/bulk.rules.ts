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
