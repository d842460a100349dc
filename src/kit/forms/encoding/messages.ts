import type { Said } from '../../base/i18n.ts';
import type { Encoding } from '../../tables/encoding.ts';

export const encodingWords = {
  title: { fr: 'Vérifiez les accents', en: 'Check the accents' },
  question: { fr: 'Quelle ligne est écrite correctement ?', en: 'Which line is written correctly?' },
  hint: {
    fr: 'Ce fichier n’indique pas son encodage. Voici une de ses lignes, lue selon le logiciel qui a pu l’enregistrer.',
    en: 'This file does not state its encoding. Here is one of its lines, read for each program that may have saved it.',
  },
  changes: {
    fr: (line: string) =>
      `Ce fichier change d’encodage à la ligne ${line} : quelle que soit votre réponse, certains accents seront faux. Corrigez-les de préférence dans votre tableur, puis envoyez le fichier corrigé.`,
    en: (line: string) =>
      `This file changes encoding at line ${line}: whichever you choose, some accents will be wrong. It is best to correct them in your spreadsheet program and upload the corrected file.`,
  },
  otherFile: { fr: 'Choisir un autre fichier', en: 'Choose another file' },
} as const;

export const encodingNames = {
  'windows-1252': { fr: 'Excel pour Windows (Windows-1252)', en: 'Excel for Windows (Windows-1252)' },
  macintosh: { fr: 'Excel pour Mac (Mac Roman)', en: 'Excel for Mac (Mac Roman)' },
  cp850: { fr: 'MS-DOS (page de codes 850)', en: 'MS-DOS (code page 850)' },
  'iso-8859-15': { fr: 'Unix (ISO-8859-15)', en: 'Unix (ISO-8859-15)' },
  'utf-8': { fr: 'Unicode (UTF-8)', en: 'Unicode (UTF-8)' },
  'utf-16le': { fr: 'Unicode (UTF-16 LE)', en: 'Unicode (UTF-16 LE)' },
  'utf-16be': { fr: 'Unicode (UTF-16 BE)', en: 'Unicode (UTF-16 BE)' },
} as const satisfies Record<Encoding, Said>;
