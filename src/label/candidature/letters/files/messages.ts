import type { Said } from '#kit/base/i18n.ts';
import { signingRefusals } from '../signing.messages.ts';

export const fileWords = {
  add: { fr: 'Ajouter une lettre signée (PDF)', en: 'Add a signed letter (PDF)' },
  addHere: { fr: 'Ajouter le PDF', en: 'Add the PDF' },
  lead: {
    fr: 'La lettre compte parmi les soutiens et sera jointe au dossier. Le PDF n’est jamais publié.',
    en: 'The letter counts as support and goes with the application. The PDF is never published.',
  },
  correct: { fr: 'Corriger la lettre', en: 'Correct the letter' },
  send: { fr: 'Envoyer un PDF signé', en: 'Send a signed PDF' },
  onPaper: {
    fr: 'Vous préférez votre papier à en-tête ? Une photo de la lettre convient aussi.',
    en: 'Prefer your own letterhead? A photo of the letter will also do.',
  },
  file: { fr: 'Lettre signée', en: 'Signed letter' },
  fileHint: {
    fr: 'Un PDF de 20 Mo au plus, ou une photo de chaque page (10 au plus).',
    en: 'A PDF of up to 20 MB, or a photo of each page (up to 10).',
  },
  keepHint: { fr: 'Laissez vide pour garder le PDF actuel.', en: 'Leave empty to keep the current PDF.' },
  name: { fr: 'Nom du signataire', en: 'Signatory’s name' },
  capacity: { fr: 'Fonction du signataire', en: 'Signatory’s job title' },
  emailHint: {
    fr: 'Elle sert à retrouver ses données à sa demande.',
    en: 'It is used to find their data if they ask.',
  },
  save: { fr: 'Enregistrer la lettre', en: 'Save the letter' },
  download: { fr: 'Télécharger la lettre (PDF)', en: 'Download the letter (PDF)' },
  addedBy: {
    fr: (name: string | null) => `Ajoutée par ${name ?? 'l’équipe'}`,
    en: (name: string | null) => `Added by ${name ?? 'the team'}`,
  },
  acceptedBy: {
    fr: (name: string | null) => `Envoyée depuis la page publique, acceptée par ${name ?? 'l’équipe'}`,
    en: (name: string | null) => `Sent from the public page, accepted by ${name ?? 'the team'}`,
  },
  addedOn: { fr: (moment: string) => `Ajoutée le ${moment}.`, en: (moment: string) => `Added on ${moment}.` },
  bySignatory: { fr: 'PDF envoyé par le signataire', en: 'PDF sent by the signatory' },
  erased: {
    fr: 'Le PDF a été effacé avec les données de son signataire.',
    en: 'The PDF was erased with its signatory’s data.',
  },
  deleted: {
    fr: 'Le PDF a été supprimé après le retrait de la lettre.',
    en: 'The PDF was deleted after the letter was withdrawn.',
  },
  signatory: { fr: (email: string) => `Signataire : ${email}`, en: (email: string) => `Signatory: ${email}` },
  erase: {
    fr: (name: string) => `${name} demande l’effacement de ses données`,
    en: (name: string) => `${name} asks for their data to be erased`,
  },
  eraseMeans: {
    fr: 'Son nom et le PDF seront supprimés, y compris des dossiers déposés sur ce site. Cette action est définitive.',
    en: 'Their name and the PDF will be deleted, including from applications submitted on this site. This cannot be undone.',
  },
  eraseNow: { fr: 'Effacer le nom et le PDF', en: 'Erase the name and the PDF' },
} as const;

interface NamedLetter {
  readonly organisation: string;
  readonly candidature: string;
  readonly signatory: string;
}

