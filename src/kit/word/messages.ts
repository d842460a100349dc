import { pasteNotes } from '../editor/messages.ts';

/** What an import left out or changed. Those that change what the text says come first. */
export const wordNotices = {
  trackedChanges: {
    fr: 'Le document a des modifications suivies : elles sont toutes reprises comme acceptées. Relisez-les dans Word.',
    en: 'The document has tracked changes, and all of them were accepted. Check them in Word.',
  },
  hidden: { fr: 'Le contenu masqué dans Word n’est pas repris.', en: 'Content hidden in Word was left out.' },
  invisible: {
    fr: 'Le texte invisible, minuscule ou de la même couleur que son fond, n’est pas repris.',
    en: 'Invisible text, tiny or in the same colour as its background, was left out.',
  },
  whiteText: {
    fr: 'Du texte écrit en blanc est maintenant en noir : vérifiez qu’il devait être lu.',
    en: 'Text written in white is now black: check that it was meant to be read.',
  },
  descriptions: {
    fr: 'Le texte de remplacement de certaines images, que Word n’affiche pas, devient leur légende : relisez-les.',
    en: 'The alternative text of some pictures, which Word does not show, became their caption: check them.',
  },
  struck: pasteNotes.struck,
  unknown: {
    fr: 'Le document contient des éléments que Totem ne connaît pas : comparez le résultat avec l’original.',
    en: 'The document has elements that Totem does not know: compare the result with the original.',
  },
  fields: {
    fr: 'Des champs calculés n’ont pas de valeur enregistrée, et manquent. Mettez-les à jour dans Word (Ctrl+A, puis F9).',
    en: 'Some calculated fields have no saved value and are missing. Update them in Word (Ctrl+A, then F9).',
  },
  dates: {
    fr: 'Une date que Word met à jour tout seul est reprise telle qu’elle a été enregistrée : vérifiez-la.',
    en: 'A date that Word updates by itself was kept as it was last saved: check it.',
  },
  properties: {
    fr: 'Des champs tirés des propriétés du document (titre, auteur…) sont repris tels qu’ils ont été enregistrés : vérifiez-les.',
    en: 'Fields that show the document’s properties (title, author…) were kept as they were last saved: check them.',
  },
  symbols: {
    fr: 'Des symboles inconnus sont remplacés par [?].',
    en: 'Unknown symbols were replaced with [?].',
  },
  numbers: {
    fr: 'Des titres, des listes ou des notes sont peut-être numérotés autrement que dans votre document : vérifiez les renvois.',
    en: 'Some headings, lists or notes may be numbered differently from your document: check any references to them.',
  },
  equations: {
    fr: 'Les équations sont écrites sur une ligne : relisez-les.',
    en: 'Equations were written on one line: check them.',
  },
  scripts: {
    fr: 'Des lettres en exposant ou en indice sont remises sur la ligne.',
    en: 'Some superscript or subscript letters are now ordinary text.',
  },
  placeholders: {
    fr: 'Des champs non remplis ont gardé leur texte d’invite : remplacez-le ou retirez-le.',
    en: 'Some fields were not filled in and kept their prompt: replace or remove it.',
  },
  objects: {
    fr: 'Les graphiques, SmartArt et objets incorporés ne sont pas repris : ajoutez-les comme images.',
    en: 'Charts, SmartArt and embedded objects were left out: add them as pictures.',
  },
  shapes: {
    fr: 'Les formes et les flèches ne sont pas reprises : ce qu’elles recouvraient est visible.',
    en: 'Shapes and arrows were left out, so anything they covered now shows.',
  },
  pictureFormats: {
    fr: 'Des images sont illisibles, ou dans un format qui n’est pas repris (EMF, WMF…) : ajoutez-les en JPEG ou en PNG.',
    en: 'Some pictures are unreadable, or in a format that cannot be kept (EMF, WMF…): add them as JPEG or PNG.',
  },
  linkedPictures: {
    fr: 'Des images ne sont pas enregistrées dans ce document : ajoutez-les avec le bouton «\u00a0Image\u00a0».',
    en: 'Some pictures are not stored in this document: add them with the Picture button.',
  },
  notePictures: {
    fr: 'Les images des notes ne sont pas reprises.',
    en: 'Pictures in notes were left out.',
  },
  pictureEffects: {
    fr: 'Des images ont perdu leur découpe en forme, leur inclinaison ou leurs retouches : vérifiez ce qu’elles montrent.',
    en: 'Some pictures lost their cut-out shape, tilt or corrections: check what they show.',
  },
  pictureLinks: {
    fr: 'Les images ne sont plus des liens.',
    en: 'Pictures are no longer links.',
  },
  icons: {
    fr: 'Les petites icônes d’un texte sont remplacées par un signe, comme (1) ou ✓, ou ne sont pas reprises : relisez ces passages.',
    en: 'Small icons in the text were replaced with a sign, such as (1) or ✓, or left out: check those passages.',
  },
  tinyPictures: {
    fr: 'Les images de moins de 2 mm, comme les points d’encre, ne sont pas reprises.',
    en: 'Pictures under 2 mm, such as ink dots, were left out.',
  },
  cellMarks: {
    fr: 'Des cases de tableau vides et colorées, comme celles d’un planning, portent maintenant le signe ■.',
    en: 'Some empty, coloured table cells, such as those of a schedule, now have the sign ■.',
  },
  cellColours: {
    fr: 'Des cases de tableau vides ont perdu leur couleur : écrivez ce qu’elle signifiait.',
    en: 'Some empty table cells lost their colour: write what it meant.',
  },
  comments: pasteNotes.comments,
  headers: {
    fr: 'Les en-têtes, les pieds de page et les filigranes ne sont pas repris.',
    en: 'Headers, footers and watermarks were left out.',
  },
  contents: {
    fr: 'La table des matières n’est pas reprise : le dossier a la sienne.',
    en: 'The table of contents was left out: the application has its own.',
  },
  pageNumbers: {
    fr: 'Des renvois citent les numéros de page du document Word : corrigez-les.',
    en: 'Some references give the Word document’s page numbers: correct them.',
  },
  textBoxes: {
    fr: 'Le contenu des zones de texte est placé après leur paragraphe, sans leur cadre.',
    en: 'The content of each text box was placed after its paragraph, without the box.',
  },
  boxOrder: {
    fr: 'Les zones de texte ne sont peut-être pas dans l’ordre de la page : vérifiez que chaque chiffre suit son libellé.',
    en: 'Text boxes may not be in the order of the page: check that each figure is with its label.',
  },
  picturesPlaced: {
    fr: 'Les images flottantes ou prises dans une phrase sont placées après leur paragraphe.',
    en: 'Floating pictures and those inside a sentence were placed after their paragraph.',
  },
  picturesMoved: pasteNotes.picturesMoved,
  footnotes: pasteNotes.footnotes,
  headingLevels: {
    fr: 'Un texte a deux niveaux d’intertitres : les niveaux plus profonds sont ramenés au second.',
    en: 'A text has two levels of headings, so deeper ones became the second.',
  },
  cellLines: pasteNotes.cellLines,
  header: pasteNotes.header,
  links: pasteNotes.links,
  decoration: pasteNotes.decoration,
} as const;

