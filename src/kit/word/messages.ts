import { pasteNotes } from '../editor/messages.ts';

/** What an import left out or changed. Those that change what the text says come first. */
export const wordNotices = {
  trackedChanges: {
    fr: 'Le document a des modifications suivies : elles sont toutes reprises comme acceptées. Relisez-les dans Word.',
    en: 'The document has tracked changes, and all of them were accepted. Check them in Word.',
  },
  hidden: { fr: 'Le contenu masqué dans Word n’est pas repris.', en: 'Content hidden in Word was left out.' },
  struck: pasteNotes.struck,
  unknown: {
    fr: 'Le document contient des éléments que Totem ne connaît pas : comparez le résultat avec l’original.',
    en: 'The document has elements that Totem does not know: compare the result with the original.',
  },
  pictureFormats: {
    fr: 'Des images sont dans un format qui n’est pas repris (EMF, WMF…) : ajoutez-les en JPEG ou en PNG.',
    en: 'Some pictures are in a format that cannot be kept (EMF, WMF…): add them as JPEG or PNG.',
  },
  comments: pasteNotes.comments,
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