/** What an erasure says of each letter, before it goes. */
export const erasureWords = {
  letter: {
    fr: (one: NamedLetter) =>
      `${one.organisation}, pour « ${one.candidature} », signée par ${one.signatory}.`,
    en: (one: NamedLetter) => `${one.organisation}, for “${one.candidature}”, signed by ${one.signatory}.`,
  },
  filed: {
    fr: 'Cette lettre figure dans un dossier déposé.',
    en: 'This letter is in a submitted application.',
  },
  unfiled: { fr: 'Cette lettre n’a pas été déposée.', en: 'This letter has not been submitted.' },
  pdf: { fr: 'L’effacer supprime le nom et le PDF.', en: 'Erasing it deletes the name and the PDF.' },
  typed: {
    fr: 'L’effacer supprime le nom ; le texte reste.',
    en: 'Erasing it deletes the name; the text stays.',
  },
  offer: {
    fr: 'Proposée depuis la page publique, elle n’a pas été acceptée. L’effacer la supprime en entier.',
    en: 'It was offered from the public page and has not been accepted. Erasing it deletes all of it.',
  },
} as const;

export const fileRefusals: Readonly<Record<string, Said>> = {
  ...signingRefusals,
  FILE_MISSING: { fr: 'Choisissez le PDF de la lettre.', en: 'Choose the letter’s PDF.' },
  FILE_TOO_LARGE: {
    fr: 'Ce fichier dépasse 20 Mo, ou 40 Mo pour une photo. Numérisez la lettre en qualité réduite.',
    en: 'This file is over 20 MB, or 40 MB for a photo. Scan the letter at a lower quality.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Choisissez un PDF ou une photo. Pour convertir un document, ouvrez-le, puis choisissez « Imprimer » et « Enregistrer en PDF ».',
    en: 'Choose a PDF or a photo. To convert a document, open it, then choose “Print” and “Save as PDF”.',
  },
  STALE: {
    fr: 'Cette lettre a changé pendant votre saisie. Relisez-la avant de la remplacer.',
    en: 'This letter changed while you were typing. Check it before you replace it.',
  },
  LINK_GONE: {
    fr: 'Cette demande a été retirée ou a expiré.',
    en: 'This request was withdrawn or has expired.',
  },
};

export const teamFileRefusals: Readonly<Record<string, Said>> = {
  ...fileRefusals,
  STRUCTURE_ALREADY_SIGNED: {
    fr: 'Cette organisation a déjà une lettre, et cet appel n’en accepte qu’une. Retirez d’abord l’autre.',
    en: 'This organisation already has a letter, and this call accepts only one. Withdraw the other first.',
  },
  SIGNED_BY_OTHER: {
    fr: 'Seul son signataire peut corriger cette lettre. Vous pouvez la retirer et en ajouter une autre.',
    en: 'Only its signatory can correct this letter. You can withdraw it and add another.',
  },
  NO_SIGNATORY_ADDRESS: {
    fr: 'Pour remercier le signataire, saisissez sa propre adresse, et non celle d’un autre contact.',
    en: 'To thank the signatory, enter their own address, not another contact’s.',
  },
  SAME_FILE: {
    fr: 'Ce PDF est déjà enregistré pour cette organisation.',
    en: 'This PDF is already recorded for this organisation.',
  },
};

export const attachmentWords = {
  title: { fr: 'Fichiers à vérifier', en: 'Files to check' },
  pdfCut: {
    fr: (name: string) => `${name} : le PDF est incomplet. Remplacez-le.`,
    en: (name: string) => `${name}: the PDF is incomplete. Replace it.`,
  },
  pdfEncrypted: {
    fr: (name: string) => `${name} : le PDF est protégé. Vérifiez qu’il s’ouvre sans mot de passe.`,
    en: (name: string) => `${name}: the PDF is protected. Check that it opens without a password.`,
  },
  tooLarge: {
    fr: (size: string, max: string) =>
      `Les pièces et les lettres pèsent déjà ${size}. Le site du programme accepte un zip de ${max} au plus, dossier et images compris. Numérisez les plus lourdes à une résolution plus basse.`,
    en: (size: string, max: string) =>
      `The documents and letters already take ${size}. The programme’s site accepts a zip of ${max} at most, with the application and its pictures. Scan the largest at a lower resolution.`,
  },
} as const;
