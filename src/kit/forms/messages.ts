import type { Said } from '../base/i18n.ts';
import { ambiguityWords } from '../tables/ambiguity.ts';
export const formWords = {
  optional: { fr: '(facultatif)', en: '(optional)' },
  choose: { fr: 'Choisissez', en: 'Choose' },
  inFrench: { fr: 'en français', en: 'in French' },
  englishVersion: { fr: 'Traduire en anglais', en: 'Translate into English' },
  inEnglish: { fr: 'en anglais', en: 'in English' },
  back: { fr: 'Retour', en: 'Back' },
  source: { fr: 'Source', en: 'Source' },
  sourceHint: {
    fr: 'Citez la décision, le bilan ou l’article. Ce texte est public.',
    en: 'Cite the decision, report or article. This text is public.',
  },
  sourceUrl: { fr: 'Lien vers la source', en: 'Link to the source' },
  ambiguousDate: {
    fr: 'Écrivez le mois en lettres, par exemple 3 avril 2026.',
    en: 'This date can be read two ways. Write the name of the month, for example 3 April 2026.',
  },
  changedTitle: {
    fr: 'Quelqu’un a fait une modification entre-temps',
    en: 'Someone made a change in the meantime',
  },
  changedMeanwhile: {
    fr: 'Quelqu’un a modifié ces informations pendant votre saisie. Vérifiez les champs signalés, puis enregistrez de nouveau.',
    en: 'Someone changed this while you were editing. Check the marked fields, then save again.',
  },
  versionMissing: {
    fr: 'Cet envoi ne dit pas quelle version il modifie. Rien n’a été enregistré : vérifiez les informations, puis envoyez de nouveau.',
    en: 'This form did not say which version it changes. Nothing was saved: check the information, then send it again.',
  },
  waitTitle: { fr: 'Réessayez plus tard', en: 'Try again later' },
  changedSinceOpened: {
    fr: 'Ces informations ont été modifiées pendant votre saisie. Consultez-les dans un autre onglet : si vous envoyez de nouveau ce formulaire, votre saisie peut remplacer ces modifications.',
    en: 'This information changed while you were editing. Check it in another tab first, because sending this form again may overwrite those changes.',
  },
  theirsTaken: {
    fr: 'Ce champ affiche maintenant la modification de l’autre personne.',
    en: 'This field now shows the other person’s change.',
  },
  theirsIs: {
    fr: (value: string) =>
      `L’autre personne a enregistré « ${value} ». Votre saisie remplacera cette valeur.`,
    en: (value: string) => `The other person saved “${value}”. Your entry will replace it.`,
  },
  theirsEmpty: {
    fr: 'L’autre personne a vidé ce champ. Votre saisie sera conservée si vous enregistrez.',
    en: 'The other person cleared this field. Saving will keep your entry.',
  },
  ticked: { fr: 'oui', en: 'yes' },
  formGone: {
    fr: 'Votre texte n’a pas été enregistré. Copiez-le si vous en avez besoin :',
    en: 'Your text was not saved. Copy it if you need it:',
  },
  expired: {
    fr: 'Votre connexion a expiré. Reconnectez-vous dans ce navigateur : votre saisie est conservée 24 heures.',
    en: 'You were signed out. What you typed will be kept for 24 hours. Sign in again in this browser to recover it.',
  },
  resumed: {
    fr: 'Votre saisie est dans le formulaire, mais n’est pas encore enregistrée. Vérifiez-la, puis validez.',
    en: 'What you typed is back in the form, but is not saved yet. Check it, then submit.',
  },
  notSaved: {
    fr: 'Cette saisie n’est pas encore enregistrée :',
    en: 'What you typed has not been saved yet:',
  },
  notKept: {
    fr: 'Aucune saisie à récupérer dans ce navigateur. Si la vôtre n’a pas été enregistrée, revenez à l’onglet d’origine et utilisez le bouton Précédent.',
    en: 'There is no unsaved form in this browser. If yours was not saved, return to the original tab and use the Back button.',
  },
  sendAgain: { fr: 'Envoyer cette saisie', en: 'Submit what you typed' },
  unpackArchive: {
    fr: 'Les archives (zip) ne sont pas acceptées ici. Décompressez la vôtre, puis joignez les fichiers qu’elle contient.',
    en: 'Archives (zip) are not accepted here. Unzip yours, then attach the files that it contains.',
  },
  saveDraft: { fr: 'Enregistrer le brouillon', en: 'Save as a draft' },
  publish: { fr: 'Publier', en: 'Publish' },
  pictureKept: {
    fr: (name: string) => `Garder « ${name} », sauf si je choisis un autre fichier`,
    en: (name: string) => `Keep “${name}”, unless I choose another file`,
  },
  pictureGone: {
    fr: 'Le fichier envoyé n’est plus disponible. Sélectionnez-le de nouveau.',
    en: 'The file you sent is no longer available. Select it again.',
  },
  filesAgain: {
    fr: 'Si vous aviez choisi des fichiers, sélectionnez-les de nouveau : le navigateur ne les a pas conservés.',
    en: 'If you had chosen files, select them again: the browser did not keep them.',
  },
} as const;

