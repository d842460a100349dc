import type { ObligationKind } from '#kit/context/declaration-shape.ts';

type Counts = Readonly<Record<ObligationKind, number>>;

/** What `totem backup` and `totem restore` say. */
export const backupWords = {
  outNeeded: {
    fr: 'Nommez le fichier à écrire : totem backup --out FICHIER',
    en: 'Name the file to write: totem backup --out FILE',
  },
  fileNeeded: {
    fr: 'Nommez la sauvegarde, une seule : totem restore FICHIER --data DOSSIER',
    en: 'Name exactly one backup: totem restore FILE --data FOLDER',
  },
  outTaken: {
    fr: (path: string) => `${path} existe et n’est pas une sauvegarde de Totem : choisissez un autre nom.`,
    en: (path: string) => `${path} exists and is not a Totem backup: choose another name.`,
  },
  written: {
    fr: (path: string, rows: number, files: number) =>
      `Sauvegarde écrite dans ${path} : ${rows} lignes, ${files} fichier(s).`,
    en: (path: string, rows: number, files: number) =>
      `Backup written to ${path}: ${rows} rows, ${files} file(s).`,
  },
  incomplete: {
    fr: (path: string, place: string, count: number, first: string) =>
      `Sauvegarde incomplète, écrite dans ${path} : ${count} fichier(s) absent(s) ou abîmé(s) dans ${place}, dont ${first}. Donnez le --data ou les variables S3_* du serveur.`,
    en: (path: string, place: string, count: number, first: string) =>
      `Incomplete backup, written to ${path}: ${count} file(s) missing or damaged in ${place}, such as ${first}. Give the server's --data or S3_* variables.`,
  },
  backupFailed: {
    fr: (why: string) => `La sauvegarde a échoué et n’a pas été écrite : ${why}`,
    en: (why: string) => `The backup failed and was not written: ${why}`,
  },
  restored: {
    fr: (date: string, rows: number, files: number) =>
      `Sauvegarde du ${date} restaurée : ${rows} lignes, ${files} fichier(s).`,
    en: (date: string, rows: number, files: number) =>
      `Backup of ${date} restored: ${rows} rows, ${files} file(s).`,
  },
  writtenBy: {
    fr: (version: string): string => `Elle a été écrite par Totem ${version}.`,
    en: (version: string): string => `It was written by Totem ${version}.`,
  },
  applied: {
    fr: (count: Counts): string =>
      `Repris depuis : ${count.erasures} effacement(s), ${count.refusals} refus d’e-mails, ${count.access} fin(s) d’accès, ${count.hidden} élément(s) masqué(s), ${count.numbers} série(s) de numéros.`,
    en: (count: Counts): string =>
      `Carried over since then: ${count.erasures} erasure(s), ${count.refusals} refusal(s) of email, ${count.access} end(s) of access, ${count.hidden} hidden item(s), ${count.numbers} series of numbers.`,
  },
  withdrawn: {
    fr: (label: string, count: number): string => `Reste hors du site public : ${label} (${count})`,
    en: (label: string, count: number): string => `Stays off the public site: ${label} (${count})`,
  },
  recordUnreadable: {
    fr: (name: string, why: string): string =>
      `Le relevé des obligations est illisible, et n’est pas appliqué : ${name} (${why}).`,
    en: (name: string, why: string): string =>
      `The record of obligations cannot be read, and is not applied: ${name} (${why}).`,
  },
  noRecord: {
    fr: (folder: string): string =>
      `le dossier ${folder} ne contient aucun fichier « obligations-… » lisible pour ce site.`,
    en: (folder: string): string =>
      `the folder ${folder} holds no readable "obligations-…" file of this site.`,
  },
  others: {
    fr: (names: string): string => `Autres sauvegardes, de la plus récente à la plus ancienne : ${names}`,
    en: (names: string): string => `Other backups, newest first: ${names}`,
  },
  datedLater: {
    fr: (name: string): string =>
      `${name} porte une date future : une horloge était fausse, et ce n’est peut-être pas la dernière.`,
    en: (name: string): string =>
      `${name} is dated in the future: a clock was wrong, and it may not be the latest.`,
  },
  liveOnlyAt: {
    fr: (address: string): string =>
      `À l’adresse ${address}, le site enverra les nouveaux e-mails de ses utilisateurs et fera ses sauvegardes. Ailleurs, il attendra votre choix. Pour un essai, démarrez-le avec --as copy.`,
    en: (address: string): string =>
      `At ${address}, the site will send its users’ new email and make its backups. Elsewhere it will wait for your choice. For a trial, start it with --as copy.`,
  },
  addressUnknown: {
    fr: 'Cette sauvegarde n’indique pas l’adresse de son site : il enverra les nouveaux e-mails de ses utilisateurs dès son démarrage. Pour un essai, démarrez-le avec --as copy.',
    en: 'This backup does not give its site’s address: it will send its users’ new email as soon as it starts. For a trial, start it with --as copy.',
  },
  review: {
    fr: (url: string): string =>
      `Un administrateur choisit « en service » ou « copie », et saisit les derniers numéros, à ${url}`,
    en: (url: string): string =>
      `An administrator chooses "live" or "copy", and enters the last numbers, at ${url}`,
  },
  keyNotRestored: {
    fr: (path: string) =>
      `La clé de signature n’est ni dans cette sauvegarde, ni à côté : s’il y en avait une, remettez sa copie dans ${path}.`,
    en: (path: string) =>
      `The signing key is neither in this backup nor beside it: if there was one, put its copy back at ${path}.`,
  },
  keyRestored: {
    fr: (path: string) => `La clé de signature est restaurée dans ${path}.`,
    en: (path: string) => `The signing key is restored at ${path}.`,
  },
  bucketNeeded: {
    fr: '--from-bucket demande TOTEM_BACKUP_S3_ENDPOINT et les autres variables TOTEM_BACKUP_S3_*.',
    en: '--from-bucket needs TOTEM_BACKUP_S3_ENDPOINT and the other TOTEM_BACKUP_S3_* variables.',
  },
  emptyBucket: { fr: 'Ce compartiment ne contient aucune sauvegarde.', en: 'This bucket holds no backup.' },
  severalSites: {
    fr: (names: string) =>
      `Ce compartiment sert à plusieurs sites. Nommez la sauvegarde à restaurer. La dernière de chacun : ${names}`,
    en: (names: string) =>
      `Several sites use this bucket. Name the backup to restore. The newest of each: ${names}`,
  },
  KEY_NEEDED: {
    fr: (path: string) =>
      `${path} est chiffré : donnez le fichier de sa clé avec --identity FICHIER. Rien n’a été écrit.`,
    en: (path: string) =>
      `${path} is encrypted: give its key's file with --identity FILE. Nothing was written.`,
  },
  WRONG_KEY: {
    fr: (path: string) =>
      `Le fichier --identity ne contient pas la clé privée qui ouvre ${path}. Rien n’a été écrit.`,
    en: (path: string) =>
      `The --identity file does not hold the private key of ${path}. Nothing was written.`,
  },
  restoreFailed: {
    fr: (why: string) => `La restauration a échoué : ${why}`,
    en: (why: string) => `The restore failed: ${why}`,
  },
  unfinished: {
    fr: 'Une restauration de cette base est en cours ou a été interrompue : le site n’est pas servi. Si elle ne tourne plus, relancez « totem restore ».',
    en: 'A restore of this database is running or was interrupted, so the site is not served. If it is no longer running, run "totem restore" again.',
  },
  unfinishedIn: {
    fr: (folder: string): string =>
      `Une restauration a été interrompue. Relancez « totem restore », ou supprimez ${folder} pour y renoncer.`,
    en: (folder: string): string =>
      `A restore was interrupted. Run "totem restore" again, or delete ${folder} to give it up.`,
  },
  servingAgain: {
    fr: 'La restauration a pris fin : le site reprend.',
    en: 'The restore has ended: the site is resuming.',
  },
  earlierRunning: {
    fr: 'Une version antérieure de Totem fonctionne sur cette base. Rien n’a été écrit. Arrêtez-la ou mettez-la à niveau, puis recommencez.',
    en: 'An earlier version of Totem is running on this database. Nothing was written. Stop it or upgrade it, then try again.',
  },
  notEmpty: {
    fr: (target: string) =>
      `${target} contient déjà des données. Rien n’a été écrit. Restaurez dans un nouveau dossier (--data), une base vide (DATABASE_URL) ou un site qui n’a aucun compte.`,
    en: (target: string) =>
      `${target} already holds data. Nothing was written. Restore into a new folder (--data), an empty database (DATABASE_URL) or a site that has no account.`,
  },
  UNREADABLE: {
    fr: (path: string, why: string) => `${path} est illisible (${why}). Rien n’a été écrit.`,
    en: (path: string, why: string) => `${path} cannot be read (${why}). Nothing was written.`,
  },
  NOT_A_BACKUP: {
    fr: (path: string) => `${path} n’est pas une sauvegarde de Totem. Rien n’a été écrit.`,
    en: (path: string) => `${path} is not a Totem backup. Nothing was written.`,
  },
  DAMAGED: {
    fr: (path: string, why: string) => `${path} est tronqué ou abîmé (${why}). Rien n’a été écrit.`,
    en: (path: string, why: string) => `${path} is truncated or damaged (${why}). Nothing was written.`,
  },
  NEWER: {
    fr: (path: string, why: string) =>
      `${path} vient d’une version plus récente de Totem (${why}) : installez-la d’abord. Rien n’a été écrit.`,
    en: (path: string, why: string) =>
      `${path} comes from a newer version of Totem (${why}): install it first. Nothing was written.`,
  },
} as const;
