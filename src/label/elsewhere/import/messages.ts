import type { Said } from '#kit/base/i18n.ts';
import type { FileFault } from './signed-file.rules.ts';

export const importWords = {
  lead: {
    fr: 'Si votre territoire a son propre site Totem, envoyez le zip du dossier que vous y avez rédigé. Vous le relirez avant de le déposer.',
    en: 'If your territory has its own Totem site, upload the zip of the application that you wrote there. You will check it before you submit it.',
  },
  file: { fr: 'Dossier (zip)', en: 'Application (zip)' },
  fileHint: {
    fr: 'Il se télécharge sur la page du dossier. 250 Mo au plus.',
    en: 'Download it from the application’s page. 250 MB at most.',
  },
  upload: { fr: 'Voir l’aperçu', en: 'Preview' },
  preview: { fr: 'Aperçu de l’import', en: 'Import preview' },
  previewLead: { fr: 'Ce fichier n’a encore rien modifié.', en: 'This file has not changed anything yet.' },
  confirm: { fr: 'Importer dans le brouillon', en: 'Import into the draft' },
  open: { fr: 'Ouvrir le dossier', en: 'Open the application' },
  call: { fr: 'Appel', en: 'Call' },
  site: { fr: 'Site d’origine', en: 'Written on' },
  exportedAt: { fr: 'Date du fichier', en: 'File date' },
  target: { fr: 'Destination', en: 'Destination' },
  instead: { fr: 'Autre choix :', en: 'Or:' },
  toNew: { fr: 'Une nouvelle candidature', en: 'A new application' },
  toDraft: {
    fr: (title: string) => `Le brouillon de « ${title} »`,
    en: (title: string) => `The draft of “${title}”`,
  },
  toRenewal: {
    fr: (title: string) => `Le renouvellement de « ${title} »`,
    en: (title: string) => `The renewal of “${title}”`,
  },
  contents: { fr: 'Contenu du fichier', en: 'In the file' },
  answers: { fr: 'Réponses', en: 'Answers' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  governance: { fr: 'Gouvernance', en: 'Governance' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  letters: { fr: 'Lettres signées', en: 'Signed letters' },
  votes: { fr: 'Délibérations', en: 'Council resolutions' },
  documents: { fr: 'Pièces', en: 'Documents' },
  replaced: { fr: 'Remplacé ou retiré du brouillon', en: 'Replaced or removed in the draft' },
  replacedHint: {
    fr: 'Ces anciennes valeurs restent lisibles sur cette page après l’import. Le reste du brouillon et les versions déposées ne changent pas.',
    en: 'You can still read these earlier values on this page after the import. The rest of the draft and the submitted versions do not change.',
  },
  leftOut: { fr: 'Non repris', en: 'Not imported' },
  leftOutHint: {
    fr: 'Cette version de l’appel ne prévoit pas ces éléments. Ils restent sur cette page, d’où vous pouvez les copier.',
    en: 'This version of the call has no place for these. They stay on this page, from which you can copy them.',
  },
  reworded: { fr: 'Questions reformulées', en: 'Reworded questions' },
  rewordedHint: {
    fr: 'Vos réponses sont reprises : relisez-les. Chaque question est suivie de celle à laquelle vous avez répondu.',
    en: 'Your answers are imported: read them again. Each question is followed by the one that you answered.',
  },
  moved: { fr: 'Placé en annexe', en: 'Added as appendices' },
  movedHint: { fr: 'L’appel ne demande pas ces pièces.', en: 'The call does not ask for these documents.' },
  secondLetter: {
    fr: 'Cette organisation a déjà une lettre dans le dossier, et l’appel n’en accepte qu’une.',
    en: 'This organisation already has a letter in the application, and the call accepts only one.',
  },
  unchanged: {
    fr: 'Ce dossier est déjà importé. Le fichier n’apporte aucun changement.',
    en: 'This application is already imported. The file changes nothing.',
  },
  older: {
    fr: 'Ce fichier est plus ancien que le dernier importé.',
    en: 'This file is older than the last one that you imported.',
  },
  otherVersion: {
    fr: (file: number, here: number) =>
      `Le fichier répond à la version ${file} de l’appel, et votre candidature à la version ${here}. Les réponses suivent leurs questions.`,
    en: (file: number, here: number) =>
      `The file answers version ${file} of the call, and your application version ${here}. Answers follow their questions.`,
  },
  noCall: {
    fr: (name: string) =>
      `Ce dossier a été rédigé pour « ${name} », sans lien avec cet appel. Seules les questions de même intitulé sont reprises.`,
    en: (name: string) =>
      `This application was written for “${name}”, with no link to this call. Only questions with the same wording are imported.`,
  },
  frozen: {
    fr: 'Ce dossier est déjà déposé et ne peut plus être modifié. Rien n’a été importé.',
    en: 'This application was already submitted and can no longer be changed. Nothing was imported.',
  },
  expired: {
    fr: 'Cet aperçu a expiré. Envoyez de nouveau le fichier.',
    en: 'This preview has expired. Upload the file again.',
  },
  importOf: { fr: (when: string) => `Import du ${when}`, en: (when: string) => `Import of ${when}` },
  allImported: {
    fr: 'Tout a été repris, sans rien remplacer.',
    en: 'Everything was imported, and nothing was replaced.',
  },
  reason: {
    fr: 'Import d’une nouvelle version du dossier.',
    en: 'A new version of the application was imported.',
  },
} as const;

export const previewRefusals = {
  PREVIEW_STALE: {
    fr: 'La candidature a changé depuis cet aperçu. Rien n’a été importé : relisez la page.',
    en: 'The application has changed since this preview. Nothing was imported: check the page again.',
  },
} as const;

export const fileRefusals: Readonly<Record<FileFault['code'], Said>> = {
  NOT_ZIP: {
    fr: 'Ce fichier n’est pas un zip. Si votre ordinateur a décompressé le dossier, compressez-le de nouveau en entier.',
    en: 'This file is not a zip. If your computer unpacked the application, zip the whole folder again.',
  },
  ZIP_DAMAGED: {
    fr: 'Ce zip est incomplet ou endommagé. Téléchargez-le de nouveau sur votre site.',
    en: 'This zip is incomplete or damaged. Download it again from your site.',
  },
  ZIP_ENCRYPTED: {
    fr: 'Ce zip est protégé par un mot de passe. Envoyez-le sans protection.',
    en: 'This zip has a password. Upload it without one.',
  },
  ZIP_TOO_LARGE: {
    fr: 'Ce zip est trop volumineux une fois décompressé : 250 Mo, dont 10 Mo de texte, et 1 000 pièces au plus. Retirez des pièces sur votre site, et ajoutez-les ici après l’import.',
    en: 'This zip is too large once unpacked: at most 250 MB, 10 MB of it text, and 1,000 documents. Remove some documents on your site, and add them here after the import.',
  },
  NO_DOSSIER: {
    fr: 'Ce zip ne contient pas le fichier dossier.json de Totem. Envoyez le zip d’un dossier rédigé sur le site Totem de votre territoire. Si c’est le cas, votre site doit être mis à jour.',
    en: 'This zip does not hold Totem’s dossier.json. Upload the zip of an application written on your territory’s own Totem site. If it is one, your site needs upgrading.',
  },
  SEVERAL_DOSSIERS: {
    fr: 'Ce zip contient plusieurs dossiers. Envoyez-en un seul.',
    en: 'This zip holds several applications. Upload only one.',
  },
  NEWER_FORMAT: {
    fr: 'Ce dossier vient d’une version plus récente de Totem. Demandez à l’organisateur de mettre son site à jour.',
    en: 'This application comes from a newer version of Totem. Ask the organiser to upgrade its site.',
  },
  UNSIGNED: {
    fr: 'Ce dossier n’est pas signé. Demandez à l’administrateur de votre site de vérifier sa clé de signature, puis téléchargez de nouveau le zip.',
    en: 'This application is not signed. Ask your site’s administrator to check its signing key, then download the zip again.',
  },
  TOO_MANY_VALUES: {
    fr: 'Le fichier dossier.json contient trop de valeurs, ou trop de niveaux. Téléchargez de nouveau le zip depuis votre site.',
    en: 'dossier.json has too many values or too many levels. Download the zip from your site again.',
  },
  ALTERED: {
    fr: 'Le fichier dossier.json a été modifié depuis sa signature. Corrigez le dossier sur votre site, puis téléchargez de nouveau le zip.',
    en: 'dossier.json was changed after it was signed. Edit the application on your site, then download the zip again.',
  },
  INVALID_MEMBER: {
    fr: 'Une valeur de dossier.json n’est pas valide : {text}.',
    en: 'A value in dossier.json is not valid: {text}.',
  },
  ATTACHMENT_ALTERED: {
    fr: 'La pièce « {text} » manque dans le zip ou a été modifiée. Vérifiez-la sur votre site, puis téléchargez de nouveau le zip.',
    en: 'The document “{text}” is missing from the zip or was changed. Check it on your site, then download the zip again.',
  },
  ATTACHMENT_REFUSED: {
    fr: 'La pièce « {text} » dépasse 20 Mo ou n’est pas d’un type accepté. Remplacez-la sur votre site.',
    en: 'The document “{text}” is over 20 MB or is not of an accepted type. Replace it on your site.',
  },
  OTHER_KEY: {
    fr: 'Ce dossier n’est pas signé avec la clé connue pour votre site. Téléchargez-le de nouveau. Si votre site a changé de clé, demandez à l’organisateur de la confirmer.',
    en: 'This application is not signed with the key that is known for your site. Download it again. If your site has a new key, ask the organiser to confirm it.',
  },
  OTHER_SITE: {
    fr: 'Ce dossier vient du site {text}, et non de celui déclaré pour votre territoire. Vérifiez le fichier, ou corrigez l’adresse de votre site.',
    en: 'This application comes from {text}, not from the site given for your territory. Check the file, or correct your site’s address.',
  },
  OTHER_CALL: {
    fr: 'Ce dossier répond à un autre appel : « {text} ».',
    en: 'This application answers another call: “{text}”.',
  },
  CALL_UNKNOWN: {
    fr: 'Ce dossier n’indique pas à quel appel il répond. Choisissez d’abord l’appel auquel vous candidatez, puis importez le dossier depuis son formulaire.',
    en: 'This application does not say which call it answers. Choose the call first, then import the application from its form.',
  },
  EXAMPLE: {
    fr: 'Ce dossier vient d’un site de démonstration.',
    en: 'This application comes from a demo site.',
  },
};
