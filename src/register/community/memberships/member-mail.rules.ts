import { de } from '#kit/base/grammar.ts';
import { addressIn, inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatAmount } from '#kit/base/money.ts';
import { companyPath, type ListedCompany } from '../companies/company.rules.ts';
import { membershipTab } from './offer.rules.ts';
import { lineText, paymentLines } from './payments/lines.rules.ts';
import type { Receipt } from './receipt.rules.ts';
import { amountDue, type Balance, type Membership, surplusOf } from './rules.ts';

const words = {
  memberSubject: {
    fr: (territory: string, company: string, year: number) =>
      `${territory} : adhésion ${year} ${de(company)}`,
    en: (territory: string, company: string, year: number) =>
      `${territory}: ${year} membership for ${company}`,
  },
  receiptSubject: {
    fr: (territory: string, year: number) => `${territory} : reçu de votre cotisation ${year}`,
    en: (territory: string, year: number) => `${territory}: receipt for your ${year} dues`,
  },
  cancelledSubject: {
    fr: (territory: string, company: string, year: number) =>
      `${territory} : adhésion ${year} ${de(company)} annulée`,
    en: (territory: string, company: string, year: number) =>
      `${territory}: ${year} membership for ${company} cancelled`,
  },
  cancelled: {
    fr: (company: string, year: number) =>
      `${company} a annulé son adhésion pour ${year}. Ne réglez pas la cotisation demandée dans notre précédent message.`,
    en: (company: string, year: number) =>
      `${company} has cancelled its membership for ${year}. Do not pay the dues requested in our previous message.`,
  },
  greeting: { fr: (name: string) => `Bonjour ${name},`, en: (name: string) => `Hello ${name},` },
  member: {
    fr: (territory: string, company: string, year: number) =>
      `${company} adhère à ${territory} pour ${year}.`,
    en: (territory: string, company: string, year: number) =>
      `${company} is a member of ${territory} for ${year}.`,
  },
  due: {
    fr: (amount: string) => `Cotisation à régler : ${amount}.`,
    en: (amount: string) => `Dues to pay: ${amount}.`,
  },
  dues: { fr: (amount: string) => `Cotisation : ${amount}.`, en: (amount: string) => `Dues: ${amount}.` },
  received: {
    fr: (amount: string) => `Total reçu : ${amount}.`,
    en: (amount: string) => `Total received: ${amount}.`,
  },
  surplus: {
    fr: (amount: string) => `Trop-perçu : ${amount}.`,
    en: (amount: string) => `Overpaid: ${amount}.`,
  },
  pay: { fr: 'Payer en ligne :', en: 'Pay online:' },
  paid: { fr: 'Votre cotisation est réglée.', en: 'Your dues are paid.' },
  attached: { fr: 'Le reçu est joint.', en: 'The receipt is attached.' },
  noticeAttached: { fr: 'Un avis d’annulation est joint.', en: 'A cancellation notice is attached.' },
  replaced: {
    fr: (number: number) => `Il annule le reçu n° ${number}.`,
    en: (number: number) => `It cancels receipt no. ${number}.`,
  },
  noticeSubject: {
    fr: (territory: string, year: number) => `${territory} : annulation du reçu de votre cotisation ${year}`,
    en: (territory: string, year: number) => `${territory}: receipt for your ${year} dues cancelled`,
  },
  page: {
    fr: 'Si vous avez accès à l’espace de votre entreprise, vous y retrouvez votre adhésion :',
    en: 'If you have access to your company’s pages, your membership is here:',
  },
} as const;

export interface MemberNews {
  readonly company: string;
  readonly territory: string;
  readonly membership: Pick<Membership, 'year' | 'payments'> & Balance;
  readonly paymentUrl: string | null;
  readonly paymentDetails: string | null;
}

/** That the company is a member, and what it owes or paid. */
export function memberText(
  { company, territory, membership, paymentUrl, paymentDetails }: MemberNews,
  lang: Lang,
): string {
  const w = inLang(words, lang);
  const { year, duesCents, paid, receivedCents } = membership;
  const [due, surplus] = [amountDue(membership), surplusOf(membership)];
  const lines =
    receivedCents === null ? [] : paymentLines(membership).map((one) => `- ${lineText(one, lang)}`);
  const account = [
    duesCents !== null && w.dues(formatAmount(duesCents, lang)),
    ...lines,
    w.received(formatAmount(receivedCents, lang)),
    surplus && w.surplus(formatAmount(surplus, lang)),
  ];
  const waysToPay = paid || duesCents === 0n ? [] : [paymentUrl && `${w.pay}\n${paymentUrl}`, paymentDetails];
  return [
    w.member(territory, company, year),
    lines.length > 0 && account.filter(Boolean).join('\n'),
    paid ? receivedCents && w.paid : due && w.due(formatAmount(due, lang)),
    ...waysToPay,
  ]
    .filter(Boolean)
    .join('\n\n');
}

interface MemberMail extends Pick<MemberNews, 'membership' | 'paymentUrl' | 'paymentDetails'> {
  readonly company: ListedCompany;
  /** Of the person to greet. */
  readonly name: string | null;
  readonly publicUrl: string;
  /** The one that is attached. */
  readonly receipt: Receipt | null;
}

export function memberMail({
  company,
  name,
  publicUrl,
  membership,
  paymentUrl,
  paymentDetails,
  receipt,
}: MemberMail): TranslatedMail {
  const territory = company.territory.name;
  const { year } = membership;
  return translatedMail((lang) => {
    const w = inLang(words, lang);
    const texts = [
      name && w.greeting(name),
      memberText({ company: company.name, territory, membership, paymentUrl, paymentDetails }, lang),
      receipt &&
        [receipt.cents ? w.attached : w.noticeAttached, ...receipt.replaces.map(w.replaced)].join(' '),
      `${w.page}\n${publicUrl}${addressIn(lang, companyPath(company, membershipTab))}`,
    ];
    return {
      subject: receipt
        ? w[receipt.cents ? 'receiptSubject' : 'noticeSubject'](territory, year)
        : w.memberSubject(territory, company.name, year),
      body: texts.filter(Boolean).join('\n\n'),
    };
  });
}

export function cancellationMail(company: ListedCompany, year: number, name: string | null): TranslatedMail {
  return translatedMail((lang) => {
    const w = inLang(words, lang);
    return {
      subject: w.cancelledSubject(company.territory.name, company.name, year),
      body: [name && w.greeting(name), w.cancelled(company.name, year)].filter(Boolean).join('\n\n'),
    };
  });
}

export const deletionNotice: Said = {
  fr: 'Cette adhésion est annulée : aucune cotisation n’est à régler pour elle. Si vous avez déjà payé, répondez à ce message.',
  en: 'This membership has been cancelled, and no dues are owed for it. If you have already paid, reply to this message.',
};
