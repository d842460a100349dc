import type { Said } from '#kit/base/i18n.ts';
import { linkIn, type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatInstant } from '#kit/dates/instant.ts';

/** What happened, for whoever is told by mail. What was said stays on the page: a mail travels and lasts. */
export const instructionMails = {
  summary: {
    fr: 'Une synthèse a été déposée. La direction du programme doit y répondre.',
    en: 'A summary is waiting for the programme office’s reply.',
  },
  accepted: {
    fr: 'Votre dossier est complet. L’instruction commence et un interlocuteur a été désigné.',
    en: 'Your application is complete. The review is starting and a contact person has been assigned to you.',
  },
  refused: {
    fr: 'Votre dossier est à compléter : la liste des éléments manquants est sur la page des échanges.',
    en: 'Your application is incomplete. The missing items are listed on the messages page.',
  },
  contact: {
    fr: 'Vous avez un nouvel interlocuteur à la direction du programme.',
    en: 'You have a new contact at the programme office.',
  },
  yours: { fr: 'Ce dossier vous est confié.', en: 'This application has been assigned to you.' },
  asked: {
    fr: 'La direction du programme vous adresse une demande.',
    en: 'The programme office has sent you a request.',
  },
  askedAgain: {
    fr: 'La direction du programme vous relance au sujet d’une demande.',
    en: 'The programme office has followed up on a request.',
  },
  answered: { fr: 'L’équipe a répondu à une demande.', en: 'The team has replied to a request.' },
  filed: {
    fr: 'L’équipe a déposé une nouvelle version de son dossier.',
    en: 'The team has submitted a new version of its application.',
  },
  resolved: {
    fr: 'La direction du programme a clos une de ses demandes.',
    en: 'The programme office has closed one of its requests.',
  },
  waived: {
    fr: 'La direction du programme n’exige plus l’un des éléments de votre dossier.',
    en: 'The programme office no longer requires one of the items in your application.',
  },
  proposed: {
    fr: 'La direction du programme présente votre projet au comité.',
    en: 'The programme office has sent your application to the committee.',
  },
  withdrawn: { fr: 'L’équipe a retiré sa candidature.', en: 'The team has withdrawn its application.' },
} as const satisfies Readonly<Record<string, Said>>;

export function instructionMail(
  what: keyof typeof instructionMails,
  title: Said,
  link: string,
): TranslatedMail {
  return mailSaying(instructionMails[what], title, link);
}

/** Acknowledges a submission. The link leads to the version as filed, and to its receipt. */
export function receiptMail(title: Said, version: number, at: Date, link: string): TranslatedMail {
  const subject = {
    fr: `«\u00a0${title.fr}\u00a0»\u00a0: accusé de réception`,
    en: `“${title.en}”: acknowledgement of receipt`,
  };
  const says = {
    fr: `La version ${version} de votre dossier a été reçue le ${formatInstant(at, 'fr')}. Vous pouvez la relire et télécharger son récépissé\u00a0:`,
    en: `Version ${version} of your application was received on ${formatInstant(at, 'en')}. You can read it and download its receipt:`,
  };
  return translatedMail((lang) => ({
    subject: subject[lang].slice(0, 200),
    body: `${says[lang]}\n${linkIn(lang, link)}`,
  }));
}

const signIn: Said = { fr: 'Connectez-vous pour en savoir plus :', en: 'Sign in for details:' };

/** The same for what other parts of the instruction have to tell. */
export function mailSaying(says: Said, title: Said, link: string): TranslatedMail {
  const subject = { fr: `« ${title.fr} » : ${says.fr}`, en: `“${title.en}”: ${says.en}` };
  return translatedMail((lang) => ({
    subject: subject[lang].slice(0, 200),
    body: `${says[lang]}\n\n${signIn[lang]}\n${linkIn(lang, link)}`,
  }));
}
