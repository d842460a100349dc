import { imageRefusals } from '#kit/files/images.ts';

export const letterheadWords = {
  title: { fr: 'En-tête des documents', en: 'Letterhead' },
  about: {
    fr: (name: string) => `Le logo, le nom et l’adresse imprimés sur les documents : ${name}.`,
    en: (name: string) => `The logo, name and address printed on documents from ${name}.`,
  },
  lead: {
    fr: 'L’en-tête figure sur vos documents PDF et Word. Les documents déjà émis ne changent pas. Vos coordonnées s’affichent aussi sur la page d’inscription à vos appels.',
    en: 'The letterhead appears on your PDF and Word documents. Documents already issued do not change. Your contact details also appear on the sign-up page of your calls.',
  },
  logo: { fr: 'Logo', en: 'Logo' },
  logoHint: {
    fr: 'PNG ou JPEG de 40 Mo au plus, ou SVG de 5 Mo.',
    en: 'PNG or JPEG up to 40 MB, or SVG up to 5 MB.',
  },
  removeLogo: { fr: 'Retirer le logo', en: 'Remove the logo' },
  above: { fr: 'Lignes au-dessus du nom', en: 'Lines above the name' },
  aboveHint: {
    fr: 'Par exemple « République française », puis le département.',
    en: 'For example “République française”, then the département.',
  },
  name: { fr: 'Nom à imprimer', en: 'Name to print' },
  nameHint: {
    fr: (name: string) => `Par défaut : ${name}.`,
    en: (name: string) => `By default: ${name}.`,
  },
  address: { fr: 'Adresse', en: 'Address' },
  contact: { fr: 'Téléphone, courriel, site', en: 'Phone, email, website' },
  footer: { fr: 'Pied de page', en: 'Footer' },
  footerHint: { fr: 'Par exemple le numéro SIRET.', en: 'For example the SIRET number.' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'En-tête enregistré.', en: 'Letterhead saved.' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewPdf: { fr: 'Télécharger une page d’essai (PDF)', en: 'Download a test page (PDF)' },
  sample: { fr: 'Page d’essai', en: 'Test page' },
  sampleText: {
    fr: 'Vos documents porteront cet en-tête et ce pied de page.',
    en: 'Your documents will have this letterhead and this footer.',
  },
} as const;

export const letterheadRefusals = {
  ...imageRefusals,
  LOGO_BLANK: {
    fr: 'Ce logo est invisible sur fond blanc. Choisissez sa version en couleur ou en noir.',
    en: 'This logo is not visible on a white background. Choose a colour or black version.',
  },
  TOO_MANY_LINES: {
    fr: 'Ce texte a trop de lignes. Maximum : {text}.',
    en: 'This text has too many lines. Maximum: {text}.',
  },
} as const;