export const markdownWords = {
  hint: {
    fr: 'En début de ligne, tapez # pour un intertitre ou - pour une puce, puis une espace. Séparez les paragraphes par une ligne vide. Écrivez **gras** pour du gras et [texte](https://…) pour un lien.',
    en: 'Start a line with # for a heading or - for a bullet, followed by a space. Leave an empty line between paragraphs. Write **bold** for bold text and [text](https://…) for a link.',
  },
} as const;

export const conditionalWords = {
  appeared: {
    fr: (count: number, names: string) =>
      count === 1 ? `Nouvelle question : ${names}` : `${count} nouvelles questions : ${names}`,
    en: (count: number, names: string) =>
      count === 1 ? `New question: ${names}` : `${count} new questions: ${names}`,
  },
} as const;

export const pickerWords = {
  fr: {
    search: 'Chercher dans la liste',
    chosen: (name: string) => `Sélection : ${name}`,
    found: (count: number) =>
      count === 0 ? 'Aucun résultat' : `${count} ${count === 1 ? 'résultat' : 'résultats'} dans la liste`,
  },
  en: {
    search: 'Search the list',
    chosen: (name: string) => `Selected: ${name}`,
    found: (count: number) =>
      count === 0 ? 'No results' : `${count} ${count === 1 ? 'result' : 'results'} in the list`,
  },
};

/** What can be wrong with a field, whatever the form. */
export const fieldRefusals = {
  REQUIRED: { fr: 'Ce champ est à remplir.', en: 'This field is required.' },
  TOO_LONG: { fr: 'Saisissez {text} caractères au plus.', en: 'Enter no more than {text} characters.' },
  NOT_OFFERED: { fr: 'Choisissez dans la liste.', en: 'Choose from the list.' },
  AMOUNT_INVALID: {
    fr: 'Saisissez un montant en euros, par exemple 12 000,50.',
    en: 'Enter an amount in euros, for example 12,000.50.',
  },
  AMOUNT_NEGATIVE: {
    fr: 'Saisissez le montant sans signe moins.',
    en: 'Enter the amount without a minus sign.',
  },
  AMOUNT_DECIMALS: {
    fr: 'Saisissez deux décimales au plus. S’il s’agit de milliers, écrivez par exemple 12 000.',
    en: 'Enter no more than two decimal places. If you meant thousands, leave out the separator, for example 12000.',
  },
  AMOUNT_CURRENCY: {
    fr: 'Saisissez le montant en euros. Les autres devises ne sont pas converties.',
    en: 'Enter the amount in euros. Other currencies are not converted.',
  },
  AMOUNT_ZERO: { fr: 'Le montant doit dépasser zéro.', en: 'The amount must be above zero.' },
  DAY_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026.',
    en: 'Enter a date, for example 31/12/2026.',
  },
  HOUR_INVALID: {
    fr: 'Saisissez une heure, par exemple 9h30.',
    en: 'Enter a time, for example 9:30.',
  },
  DAY_TO_COME: { fr: 'Cette date ne peut pas être dans le futur.', en: 'This date cannot be in the future.' },
  COUNT_INVALID: { fr: 'Saisissez un nombre entier ({text}).', en: 'Enter a whole number ({text}).' },
  SHARE_INVALID: {
    fr: 'Saisissez un pourcentage, de 0,01 à 100.',
    en: 'Enter a percentage, from 0.01 to 100.',
  },
  FILE_TOO_LARGE: { fr: 'Ce fichier est trop lourd.', en: 'This file is too large.' },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Ce type de fichier n’est pas accepté ici.',
    en: 'This type of file is not accepted here.',
  },
  FILE_CONTENT_MISMATCH: {
    fr: 'Le contenu du fichier ne correspond pas à son extension.',
    en: 'The content of the file does not match its extension.',
  },
  FILE_EMPTY: { fr: 'Ce fichier est vide.', en: 'This file is empty.' },
  FILE_NAME_INVALID: {
    fr: 'Renommez ce fichier avec un nom court, sans caractères spéciaux.',
    en: 'Rename this file with a short name and no special characters.',
  },
  TOO_MANY_FILES: {
    fr: 'Il y a trop de fichiers : regroupez-les.',
    en: 'There are too many files. Combine some of them.',
  },
  FORM_UNREADABLE: {
    fr: 'Le formulaire n’a pas été reçu en entier. Recommencez.',
    en: 'The form was not fully received. Try again.',
  },
  ALREADY_DONE: { fr: 'Ces informations sont déjà enregistrées.', en: 'This is already recorded.' },
  KEY_REUSED: {
    fr: 'Ce formulaire a déjà été enregistré, avec un autre contenu. Renvoyez-le seulement s’il s’agit d’une seconde opération.',
    en: 'This form was already saved with different content. Submit it again only if you want to make a second entry.',
  },
} as const;

