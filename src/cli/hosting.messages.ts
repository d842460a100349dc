import { counted } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';

const s3Variables = 'S3_ENDPOINT, S3_BUCKET, S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY';

/** Problems of hosting, as the log and the administrator's first page state them. */
export const hostingWords = {
  exampleTitle: {
    fr: 'Cette base PostgreSQL contient l’exemple',
    en: 'This PostgreSQL database holds the example',
  },
  example: {
    fr: 'Ses comptes et ses données fictifs ne peuvent pas en être retirés : n’y saisissez rien de réel. Pour créer votre site, indiquez une nouvelle base vide dans DATABASE_URL, ajoutez la variable TOTEM_EMPTY=true, puis redémarrez Totem. Exportez d’abord ce que vous avez saisi ici.',
    en: 'Its fictitious accounts and data cannot be removed, so enter nothing real here. To create your own site, set DATABASE_URL to a new, empty database, add the variable TOTEM_EMPTY=true, then restart Totem. First export anything that you have entered here.',
  },
  keyTitle: {
    fr: 'Totem ne peut rien signer',
    en: 'Totem cannot sign anything',
  },
  keyMissing: {
    fr: 'La clé de signature est introuvable.',
    en: 'The signing key was not found.',
  },
  keySoughtAt: {
    fr: (path: string): string =>
      `La variable TOTEM_SIGNING_KEY est vide. La clé de signature de cette base n’est pas dans ${path}.`,
    en: (path: string): string =>
      `The variable TOTEM_SIGNING_KEY is empty. This database's signing key is not at ${path}.`,
  },
  keyUnusable: {
    fr: 'La clé de signature est illisible, ou n’est pas celle de cette base.',
    en: 'The signing key is unreadable, or is not this database’s.',
  },
  setKeyVariable: {
    fr: 'Si la clé était dans la variable TOTEM_SIGNING_KEY, remettez-la, puis redémarrez Totem.',
    en: 'If the key was in the variable TOTEM_SIGNING_KEY, set it again, then restart Totem.',
  },
  copyKeyFile: {
    fr: 'Si elle était dans un fichier, copiez-le à cet emplacement, ou indiquez-le dans TOTEM_KEY_FILE. Tous les processus doivent avoir la même clé.',
    en: 'If it was in a file, copy that file to this path, or name it in TOTEM_KEY_FILE. All processes must have the same key.',
  },
  replaceKey: {
    fr: (run: string): string => `Si elle est perdue, ${run}.`,
    en: (run: string): string => `If it is lost, ${run}.`,
  },
  exportKey: {
    fr: 'Si l’hébergeur ne conserve pas le disque, lancez « totem keys export » au même endroit avant tout redémarrage, et mettez la valeur affichée dans TOTEM_SIGNING_KEY.',
    en: 'If the host does not keep its disk, run "totem keys export" in the same place before any restart, and set TOTEM_SIGNING_KEY to the value that it prints.',
  },
  stopFirst: {
    fr: 'Arrêtez Totem, et redémarrez-le après l’étape suivante.',
    en: 'Stop Totem, and start it again after the next step.',
  },
  run: {
    fr: (command: string): string => `lancez « ${command} »`,
    en: (command: string): string => `run "${command}"`,
  },
  stopAndRun: {
    fr: (command: string): string => `arrêtez Totem, lancez « ${command} », puis redémarrez-le`,
    en: (command: string): string => `stop Totem, run "${command}", then start it again`,
  },
  temporaryDatabaseTitle: {
    fr: 'Toutes les données seront perdues au prochain redémarrage',
    en: 'All data will be lost at the next restart',
  },
  temporaryDatabase: {
    fr: 'La base est sur un disque que l’hébergeur ne conserve pas. Avant de saisir quoi que ce soit, ajoutez une base PostgreSQL et indiquez-la dans DATABASE_URL.',
    en: 'The database is on a disk that the host does not keep. Before you enter anything, add a PostgreSQL database and name it in DATABASE_URL.',
  },
  temporaryFilesTitle: {
    fr: 'Les fichiers déposés seront perdus au prochain redémarrage',
    en: 'Uploaded files will be lost at the next restart',
  },
  temporaryFiles: {
    fr: `Les logos et les documents vont sur un disque que l’hébergeur ne conserve pas. Avant d’en déposer, créez un compartiment S3 et indiquez-le (${s3Variables}).`,
    en: `Logos and documents go to a disk that the host does not keep. Before you upload any, create an S3 bucket and name it (${s3Variables}).`,
  },
  storeTitle: {
    fr: 'Le stockage des fichiers ne fonctionne pas',
    en: 'The file store is not working',
  },
  otherStoreTitle: {
    fr: 'Le stockage des fichiers a été vidé ou remplacé',
    en: 'The file store was emptied or replaced',
  },
  missingTitle: {
    fr: (count: number) =>
      count === 1 ? 'Un fichier déposé est introuvable' : `${count} fichiers déposés sont introuvables`,
    en: (count: number) =>
      count === 1 ? 'One uploaded file is missing' : `${count} uploaded files are missing`,
  },
  otherStore: {
    fr: (place: string, other: string) =>
      `Les fichiers de cette base ne sont pas dans ${place} : un autre processus a rangé les siens dans ${other}, ici ou sur une autre machine. Tous les processus doivent partager un compartiment S3 ou un dossier.`,
    en: (place: string, other: string) =>
      `This database's files are not in ${place}: another process stored its own in ${other}, here or on another machine. All processes must share one S3 bucket or folder.`,
  },
  lostStore: {
    fr: (place: string) => `${place} ne contient plus ce que Totem y avait rangé.`,
    en: (place: string) => `${place} no longer holds what Totem stored there.`,
  },
  keepFiles: {
    fr: `Si l’hébergeur ne conserve pas le disque, utilisez un volume permanent ou un compartiment S3 (${s3Variables}).`,
    en: `If the host does not keep its disk, use a permanent volume or an S3 bucket (${s3Variables}).`,
  },
  noneMissing: { fr: 'Aucun fichier déposé ne manque.', en: 'No uploaded file is missing.' },
  missingKinds: {
    fr: (kinds: string): string => `Il manque ${kinds}.`,
    en: (kinds: string): string => `Missing: ${kinds}.`,
  },
  recoverFiles: {
    fr: 'Recopiez les fichiers depuis leur ancien emplacement ou une sauvegarde.',
    en: 'Copy the files back from where they were, or from a backup.',
  },
  uploadAgain: {
    fr: 'À défaut, déposez-les de nouveau sur les pages où ils figuraient.',
    en: 'Failing that, upload them again on the pages where they were.',
  },
  acceptFiles: {
    fr: (run: string): string => `Si cet avertissement reste affiché, ${run}.`,
    en: (run: string): string => `If this warning remains, ${run}.`,
  },
  accepted: {
    fr: (place: string, missing: number) =>
      `Les fichiers de cette base sont désormais ceux de ${place}. Fichiers manquants : ${missing}.`,
    en: (place: string, missing: number) =>
      `This database's files are now those in ${place}. Missing files: ${missing}.`,
  },
} as const;

/** "Missing: 3 attachments and 1 site logo.", from the table of each missing file. */
export function sayFileKinds(
  data: readonly DataDeclaration[],
  tables: readonly string[],
  lang: Lang,
): string {
  const names = new Map(declaredTables(data).map(({ table, files }) => [table, files?.name]));
  const kinds = [...Map.groupBy(tables, (table) => table)].map(([table, files]) => {
    const [one, many] = names.get(table)?.[lang] ?? [table, table];
    return counted(files.length, lang, one, many);
  });
  return hostingWords.missingKinds[lang](new Intl.ListFormat(lang).format(kinds));
}
