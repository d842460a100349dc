import type { Said } from '#kit/base/i18n.ts';
import { fileRefusals } from '../files/messages.ts';

export const offerWords = {
  support: { fr: 'Soutenir la candidature', en: 'Support this application' },
  lead: {
    fr: 'Envoyez la lettre de votre organisation. L’équipe la lira avant de la joindre au dossier.',
    en: 'Send your organisation’s letter. The team will read it before adding it to the application.',
  },
  email: { fr: 'Votre adresse électronique', en: 'Your email address' },
  pdf: { fr: 'Ou votre lettre déjà signée', en: 'Or a letter you have already signed' },
  pdfHint: {
    fr: 'Un PDF de 5 Mo au plus, ou une photo de chaque page (10 au plus). Cet envoi remplace le texte.',
    en: 'A PDF of up to 5 MB, or a photo of each page (up to 10). It replaces the text.',
  },
  send: { fr: 'Envoyer ma lettre', en: 'Send my letter' },
  checkMail: {
    fr: (days: number) =>
      `Dernière étape : ouvrez le lien envoyé à votre adresse et confirmez votre lettre, sous ${days} jours.`,
    en: (days: number) =>
      `One last step: open the link sent to your address and confirm your letter within ${days} days.`,
  },
  closed: {
    fr: 'Cette candidature ne reçoit pas de lettres sur cette page.',
    en: 'This application is not taking letters on this page.',
  },
  own: { fr: 'Votre lettre de soutien', en: 'Your letter of support' },
  unconfirmed: {
    fr: 'Relisez votre lettre, puis confirmez-la pour la transmettre à l’équipe.',
    en: 'Check your letter, then confirm it to pass it to the team.',
  },
  waiting: {
    fr: 'Merci. L’équipe a reçu votre lettre et va la lire.',
    en: 'Thank you. The team has received your letter and will read it.',
  },
  accepted: {
    fr: 'L’équipe a accepté votre lettre. Merci de votre soutien.',
    en: 'The team has accepted your letter. Thank you for your support.',
  },
  declined: {
    fr: 'L’équipe n’a pas retenu votre lettre.',
    en: 'The team has decided not to use your letter.',
  },
  confirm: { fr: 'Confirmer et signer', en: 'Confirm and sign' },
  edit: { fr: 'Modifier ma lettre', en: 'Edit my letter' },
  saveChanges: { fr: 'Signer la lettre modifiée', en: 'Sign the edited letter' },
  withdraw: { fr: 'Supprimer ma lettre', en: 'Delete my letter' },
  title: { fr: 'Lettres de soutien proposées', en: 'Letters of support offered' },
  toRead: {
    fr: (count: number) => `Lettres de soutien à accepter (${count})`,
    en: (count: number) => `Letters of support to accept (${count})`,
  },
  none: { fr: 'Aucune lettre n’attend votre réponse.', en: 'No letter is waiting for your answer.' },
  confirmedAddress: { fr: 'adresse confirmée', en: 'address confirmed' },
  uncheckedAddress: {
    fr: 'adresse non confirmée : contactez l’organisation avant d’accepter',
    en: 'address not confirmed: contact the organisation before you accept',
  },
  declinedOnes: { fr: 'Lettres refusées', en: 'Declined letters' },
  several: { fr: 'Répondre à plusieurs lettres', en: 'Answer several letters' },
  accept: { fr: 'Accepter', en: 'Accept' },
  decline: { fr: 'Refuser', en: 'Decline' },
  eachSignatory: { fr: 'chaque signataire', en: 'each signatory' },
  confirmSubject: {
    fr: (title: string) => `Confirmez votre soutien à « ${title} »`,
    en: (title: string) => `Confirm your support for “${title}”`,
  },
  confirmBody: {
    fr: (link: string, days: number) =>
      `Pour transmettre votre lettre de soutien à l’équipe, confirmez-la dès maintenant. Sans confirmation, elle est supprimée après ${days} jours.\n\n${link}\n\nSi vous n’avez rien envoyé, ignorez ce message : la lettre sera supprimée.`,
    en: (link: string, days: number) =>
      `To pass your letter of support to the team, confirm it now. If you do not, it is deleted after ${days} days.\n\n${link}\n\nIf you did not send one, ignore this message and the letter will be deleted.`,
  },
} as const;

export const offerRefusals: Readonly<Record<string, Said>> = {
  ...fileRefusals,
  FILE_CLOSED: offerWords.closed,
  FILE_TOO_LARGE: {
    fr: 'Ce fichier dépasse 5 Mo, ou 40 Mo pour une photo. Numérisez la lettre en qualité réduite.',
    en: 'This file is over 5 MB, or 40 MB for a photo. Scan the letter at a lower quality.',
  },
  TOO_MANY_TODAY: {
    fr: 'Trop de lettres ont été envoyées aujourd’hui.',
    en: 'Too many letters have been sent today.',
  },
  NO_ROOM: {
    fr: 'Trop de PDF sont en attente. Envoyez le texte de votre lettre à la place.',
    en: 'Too many PDFs are waiting. Send the text of your letter instead.',
  },
  DECIDED: {
    fr: 'L’équipe a déjà répondu à cette lettre.',
    en: 'The team has already answered this letter.',
  },
};