/** What can be wrong with a value of any type. */
export const valueRefusals = {
  ...fieldRefusals,
  NUMBER_INVALID: {
    fr: 'Saisissez un nombre, par exemple 1 234,5.',
    en: 'Enter a number, for example 1,234.5.',
  },
  NUMBER_AMBIGUOUS: ambiguityWords.number,
  TOO_SMALL: { fr: 'Saisissez {text} ou plus.', en: 'Enter {text} or more.' },
  TOO_LARGE: { fr: 'Saisissez {text} ou moins.', en: 'Enter {text} or less.' },
  DATE_INVALID: fieldRefusals.DAY_INVALID,
  INSTANT_INVALID: {
    fr: 'Saisissez une date et une heure, par exemple 31/12/2026 18:30.',
    en: 'Enter a date and a time, for example 31/12/2026 18:30.',
  },
  BOOLEAN_INVALID: { fr: 'Saisissez « oui » ou « non ».', en: 'Enter “yes” or “no”.' },
  WEBSITE_INVALID: {
    fr: 'Saisissez une adresse web, par exemple www.exemple.fr.',
    en: 'Enter a web address, for example www.example.com.',
  },
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse e-mail, par exemple nom@exemple.fr.',
    en: 'Enter an e-mail address, for example name@example.com.',
  },
  SEVERAL_ADDRESSES: {
    fr: 'Ce champ contient plusieurs adresses e-mail. Gardez-en une seule.',
    en: 'This field has several e-mail addresses. Keep only one.',
  },
  PHONE_INVALID: {
    fr: 'Saisissez un numéro de téléphone, par exemple 01 99 00 12 34.',
    en: 'Enter a phone number, for example +33 1 99 00 12 34.',
  },
  SIREN_INVALID: {
    fr: 'Saisissez un SIREN valide, de 9 chiffres.',
    en: 'Enter a valid SIREN, with 9 digits.',
  },
  SIRET_INVALID: {
    fr: 'Saisissez un SIRET valide, de 14 chiffres.',
    en: 'Enter a valid SIRET, with 14 digits.',
  },
  URL_INVALID: {
    fr: 'Saisissez une adresse qui commence par https://.',
    en: 'Enter a link that starts with https://.',
  },
  IBAN_INVALID: {
    fr: 'Saisissez un IBAN valide, tel qu’il figure sur le relevé d’identité bancaire.',
    en: 'Enter a valid IBAN, as it appears on your bank statement.',
  },
} as const;

/** For a HEIC or TIFF picture, by what its field takes. */
export const conversionWords: Readonly<Record<string, Said>> = {
  jpeg: {
    fr: 'Les images HEIC et TIFF ne sont pas acceptées. Ouvrez l’image dans Photos ou Aperçu, puis choisissez « Enregistrer sous » ou « Exporter », au format JPEG. Sur un téléphone, vous pouvez aussi envoyer une capture d’écran de la photo.',
    en: 'HEIC and TIFF pictures are not accepted. Open the picture in Photos or Preview, then choose “Save as” or “Export”, in JPEG format. On a phone, you can also send a screenshot of the photo.',
  },
  jpegOrPdf: {
    fr: 'Envoyez un JPEG ou un PDF à la place de cette image HEIC ou TIFF. Ouvrez-la dans Photos ou Aperçu, puis choisissez « Enregistrer sous » ou « Exporter », au format JPEG. Sur un téléphone, vous pouvez aussi envoyer une capture d’écran de la photo. Pour un scan de plusieurs pages, choisissez « Imprimer », puis l’enregistrement en PDF.',
    en: 'Send a JPEG or a PDF instead of this HEIC or TIFF picture. Open it in Photos or Preview, then choose “Save as” or “Export”, in JPEG format. On a phone, you can also send a screenshot of the photo. For a scan of several pages, choose “Print”, then save it as a PDF.',
  },
};
