/** The texts of an application's PDF and DOCX. */
export const downloadWords = {
  application: { fr: 'Dossier de candidature', en: 'Application' },
  draft: { fr: 'Brouillon', en: 'Draft' },
  fictitious: { fr: 'Dossier fictif', en: 'Fictitious' },
  folder: { fr: 'pieces', en: 'attachments' },
  continuedInPdf: { fr: 'La suite est dans le PDF du dossier.', en: 'The rest is in the application’s PDF.' },
  applicant: { fr: 'Candidat', en: 'Applicant' },
  organiser: { fr: 'Organisateur de l’appel', en: 'Call organiser' },
  reference: { fr: 'Référence', en: 'Reference' },
  version: { fr: 'Version', en: 'Version' },
  date: { fr: 'Date', en: 'Date' },
  dateAndSource: { fr: 'Date et source', en: 'Date and source' },
  submittedOn: { fr: 'Déposé le', en: 'Submitted on' },
  contents: { fr: 'Sommaire', en: 'Contents' },
  summary: { fr: 'Le projet en bref', en: 'The project in brief' },
  applies: {
    fr: (carrier: string, call: string) =>
      `Candidature portée par ${carrier}, en réponse à l’appel «\u00a0${call}\u00a0».`,
    en: (carrier: string, call: string) => `An application by ${carrier} to the call “${call}”.`,
  },
  covers: {
    fr: (places: string) => `Territoire\u00a0: ${places}.`,
    en: (places: string) => `Territory: ${places}.`,
  },
  countedNote: {
    fr: (places: string, source: string) => `Périmètre\u00a0: ${places}. Source\u00a0: ${source}`,
    en: (places: string, source: string) => `Area: ${places}. Source: ${source}`,
  },
  keyFigures: { fr: 'Chiffres clés', en: 'Key figures' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  value: { fr: 'Valeur', en: 'Value' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  comparison: {
    fr: (scope: string) => `Comparaison (${scope})`,
    en: (scope: string) => `Comparison (${scope})`,
  },
  missing: { fr: 'Non renseigné.', en: 'Not provided.' },
  missingBecause: {
    fr: (reason: string) => `Non renseigné. Motif : ${reason}`,
    en: (reason: string) => `Not provided. Reason: ${reason}`,
  },
  waived: { fr: (reason: string) => `Dispense : ${reason}`, en: (reason: string) => `Waived: ${reason}` },
  missingFigures: {
    fr: (names: readonly string[]) => `Chiffres non renseignés : ${names.join(' ; ')}.`,
    en: (names: readonly string[]) => `Figures not provided: ${names.join('; ')}.`,
  },
  countedInBrief: {
    fr: (count: string) => `Selon l’annuaire\u00a0: ${count} (voir «\u00a0Le projet en bref\u00a0»).`,
    en: (count: string) => `According to the directory: ${count} (see “The project in brief”).`,
  },
  governance: { fr: 'Instance de pilotage', en: 'Steering body' },
  seatsByCategory: {
    fr: (total: string) => `Sièges par collège (${total} au total)`,
    en: (total: string) => `Seats by member category (${total} in total)`,
  },
  composition: { fr: 'Composition', en: 'Members' },
  secondHand: {
    fr: 'Chiffre rapporté par la presse ou par un tiers.',
    en: 'Figure reported by the press or a third party.',
  },
  unconfirmed: { fr: 'Chiffre non établi.', en: 'Figure not established.' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  /** Some may still await a council's vote. */
  commitmentsCaption: { fr: 'Engagements de cette candidature', en: 'This application’s commitments' },
  /** Of a version filed without a first page. */
  earlierCommitmentsCaption: {
    fr: 'Engagements pris pour cette candidature',
    en: 'Commitments made for this application',
  },
  soughtCaption: { fr: 'Financements qui restent à obtenir', en: 'Funding still to be secured' },
  purpose: { fr: 'Objet', en: 'Purpose' },
  funder: { fr: 'Financeur', en: 'Funder' },
  pledgesCaption: {
    fr: 'Engagements signés dans les lettres de soutien',
    en: 'Commitments signed in the letters of support',
  },
  pledge: {
    fr: (wording: string, amount: string, due: string) =>
      `Engagement : ${wording}\nMontant : ${amount}\nÉchéance : ${due}`,
    en: (wording: string, amount: string, due: string) =>
      `Commitment: ${wording}\nAmount: ${amount}\nDue date: ${due}`,
  },
  commitment: { fr: 'Engagement', en: 'Commitment' },
  owner: { fr: 'Qui s’engage', en: 'Committed by' },
  amount: { fr: 'Montant', en: 'Amount' },
  due: { fr: 'Échéance', en: 'Due date' },
  notApplicable: { fr: 'sans objet', en: 'not applicable' },
  cashByPartner: { fr: 'Apports financiers par partenaire', en: 'Cash contributions by partner' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  attachments: { fr: 'Pièces jointes', en: 'Attachments' },
  attachmentsCaption: {
    fr: 'Les fichiers portent le même numéro dans l’archive ZIP.',
    en: 'The files have the same numbers in the ZIP archive.',
  },
  number: { fr: 'N°', en: 'No.' },
  attachment: { fr: 'Pièce', en: 'Attachment' },
  file: { fr: 'Fichier', en: 'File' },
  annex: { fr: 'Annexe', en: 'Annex' },
  resolutionOf: {
    fr: (council: string) => `Délibération, ${council}`,
    en: (council: string) => `Council resolution, ${council}`,
  },
  sources: { fr: 'Sources', en: 'Sources' },
  noSource: { fr: 'source non connue', en: 'source not known' },
  noDate: { fr: 'date non connue', en: 'date not known' },
  checksum: { fr: 'Empreinte SHA-256 de cette version', en: 'SHA-256 checksum of this version' },
} as const;

export const supportWords = {
  supporters: { fr: 'Qui soutient la candidature', en: 'Who supports the application' },
  letterCount: {
    fr: (count: number) => `Le dossier compte ${count} lettres.`,
    en: (count: number) => `The application holds ${count} letters.`,
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  signatory: { fr: 'Signataire', en: 'Signatory' },
  date: { fr: 'Date', en: 'Date' },
  letter: { fr: 'Lettre', en: 'Letter' },
  attachment: {
    fr: (number: string) => `Pièce jointe ${number}`,
    en: (number: string) => `Attachment ${number}`,
  },
  sharedText: { fr: 'Texte commun', en: 'Shared text' },
  ownText: { fr: 'Texte ci-dessous', en: 'Text below' },
  placeholder: { fr: '[nom de l’organisation]', en: '[organisation’s name]' },
  signedBy: {
    fr: (names: readonly string[]) => `Signé par : ${names.join(', ')}.`,
    en: (names: readonly string[]) => `Signed by: ${names.join(', ')}.`,
  },
  about: {
    fr: (names: readonly string[], remark: string) => `${remark.replace(/\.$/, '')} : ${names.join(', ')}.`,
    en: (names: readonly string[], remark: string) => `${remark.replace(/\.$/, '')}: ${names.join(', ')}.`,
  },
} as const;

/** The pages that end the jury's PDF. */
export const appendixWords = {
  annexes: { fr: 'Documents joints', en: 'Attached documents' },
  letters: { fr: 'Lettres signées', en: 'Signed letters' },
  resolutions: { fr: 'Délibérations jointes', en: 'Attached resolutions' },
  title: {
    fr: (number: string, name: string) => `Pièce jointe ${number} : ${name}`,
    en: (number: string, name: string) => `Attachment ${number}: ${name}`,
  },
  annotations: {
    fr: 'La signature électronique, les champs ou les annotations de ce fichier ne sont pas reproduits. L’original est dans l’archive ZIP.',
    en: 'This file’s electronic signature, form fields or annotations are not reproduced. The original is in the ZIP archive.',
  },
  notPdf: {
    fr: 'Ce fichier n’est pas un PDF. Il n’est donc pas reproduit ici.',
    en: 'This file is not a PDF, so it is not reproduced here.',
  },
  damaged: {
    fr: 'Ce PDF est endommagé ou illisible. Ses pages ne sont pas reproduites ici.',
    en: 'This PDF is damaged or unreadable. Its pages are not reproduced here.',
  },
  encrypted: {
    fr: 'Ce PDF est protégé. Ses pages ne sont pas reproduites ici.',
    en: 'This PDF is protected. Its pages are not reproduced here.',
  },
  covered: {
    fr: 'Des formes sont dessinées sur ce PDF, peut-être pour masquer un passage. Ses pages ne sont pas reproduites ici.',
    en: 'Shapes are drawn on this PDF, perhaps to hide a passage. Its pages are not reproduced here.',
  },
  tooLarge: {
    fr: 'Ce PDF est trop volumineux pour être reproduit ici.',
    en: 'This PDF is too large to be reproduced here.',
  },
  noRoom: {
    fr: 'Avec les images et les autres pièces du dossier, ce PDF est trop volumineux pour être reproduit ici.',
    en: 'With the application’s pictures and other attachments, this PDF is too large to be reproduced here.',
  },
  missing: { fr: 'Ce fichier est introuvable sur le site.', en: 'This file cannot be found on the site.' },
  inArchive: {
    fr: (number: string, name: string) =>
      `Le fichier « ${name} » porte le numéro ${number} dans l’archive ZIP, qui se télécharge au même endroit que ce PDF.`,
    en: (number: string, name: string) =>
      `The file “${name}” is number ${number} in the ZIP archive, which you can download from the same place as this PDF.`,
  },
  askSite: {
    fr: (name: string) => `Demandez « ${name} » à l’équipe de la candidature.`,
    en: (name: string) => `Ask the application’s team for “${name}”.`,
  },
  fileSuffix: { fr: 'complet', en: 'complete' },
} as const;