export const wordRefusals = {
  damaged: {
    fr: 'Ce fichier Word est endommagé : rien n’a été importé. Ouvrez-le dans Word, puis enregistrez-le de nouveau.',
    en: 'This Word file is damaged, so nothing was imported. Open it in Word and save it again.',
  },
  protected: {
    fr: 'Ce fichier est protégé par un mot de passe : rien n’a été importé. Enregistrez-en une copie sans mot de passe.',
    en: 'This file is protected by a password, so nothing was imported. Save a copy without the password.',
  },
  oldFormat: {
    fr: 'Ce fichier est dans un ancien format (.doc ou .rtf) : rien n’a été importé. Enregistrez-le au format .docx.',
    en: 'This file is in an older format (.doc or .rtf), so nothing was imported. Save it as .docx.',
  },
  notWord: {
    fr: 'Ce fichier n’est pas un document Word : rien n’a été importé. Enregistrez-le au format .docx.',
    en: 'This file is not a Word document, so nothing was imported. Save it as .docx.',
  },
  tooLarge: {
    fr: 'Ce document est trop volumineux : rien n’a été importé. Compressez ses images, ou coupez-le en plusieurs fichiers.',
    en: 'This document is too large, so nothing was imported. Compress its pictures, or split it into several files.',
  },
  tooDeep: {
    fr: 'Ce document a trop de niveaux imbriqués : rien n’a été importé. Simplifiez ses tableaux et ses zones de texte.',
    en: 'This document has too many nested levels, so nothing was imported. Simplify its tables and text boxes.',
  },
  tableTooLarge: {
    fr: 'Un tableau de ce document a trop de colonnes ou de cellules : rien n’a été importé. Coupez-le en plusieurs tableaux.',
    en: 'A table in this document has too many columns or cells, so nothing was imported. Split it into several tables.',
  },
  empty: {
    fr: 'Ce document ne contient ni texte ni image à reprendre.',
    en: 'This document has no text or pictures that can be imported.',
  },
} as const;

export type WordNotice = keyof typeof wordNotices;
export type WordRefusal = keyof typeof wordRefusals;
