import type { Lang, Said } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import { columnLetters, type SheetFault, type SheetFaultCode } from './sheet.ts';

export const sheetFaultWords = {
  SHEET_NOT_TEXT: {
    fr: 'Ce fichier n’est ni un fichier texte ni un classeur. Enregistrez la liste en CSV, XLSX ou ODS.',
    en: 'This is not a text file or a spreadsheet. Save the list as CSV, XLSX or ODS.',
  },
  SHEET_OLD_EXCEL: {
    fr: 'Ce classeur est à l’ancien format XLS, ou protégé par un mot de passe. Enregistrez-le en XLSX, sans mot de passe.',
    en: 'This workbook is in the old XLS format, or has a password. Save it as XLSX, without a password.',
  },
  SHEET_EMPTY: { fr: 'Ce fichier ne contient aucune ligne.', en: 'This file has no rows.' },
  SHEET_QUOTE_OPEN: { fr: 'Un guillemet ouvert n’est pas refermé', en: 'A quotation mark is not closed' },
  SHEET_CELL_TOO_LONG: {
    fr: 'Une cellule dépasse 32 767 caractères : vérifiez les guillemets',
    en: 'A cell is over 32,767 characters: check the quotation marks',
  },
  SHEET_TOO_MANY_ROWS: { fr: 'Trop de lignes : découpez la liste', en: 'Too many rows: split the list' },
  SHEET_TOO_MANY_COLUMNS: { fr: 'Plus de 1 000 colonnes', en: 'More than 1,000 columns' },
  SHEET_TOO_MANY_CELLS: {
    fr: 'Ce classeur dépasse 20 millions de cellules : enregistrez la feuille en CSV.',
    en: 'This workbook is over 20 million cells: save the sheet as CSV.',
  },
  SHEET_ZIP_DAMAGED: {
    fr: 'Ce classeur ou cette archive est abîmé.',
    en: 'This workbook or archive is damaged.',
  },
  SHEET_ZIP_ENCRYPTED: {
    fr: 'Cette archive est protégée par un mot de passe : décompressez-la d’abord.',
    en: 'This archive has a password: unpack it first.',
  },
  SHEET_ZIP_NO_TABLE: {
    fr: 'Cette archive ne contient aucun fichier CSV, TSV, TXT, XLSX ou ODS.',
    en: 'This archive contains no CSV, TSV, TXT, XLSX or ODS file.',
  },
  SHEET_ZIP_TOO_LARGE: {
    fr: 'Ce fichier dépasse 250 Mo une fois décompressé : enregistrez la feuille en CSV.',
    en: 'This file is over 250 MB once unpacked: save the sheet as CSV.',
  },
  SHEET_ZIP_TOO_MANY_PARTS: {
    fr: 'Cette archive ou ce classeur contient plus de 5 000 fichiers : envoyez le tableau seul, en CSV par exemple.',
    en: 'This archive or workbook contains more than 5,000 files. Upload only the table, for example as CSV.',
  },
  SHEET_ZIP_SWELLS: {
    fr: 'Ce fichier n’a pas pu être lu : une fois décompressé, il serait anormalement volumineux (plus de 200 fois sa taille, ou plus que la taille indiquée dans l’archive).',
    en: 'This file could not be read: once unzipped, it would be abnormally large (over 200 times its size, or larger than the archive states).',
  },
  SHEET_WORKBOOK_DAMAGED: {
    fr: 'Ce classeur est illisible : ouvrez-le dans un tableur et enregistrez-le à nouveau.',
    en: 'This workbook cannot be read: open it in a spreadsheet program and save it again.',
  },
  SHEET_CELL_UNREADABLE: {
    fr: 'Une cellule est illisible (peut-être une formule non calculée) : enregistrez le classeur depuis un tableur',
    en: 'A cell cannot be read (possibly an uncalculated formula): save the workbook from a spreadsheet program',
  },
} as const satisfies Record<SheetFaultCode, Said>;

const placeWords = {
  line: { fr: 'ligne', en: 'line' },
  column: { fr: 'colonne', en: 'column' },
  sheet: { fr: 'feuille', en: 'sheet' },
} as const;

/** The cause, then the place when it is known: « … (ligne 12, colonne C) ». */
export function sheetFaultSentence({ code, place }: Pick<SheetFault, 'code' | 'place'>, lang: Lang): string {
  const parts = [
    place.line !== undefined && `${placeWords.line[lang]} ${formatNumber(place.line, lang)}`,
    place.column !== undefined && `${placeWords.column[lang]} ${columnLetters(place.column)}`,
    place.sheet && `${placeWords.sheet[lang]} ${place.sheet}`,
  ].filter(Boolean);
  return sheetFaultWords[code][lang] + (parts.length > 0 ? ` (${parts.join(', ')})` : '');
}
