import { counted } from '#kit/base/grammar.ts';

export const peopleImportWords = {
  title: { fr: 'Importer des personnes', en: 'Import people' },
  lead: {
    fr: 'Importez l’export de Brevo, de Mailchimp ou de Luma, ou votre propre tableur. Seule l’adresse est obligatoire. Aucune organisation n’est créée, rien n’est publié et aucun courriel ne part.',
    en: 'Import an export from Brevo, Mailchimp or Luma, or your own spreadsheet. Only the address is required. No organisation is created, nothing is published and no email is sent.',
  },
  apply: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'personne')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'person', 'people')}`,
  },
  agreed: {
    fr: 'Les abonnés de ce fichier ont-ils accepté de recevoir vos actualités ?',
    en: 'Did this file’s subscribers agree to get your news?',
  },
  agreedWithoutStatus: {
    fr: 'Ce fichier ne dit pas qui s’est désabonné. Toutes ces personnes acceptent-elles de recevoir vos actualités ?',
    en: 'This file does not say who unsubscribed. Do all these people agree to get your news?',
  },
  agreedHint: {
    fr: 'Sans accord, elles sont ajoutées à la liste et ne reçoivent pas vos envois groupés.',
    en: 'Without consent, they are added to the list and do not get your mailings.',
  },
  site: {
    fr: 'Oui, sur notre ancien site ou notre outil de newsletter',
    en: 'Yes, on our former site or newsletter tool',
  },
  event: { fr: 'Oui, en s’inscrivant à un événement', en: 'Yes, when registering for an event' },
  direct: { fr: 'Oui, sur papier ou par courriel', en: 'Yes, on paper or by email' },
  unknown: { fr: 'Non, ou je ne sais pas', en: 'No, or I do not know' },
  objected: { fr: 'Non, toutes refusent les envois groupés', en: 'No, they all refuse mailings' },
  dead: { fr: 'Ce sont des adresses invalides', en: 'These addresses are invalid' },
  subscribes: { fr: 'Abonné', en: 'Subscriber' },
  noConsent: { fr: 'Sans accord', en: 'No consent' },
  erased: {
    fr: 'Cette personne a demandé l’effacement de ses données.',
    en: 'This person asked for their data to be erased.',
  },
  moved: { fr: 'A changé d’adresse depuis', en: 'Has changed address since' },
  otherEmails: {
    fr: (emails: string) => `autres adresses non enregistrées\u00a0: ${emails}`,
    en: (emails: string) => `other addresses not saved: ${emails}`,
  },
  notTaken: {
    fr: (values: string) => `non repris du fichier\u00a0: ${values}`,
    en: (values: string) => `not taken from the file: ${values}`,
  },
  replaced: {
    fr: (values: string) => `à la place de\u00a0: ${values}`,
    en: (values: string) => `instead of: ${values}`,
  },
  languages: { fr: { fr: 'français', en: 'French' }, en: { fr: 'anglais', en: 'English' } },
  differs: {
    fr: 'Ce fichier donne un autre nom, une autre organisation ou une autre langue à des personnes de la liste. Lesquels garder ?',
    en: 'This file gives another name, organisation or language to people in the list. Which ones should be kept?',
  },
  keepStored: { fr: 'Ceux de la liste', en: 'Those in the list' },
  takeFile: { fr: 'Ceux du fichier', en: 'Those in the file' },
  onlyConfirms: {
    fr: 'Ce fichier ne change rien aujourd’hui. Si vous l’importez, ces personnes resteront dans la liste même si vous annulez un import précédent.',
    en: 'This file changes nothing today. If you import it, these people will stay in the list even if you undo an earlier import.',
  },
  tagsLeftOut: {
    fr: 'étiquettes trop longues ou trop nombreuses écartées',
    en: 'tags that are too long or too many are left out',
  },
  formerAddress: {
    fr: (email: string) => `Ancienne adresse de ${email}, sous un autre nom`,
    en: (email: string) => `Former address of ${email}, under another name`,
  },
  undoIntro: {
    fr: 'Les personnes, les accords et les étiquettes que seul ce fichier a donnés sont retirés. Ce qui vient d’un autre fichier, de votre équipe ou de la personne reste. Ses refus restent en vigueur.',
    en: 'The people, consents and tags that only this file gave are removed. What came from another file, your team or the person stays. Its refusals stay in force.',
  },
  liftRefusals: { fr: 'Retirer aussi ses refus', en: 'Also remove its refusals' },
  liftHint: {
    fr: 'Seulement s’ils ont été enregistrés par erreur : ces adresses pourront recevoir vos envois.',
    en: 'Only if they were recorded by mistake: these addresses may then get your mailings.',
  },
  confirmUndo: { fr: 'Confirmer l’annulation', en: 'Undo the import' },
  undone: {
    fr: (people: number, refusals: number) =>
      `L’import est annulé. Personnes concernées\u00a0: ${people}. Refus retirés\u00a0: ${refusals}.`,
    en: (people: number, refusals: number) =>
      `The import is undone. People affected: ${people}. Refusals removed: ${refusals}.`,
  },
  earlier: { fr: 'Imports précédents', en: 'Earlier imports' },
  earlierLine: {
    fr: (when: string, count: number) => `${when} : ${counted(count, 'fr', 'personne')}`,
    en: (when: string, count: number) => `${when}: ${counted(count, 'en', 'person', 'people')}`,
  },
} as const;

/** Stored with each consent. */
export const consentPlaces = {
  site: { fr: 'Ancien site ou outil de newsletter', en: 'Former site or newsletter tool' },
  event: { fr: 'Inscription à un événement', en: 'Registration for an event' },
  direct: { fr: 'Sur papier ou par courriel', en: 'On paper or by email' },
} as const;
