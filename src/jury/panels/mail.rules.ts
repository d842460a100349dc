import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { jurorLinkKind } from './link-kind.rules.ts';

/** How long a juror's link works. */
export const linkDays: number = jurorLinkKind.lifetime.days;

export interface IssuedLink {
  /** The juror's. */
  readonly id: string;
  readonly name: string | null;
  readonly email: string;
  readonly token: string;
  readonly hash: string;
  readonly expiresAt: Date;
}

const openings = {
  invitation: {
    subject: { fr: 'Invitation au jury', en: 'Invitation to the jury' },
    text: {
      fr: 'Nous vous invitons à faire partie du jury de l’appel',
      en: 'You are invited to join the jury of the call',
    },
  },
  reminder: {
    subject: { fr: 'Rappel du jury', en: 'Jury reminder' },
    text: { fr: 'Vos notes sont attendues pour l’appel', en: 'Your scores are awaited for the call' },
  },
  assigned: {
    subject: { fr: 'Dossiers à noter', en: 'Applications to score' },
    text: {
      fr: 'De nouvelles notes vous sont demandées pour l’appel',
      en: 'You have more scoring to do for the call',
    },
  },
  link: {
    subject: { fr: 'Votre lien de juré', en: 'Your juror’s link' },
    text: {
      fr: 'Voici un nouveau lien pour le jury de l’appel',
      en: 'Here is a new link for the jury of the call',
    },
  },
} as const;

export const jurorTopicName = 'jury.juror';

export type MailKind = keyof typeof openings;

interface Facts {
  readonly title: Said;
  readonly pending: number;
  readonly dueOn: string | null;
  readonly url: string;
  /** The sender's name and organisation; empty for an automatic mail. */
  readonly signature: string;
}

/** It names no application and no other juror. */
export function jurorMail(
  kind: MailKind,
  { title, pending, dueOn, url, signature }: Facts,
  lang: Lang,
): MailText {
  const { subject, text } = openings[kind];
  const day = formatPartialDate(dueOn, lang);
  const parts = {
    fr: [
      `${text.fr} « ${title.fr} ».`,
      pending > 0 && `Vous avez ${counted(pending, 'fr', 'dossier')} à noter.`,
      dueOn !== null && `Merci de répondre au plus tard le ${day}.`,
      `\n\nOuvrez ce lien, sans mot de passe :\n${url}\n\nIl est personnel et valable ${linkDays} jours. Ne le transmettez pas.`,
    ],
    en: [
      `${text.en} “${title.en}”.`,
      pending > 0 && `You have ${counted(pending, 'en', 'application')} to score.`,
      dueOn !== null && `Please reply by ${day}.`,
      `\n\nOpen this link. You do not need a password:\n${url}\n\nIt is personal and works for ${linkDays} days. Do not forward it.`,
    ],
  };
  return {
    subject: `${subject[lang]}${lang === 'fr' ? ' :' : ':'} ${title[lang]}`,
    body: parts[lang].filter(Boolean).join(' ').replace(' \n', '\n') + (signature && `\n\n-- \n${signature}`),
  };
}

export const seatWithdrawn: Said = {
  fr: 'Vous ne faites plus partie de ce jury, et votre lien ne fonctionne plus.',
  en: 'You are no longer on this jury, and your link no longer works.',
};

export function newDueDay(dueOn: string | null): Said {
  if (dueOn === null) return { fr: 'La date limite est retirée.', en: 'There is no longer a deadline.' };
  return {
    fr: `Vos notes sont désormais attendues au plus tard le ${formatPartialDate(dueOn, 'fr')}.`,
    en: `Your scores are now due by ${formatPartialDate(dueOn, 'en')}.`,
  };
}
