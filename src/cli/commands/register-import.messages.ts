import { formatNumber } from '#kit/base/numbers.ts';

const plural = (count: number) => (count > 1 ? 's' : '');

/** What `totem register import` says. */
export const importWords = {
  needsFile: {
    fr: 'Il manque un fichier : --legal-units F (StockUniteLegale, ou register.csv), --establishments F (StockEtablissement), ou les deux.',
    en: 'A file is missing: --legal-units F (StockUniteLegale, or register.csv), --establishments F (StockEtablissement), or both.',
  },
  noDay: {
    fr: (day: string) =>
      `Sans --published, ce qui est lu est daté du jour de l’import (${day}) : donnez la date du fichier de l’INSEE.`,
    en: (day: string) =>
      `Without --published, what is read is dated the day of the import (${day}): give the date of INSEE’s file.`,
  },
  reading: { fr: (file: string) => `Lecture de ${file}…`, en: (file: string) => `Reading ${file}…` },
  progress: {
    fr: (rows: number, percent: number | null) =>
      `  ${formatNumber(rows, 'fr')} lignes${percent === null ? '' : `, ${percent} %`}`,
    en: (rows: number, percent: number | null) =>
      `  ${formatNumber(rows, 'en')} rows${percent === null ? '' : `, ${percent}%`}`,
  },
  done: {
    fr: (file: string, read: number, written: number, aside: number, refused: number, seconds: string) =>
      `${file} : ${formatNumber(read, 'fr')} ligne${plural(read)} lue${plural(read)}, ${formatNumber(written, 'fr')} enregistrée${plural(written)}, ${formatNumber(aside, 'fr')} laissée${plural(aside)} de côté, ${formatNumber(refused, 'fr')} refusée${plural(refused)}, en ${seconds} s.`,
    en: (file: string, read: number, written: number, aside: number, refused: number, seconds: string) =>
      `${file}: ${formatNumber(read, 'en')} row${read === 1 ? '' : 's'} read, ${formatNumber(written, 'en')} stored, ${formatNumber(aside, 'en')} left aside, ${formatNumber(refused, 'en')} refused, in ${seconds} s.`,
  },
  aside: {
    fr: (count: number, why: string) => `  laissé de côté, ${why} : ${formatNumber(count, 'fr')}`,
    en: (count: number, why: string) => `  left aside, ${why}: ${formatNumber(count, 'en')}`,
  },
  personsRemoved: {
    fr: (count: number) =>
      `  ${formatNumber(count, 'fr')} personne${plural(count)} physique${plural(count)} gardée${plural(count)} par un import précédent et retirée${plural(count)} : celui-ci ne donne pas de raison (--natural-persons).`,
    en: (count: number) =>
      `  ${formatNumber(count, 'en')} natural person${count === 1 ? '' : 's'} kept by an earlier import and removed: this one gives no reason (--natural-persons).`,
  },
  refusedFile: {
    fr: (file: string) => `  lignes refusées, avec leur raison : ${file}`,
    en: (file: string) => `  refused rows, with their reason: ${file}`,
  },
  ALREADY_READ: {
    fr: (file: string) => `${file} a déjà été importé, entier : rien à faire.`,
    en: (file: string) => `${file} was imported before, whole: nothing to do.`,
  },
  IMPORT_UNDER_WAY: {
    fr: (file: string) => `Un autre import est en cours : relancez celui de ${file} quand il sera fini.`,
    en: (file: string) => `Another import is under way: run that of ${file} again once it ended.`,
  },
  UNITS_FIRST: {
    fr: (file: string) =>
      `${file} : aucune unité légale n’est encore ici. Importez d’abord --legal-units : un établissement n’est gardé qu’avec son unité.`,
    en: (file: string) =>
      `${file}: no legal unit is here yet. Import --legal-units first: an establishment is kept with its unit only.`,
  },
  otherSheets: {
    fr: (file: string, names: string) => `${file} : feuilles non lues : ${names}.`,
    en: (file: string, names: string) => `${file}: sheets not read: ${names}.`,
  },
  dayFirst: {
    fr: (file: string) =>
      `${file} : aucune date ne dit l’ordre du jour et du mois ; 03/04/2012 est lu comme le 3 avril.`,
    en: (file: string) => `${file}: no date tells the order of day and month; 03/04/2012 is read as 3 April.`,
  },
  noRowUsed: {
    fr: (file: string) => `${file} : aucune ligne n’a pu être utilisée. Rien n’en a été gardé.`,
    en: (file: string) => `${file}: no row could be used. Nothing of it was kept.`,
  },
  perimeterUnknown: {
    fr: (codes: string) =>
      `Périmètre inconnu : « ${codes} ». Donnez des numéros de département (38), des codes INSEE de commune (38185, et non le code postal) ou des SIREN d’EPCI (200040715), séparés par des virgules.`,
    en: (codes: string) =>
      `Unknown perimeter: "${codes}". Give department numbers (38), INSEE codes of communes (38185, not the postcode) or SIREN of EPCI (200040715), separated by commas.`,
  },
  perimeterNeedsAddresses: {
    fr: 'Les unités légales n’ont pas d’adresse : pour un département ou un périmètre, donnez aussi --establishments StockEtablissement, avec sa colonne codeCommuneEtablissement.',
    en: 'Legal units have no address: for a department or a perimeter, also give --establishments StockEtablissement, with its column codeCommuneEtablissement.',
  },
  selecting: {
    fr: (file: string, codes: string) => `Recherche des unités du périmètre (${codes}) dans ${file}…`,
    en: (file: string, codes: string) => `Looking for the units of the perimeter (${codes}) in ${file}…`,
  },
  selected: {
    fr: (count: number) => `  unités ayant un établissement dans le périmètre : ${formatNumber(count, 'fr')}`,
    en: (count: number) => `  units with an establishment in the perimeter: ${formatNumber(count, 'en')}`,
  },
  perimeterEmpty: {
    fr: (file: string, codes: string) =>
      `${file} n’a aucun établissement dans ce périmètre (${codes}). Rien n’a changé.`,
    en: (file: string, codes: string) =>
      `${file} has no establishment in this perimeter (${codes}). Nothing changed.`,
  },
  removed: {
    fr: (count: number) =>
      `  retiré du répertoire précédent : ${formatNumber(count, 'fr')} (les unités des organisations restent)`,
    en: (count: number) =>
      `  removed from the previous reference: ${formatNumber(count, 'en')} (the units of actors stay)`,
  },
  indexing: { fr: 'Indexation pour la recherche…', en: 'Indexing for search…' },
  tooManyUnits: {
    fr: (most: number) =>
      `Au-delà de ${formatNumber(most, 'fr')} unités, le rapprochement par nom ne fonctionne pas. Pour ne garder que votre territoire : totem register import --replace --department 38 --legal-units FICHIER --establishments FICHIER (ou --perimeter avec des communes ou un EPCI).`,
    en: (most: number) =>
      `Above ${formatNumber(most, 'en')} units, matching by name does not work. To keep your territory only: totem register import --replace --department 38 --legal-units FILE --establishments FILE (or --perimeter with communes or an EPCI).`,
  },
  headerUnknown: {
    fr: (file: string, lacking: string) =>
      `${file} : en-tête inconnu. Il faudrait au moins ces colonnes : ${lacking}.`,
    en: (file: string, lacking: string) =>
      `${file}: unknown header. It should have these columns at least: ${lacking}.`,
  },
  or: { fr: ' ; ou : ', en: '; or: ' },
  wrongOption: {
    fr: (file: string, option: string) => `${file} est l’autre fichier de l’INSEE : donnez-le à ${option}.`,
    en: (file: string, option: string) => `${file} is INSEE’s other file: give it to ${option}.`,
  },
  unreadable: {
    fr: (file: string, why: string) => `${file} est illisible : ${why}. Rien n’en a été gardé.`,
    en: (file: string, why: string) => `${file} cannot be read: ${why}. Nothing of it was kept.`,
  },
  NOT_UTF8: {
    fr: 'il mêle l’UTF-8 à un autre encodage ; enregistrez-le de nouveau en UTF-8',
    en: 'it mixes UTF-8 with another encoding; save it again as UTF-8',
  },
  QUOTE_OPEN: {
    fr: (line: string) => `un guillemet ouvert à la ligne ${line} n’est jamais refermé`,
    en: (line: string) => `a quote opened on line ${line} is never closed`,
  },
  ARCHIVE: {
    fr: (why: string) => `l’archive est abîmée ou incomplète (${why}) ; téléchargez-la de nouveau`,
    en: (why: string) => `the archive is damaged or incomplete (${why}); download it again`,
  },
  ARCHIVE_CONTENT: {
    fr: (names: string) =>
      `l’archive doit contenir un seul fichier CSV du répertoire, et contient : ${names}`,
    en: (names: string) => `the archive must hold one CSV file of the register, and holds: ${names}`,
  },
  ARCHIVE_TOO_LARGE: {
    fr: 'une fois décompressée, l’archive serait bien plus grande qu’aucun fichier du répertoire de cette taille',
    en: 'unpacked, the archive would be far larger than any file of the register of that size',
  },
  HISTORY: {
    fr: (line: string) =>
      `c’est un fichier historique, avec une ligne par période (dateFin, ligne ${line}) ; prenez StockUniteLegale ou StockEtablissement, sans « Historique »`,
    en: (line: string) =>
      `it is a history file, with one row per period (dateFin, line ${line}); take StockUniteLegale or StockEtablissement, without "Historique"`,
  },
  HEADING_REPEATED: {
    fr: (heading: string) => `la colonne ${heading} y figure deux fois`,
    en: (heading: string) => `it has the column ${heading} twice`,
  },
  PARQUET_UNREADABLE: {
    fr: (why: string) => `ce parquet n’est pas lisible (${why})`,
    en: (why: string) => `this parquet cannot be read (${why})`,
  },
  EMPTY: { fr: 'il est vide', en: 'it is empty' },
} as const;

/** The columns that come before those of the file. */
export const refusedColumns = {
  line: { fr: 'ligne', en: 'line' },
  reason: { fr: 'raison', en: 'reason' },
} as const;
