import { imageRefusals } from '#kit/files/images.ts';

export const logoWords = {
  change: { fr: 'Changer le logo', en: 'Change the logo' },
  changeLead: {
    fr: 'Le logo s’affiche sur la page de l’organisation, dans l’annuaire, la vue « Paysage » et la vitrine des champions. Sans logo, les initiales sont affichées.',
    en: 'The logo appears on the organisation’s page and in the directory, the landscape view and the champions’ showcase. If there is no logo, the organisation’s initials are shown.',
  },
  file: { fr: 'Image du logo', en: 'Logo image' },
  fileHint: {
    fr: 'PNG, JPEG ou WebP de 40 Mo au plus, GIF ou SVG de 5 Mo. L’image est réduite et affichée sur fond blanc. Ses métadonnées sont supprimées.',
    en: 'PNG, JPEG or WebP up to 40 MB, GIF or SVG up to 5 MB. It is resized, stripped of its metadata and shown on white.',
  },
  remove: { fr: 'Retirer le logo actuel', en: 'Remove the current logo' },
  removeHint: { fr: 'Sans effet si vous envoyez une image.', en: 'Ignored if you upload an image.' },
  save: { fr: 'Enregistrer', en: 'Save' },
  current: { fr: 'Logo actuel', en: 'Current logo' },
  propose: { fr: 'Proposer un logo', en: 'Propose a logo' },
  proposeLead: {
    fr: 'L’équipe du territoire publiera votre logo après vérification. En l’envoyant, vous autorisez son affichage sur ce site et dans ses documents. Votre lien reste valable pour vos corrections.',
    en: 'The team will review your logo before publishing it. By sending it, you agree to its use on this site and in the site’s documents. You can still use your link to send corrections.',
  },
  backToClaim: { fr: 'Vos corrections', en: 'Your corrections' },
  waiting: {
    fr: 'Votre logo a été envoyé. L’équipe va l’examiner.',
    en: 'Your logo has been sent. The team will review it.',
  },
  accepted: { fr: 'L’équipe a publié votre logo.', en: 'The team has published your logo.' },
  refused: {
    fr: 'L’équipe n’a pas retenu ce logo. Demandez un nouveau lien pour en proposer un autre.',
    en: 'The team declined this logo. Ask for a new link to propose another.',
  },
  proposed: { fr: 'Logo proposé', en: 'Proposed logo' },
  own_domain: {
    fr: 'Envoyé depuis une adresse électronique du même domaine que le site de l’organisation.',
    en: 'Sent from an e-mail address at the organisation’s own domain.',
  },
  none: {
    fr: 'L’adresse de l’expéditeur ne prouve pas qu’il représente cette organisation.',
    en: 'The sender’s address does not prove that they represent the organisation.',
  },
  account: {
    fr: 'Envoyé depuis « Mon entreprise », par une personne qui y a accès.',
    en: 'Sent from “My company”, by a person who has access to it.',
  },
  answer: { fr: 'Réponse', en: 'Answer' },
} as const;

export const logoRefusals = {
  ...imageRefusals,
  LOGO_MISSING: { fr: 'Choisissez une image.', en: 'Choose an image.' },
  LOGO_BLANK: {
    fr: 'Ce logo est blanc ou vide : il serait invisible sur fond blanc. Envoyez sa version en couleur.',
    en: 'This logo is white or blank, so it would be invisible on a white background. Upload a colour version.',
  },
  PROPOSED: {
    fr: 'Un logo a déjà été envoyé par ce lien.',
    en: 'A logo was already sent through this link.',
  },
  ANSWERED: {
    fr: 'Quelqu’un a déjà accepté ou refusé ce logo.',
    en: 'Someone else has already reviewed this logo.',
  },
} as const;

export const batchWords = {
  title: { fr: 'Importer des logos', en: 'Import logos' },
  lead: {
    fr: 'Donnez à chaque image le nom ou le SIREN de son organisation, par exemple « logo-soitec.png ».',
    en: 'Name each image after its organisation or its SIREN, for example “logo-soitec.png”.',
  },
  files: { fr: 'Archive zip ou images', en: 'Zip archive or images' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewLead: {
    fr: (matched: number, all: number) =>
      `Fichiers reconnus : ${matched} sur ${all}. Ils remplaceront les logos actuels.`,
    en: (matched: number, all: number) =>
      `Files matched: ${matched} of ${all}. They will replace the current logos.`,
  },
  matched: { fr: 'Organisation reconnue.', en: 'Organisation found.' },
  ambiguous: {
    fr: 'Plusieurs organisations ou fichiers portent ce nom : choisissez.',
    en: 'Several organisations or files have this name: choose one.',
  },
  unmatched: {
    fr: 'Nom non reconnu : choisissez l’organisation.',
    en: 'Name not found: choose the organisation.',
  },
  refused: {
    fr: (path: string, why: string) => `Fichier refusé : ${path}. ${why}`,
    en: (path: string, why: string) => `File refused: ${path}. ${why}`,
  },
  skip: { fr: 'Ne pas importer', en: 'Do not import' },
  publish: { fr: 'Publier les logos', en: 'Publish the logos' },
  applied: {
    fr: (count: number) => `Logos publiés : ${count}.`,
    en: (count: number) => `Logos published: ${count}.`,
  },
  undo: { fr: 'Annuler cet import', en: 'Undo this import' },
  undone: {
    fr: 'Import annulé. Les logos modifiés depuis sont conservés.',
    en: 'Import undone. Logos changed since the import have been kept.',
  },
  last: { fr: 'Derniers imports de logos', en: 'Latest logo imports' },
  day: { fr: 'Date', en: 'Date' },
  count: { fr: 'Logos', en: 'Logos' },
  state: { fr: 'État', en: 'Status' },
} as const;

export const batchStates = {
  draft: { fr: 'Non publié', en: 'Not published' },
  applied: { fr: 'Publié', en: 'Published' },
  undone: { fr: 'Annulé', en: 'Undone' },
} as const;

export const batchRefusals = {
  NO_IMAGE: {
    fr: 'Choisissez des images, ou une archive qui en contient.',
    en: 'Choose images, or a zip archive containing images.',
  },
  TOO_MANY: { fr: 'Envoyez 500 fichiers au plus.', en: 'Upload no more than 500 files.' },
  TOO_HEAVY: { fr: 'Cette image dépasse 5 Mo.', en: 'This image is over 5 MB.' },
  ZIP_UNREADABLE: {
    fr: 'Cette archive est abîmée ou protégée par un mot de passe.',
    en: 'This archive is damaged or password-protected.',
  },
  ZIP_TOO_LARGE: {
    fr: 'Cette archive est trop volumineuse une fois décompressée.',
    en: 'This archive is too large once unpacked.',
  },
  CHOSEN_TWICE: {
    fr: 'Choisissez un seul fichier par organisation.',
    en: 'Choose only one file for each organisation.',
  },
  NONE_CHOSEN: { fr: 'Choisissez au moins une organisation.', en: 'Choose at least one organisation.' },
} as const;
