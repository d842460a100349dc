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
  keyNotRestored: {
    fr: (path: string) =>
      `Cette sauvegarde ne contient pas la clé de signature : s’il y en avait une, remettez sa copie dans ${path}.`,
    en: (path: string) =>
      `This backup does not hold the signing key: if there was one, put its copy back at ${path}.`,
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
  notEmpty: {
    fr: (target: string) =>
      `${target} contient déjà des données. Rien n’a été écrit. Restaurez dans un nouveau dossier (--data) ou une base vide (DATABASE_URL).`,
    en: (target: string) =>
      `${target} already holds data. Nothing was written. Restore into a new folder (--data) or an empty database (DATABASE_URL).`,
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
