import { inLang } from '#kit/base/i18n.ts';
import { timeOfId } from '#kit/base/ids.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatAmount } from '#kit/base/money.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hasAmountDue, type PaymentRequest } from './payment-request.rules.ts';
import { amountDue, type Membership } from './rules.ts';

export const remindersMax = 3;

interface SentReminders {
  readonly automatic: readonly string[];
  /** The last one of any kind, for a company. */
  readonly last: string | undefined;
}

/** A past year is left to the team: an old list may simply lack its payments. */
export function isReminderDue(
  row: Membership,
  sent: SentReminders,
  everyDays: number,
  today: string,
): boolean {
  if (!hasAmountDue(row) || row.year < Number(today.slice(0, 4)) || sent.automatic.length >= remindersMax)
    return false;
  const latest = addDays(today, -everyDays);
  return [civilDay(timeOfId(row.id) ?? new Date(0)), ...sent.automatic, sent.last ?? ''].every(
    (day) => day <= latest,
  );
}

const words = {
  subject: {
    fr: (issuer: string, year: number) => `${issuer} : rappel de votre cotisation ${year}`,
    en: (issuer: string, year: number) => `${issuer}: reminder of your ${year} dues`,
  },
  greeting: { fr: (name: string) => `Bonjour ${name},`, en: (name: string) => `Hello ${name},` },
  owed: {
    fr: (year: number, terms: string) =>
      `Nous n’avons pas encore reçu votre cotisation ${year} (${terms}). L’appel de cotisation est joint.`,
    en: (year: number, terms: string) =>
      `We have not yet received your ${year} dues (${terms}). The request for payment is attached.`,
  },
  rest: {
    fr: (year: number, terms: string, received: string, due: string) =>
      `Nous avons reçu ${received} de votre cotisation ${year} (${terms}). Il reste ${due} à régler. L’appel de cotisation est joint.`,
    en: (year: number, terms: string, received: string, due: string) =>
      `We have received ${received} of your ${year} dues (${terms}), which leaves ${due} to pay. The request for payment is attached.`,
  },
  pay: { fr: 'Payer en ligne :', en: 'Pay online:' },
  ifPaid: {
    fr: 'Si vous avez déjà payé, ou ne souhaitez plus adhérer, répondez à ce message.',
    en: 'If you have already paid, or no longer wish to be a member, reply to this message.',
  },
} as const;

export function reminderMail(
  { membership, issuer, settings }: PaymentRequest,
  name: string | null,
): TranslatedMail {
  const { organisation, year, duesCents, partPaidCents } = membership;
  return translatedMail((lang) => {
    const w = inLang(words, lang);
    const terms = [organisation, formatAmount(duesCents, lang)].filter(Boolean).join(', ');
    const texts = [
      name && w.greeting(name),
      partPaidCents
        ? w.rest(year, terms, formatAmount(partPaidCents, lang), formatAmount(amountDue(membership), lang))
        : w.owed(year, terms),
      settings.paymentUrl && `${w.pay}\n${settings.paymentUrl}`,
      settings.paymentDetails,
      w.ifPaid,
    ];
    return { subject: w.subject(issuer, year), body: texts.filter(Boolean).join('\n\n') };
  });
}
