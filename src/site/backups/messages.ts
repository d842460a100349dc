import type { Said } from '#kit/base/i18n.ts';
import type { BackupFault } from './rules.ts';

export const backupWords = {
  health: { fr: 'État du site', en: 'Site status' },
  title: { fr: 'Sauvegardes', en: 'Backups' },
  settings: { fr: 'Régler les sauvegardes', en: 'Set up backups' },
  lead: {
    fr: 'Totem sauvegarde la base et les fichiers chaque nuit à 3 h. Il garde une sauvegarde par jour pendant une semaine, puis une par semaine jusqu’à cinq semaines.',
    en: 'Totem backs up the database and the files every night at 3:00. It keeps one a day for a week, then one a week for up to five weeks.',
  },
  place: { fr: 'Destination', en: 'Destination' },
  placeHint: {
    fr: 'Si vous arrêtez les sauvegardes ou changez de compartiment, celles qui existent restent en place : supprimez-les vous-même.',
    en: 'If you stop backups or change buckets, the existing ones stay where they are: delete them yourself.',
  },
  server: { fr: 'Sur ce serveur, avec les données', en: 'On this server, with the data' },
  fixed: { fr: 'À l’emplacement choisi par l’hébergeur', en: 'At the place chosen by the host' },
  inBucket: { fr: 'Dans un compartiment S3 (recommandé)', en: 'In an S3 bucket (recommended)' },
  none: { fr: 'Aucune : le site est sauvegardé autrement', en: 'None: the site is backed up another way' },
  bucketTitle: { fr: 'Compartiment S3', en: 'S3 bucket' },
  bucketHint: {
    fr: 'Créez un compartiment (« bucket ») privé chez un fournisseur de stockage objet. Gardez ces informations hors de Totem : il les faudra pour restaurer.',
    en: 'Create a private bucket with an object storage provider. Keep these details outside Totem: you will need them to restore.',
  },
  endpoint: { fr: 'Adresse du service', en: 'Service address' },
  endpointHint: {
    fr: 'Sans le nom du compartiment, par exemple https://s3.example.org',
    en: 'Without the bucket’s name, for example https://s3.example.org',
  },
  bucket: { fr: 'Nom du compartiment', en: 'Bucket name' },
  region: { fr: 'Région', en: 'Region' },
  accessKeyId: { fr: 'Identifiant de la clé d’accès', en: 'Access key ID' },
  secretAccessKey: { fr: 'Clé secrète', en: 'Secret key' },
  secretKept: {
    fr: 'Laissez vide pour garder la clé enregistrée.',
    en: 'Leave blank to keep the saved key.',
  },
  publicKey: { fr: 'Clé publique de chiffrement', en: 'Public key for encryption' },
  publicKeyHint: {
    fr: 'Elle commence par « age1 », et un compartiment S3 l’exige. Une sauvegarde chiffrée ne peut être restaurée qu’avec le fichier de cette clé.',
    en: 'It starts with “age1”, and an S3 bucket requires it. An encrypted backup can only be restored with this key’s file.',
  },
  newKey: { fr: 'Créer une clé de chiffrement', en: 'Create an encryption key' },
  newKeyHint: {
    fr: 'Pour chiffrer les sauvegardes, créez une clé et rangez son fichier dans votre gestionnaire de mots de passe : Totem n’en garde aucune copie. Collez ensuite sa première ligne ci-dessous.',
    en: 'To encrypt backups, create a key and put its file in your password manager: Totem keeps no copy. Then paste its first line below.',
  },
  sendsAlerts: {
    fr: 'Prévenir les administrateurs par e-mail en cas de problème',
    en: 'Email the administrators when something fails',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  unavailable: {
    fr: 'L’hébergeur a désactivé les sauvegardes automatiques.',
    en: 'The host has switched automatic backups off.',
  },
  inDemo: {
    fr: 'Les sauvegardes ne se règlent pas dans cette démonstration.',
    en: 'Backups cannot be set up in this demo.',
  },
  off: { fr: 'Totem ne fait aucune sauvegarde automatique.', en: 'Totem makes no automatic backups.' },
  data: {
    fr: 'Les sauvegardes sont sur le même disque que les données : s’il est perdu, elles le sont aussi.',
    en: 'Backups are on the same disk as the data: if it is lost, so are they.',
  },
  temporary: {
    fr: 'Les sauvegardes sont sur un disque que l’hébergeur vide à chaque redémarrage. Choisissez un compartiment S3.',
    en: 'Backups are on a disk that the host empties at each restart. Choose an S3 bucket.',
  },
  formerSettings: {
    fr: 'La dernière sauvegarde a été faite avec les anciens réglages. La destination et le chiffrement ci-dessous s’appliqueront à la prochaine.',
    en: 'The last backup was made with the previous settings. The destination and encryption below apply from the next one.',
  },
  now: { fr: 'Sauvegarder maintenant', en: 'Back up now' },
  running: { fr: 'Une sauvegarde est en cours.', en: 'A backup is in progress.' },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
  last: { fr: 'Dernière sauvegarde', en: 'Last backup' },
  inProgress: { fr: 'En cours', en: 'In progress' },
  noneYet: {
    fr: 'Aucune pour l’instant. La prochaine est prévue à 3 h.',
    en: 'None yet. The next one is due at 3:00.',
  },
  check: { fr: 'Vérification', en: 'Check' },
  checked: { fr: 'Relue en entier', en: 'Read back in full' },
  incomplete: { fr: 'Incomplète', en: 'Incomplete' },
  notChecked: { fr: 'Non connue', en: 'Not known' },
  contents: {
    fr: (rows: string, files: string): string => `Lignes : ${rows}. Fichiers : ${files}.`,
    en: (rows: string, files: string): string => `Rows: ${rows}. Files: ${files}.`,
  },
  encryption: { fr: 'Chiffrement', en: 'Encryption' },
  notEncrypted: { fr: 'Aucun', en: 'None' },
  kept: { fr: 'Sauvegardes conservées', en: 'Backups kept' },
  date: { fr: 'Date', en: 'Date' },
  version: { fr: 'Version de Totem', en: 'Totem version' },
  size: { fr: 'Taille', en: 'Size' },
  file: { fr: 'Fichier', en: 'File' },
  download: { fr: 'Télécharger', en: 'Download' },
  downloadHint: {
    fr: 'Un téléchargement demande une connexion récente, et il est inscrit au journal.',
    en: 'A download needs a recent sign-in, and is recorded in the journal.',
  },
  noDownload: {
    fr: 'Le téléchargement est désactivé. Hors démonstration, l’hébergeur peut l’autoriser avec TOTEM_BACKUP_DOWNLOAD.',
    en: 'Downloading is off. Except in a demo, the host can allow it with TOTEM_BACKUP_DOWNLOAD.',
  },
  failed: { fr: 'La dernière sauvegarde a échoué', en: 'The last backup failed' },
  attention: { fr: 'Les sauvegardes sont à vérifier', en: 'Backups need checking' },
  retried: {
    fr: 'Les sauvegardes précédentes sont conservées. Totem réessaie toutes les heures.',
    en: 'Earlier backups are kept. Totem tries again every hour.',
  },
} as const;

export const backupFaults = {
  NO_SPACE: {
    fr: 'Il n’y a pas assez de place sur le disque. Demandez-en à votre hébergeur.',
    en: 'There is not enough space on the disk. Ask your host for more.',
  },
  BUCKET: {
    fr: 'Le compartiment S3 ne répond pas, ou refuse la sauvegarde. Vérifiez-le auprès de son fournisseur.',
    en: 'The S3 bucket does not answer, or refuses the backup. Check it with its provider.',
  },
  SAME_BUCKET: {
    fr: 'Ce compartiment contient déjà les fichiers du site. Choisissez-en un autre.',
    en: 'This bucket already holds the site’s files. Choose another one.',
  },
  ADDRESS: {
    fr: 'L’adresse du service doit être un nom public. L’hébergeur peut autoriser une adresse IP ou privée avec TOTEM_BACKUP_ALLOW.',
    en: 'The service address must be a public name. The host can allow an IP or private address with TOTEM_BACKUP_ALLOW.',
  },
  SECRET: {
    fr: 'La clé de signature manque ou a été remplacée. Saisissez de nouveau la clé secrète du compartiment.',
    en: 'The signing key is missing or was replaced. Enter the bucket’s secret key again.',
  },
  READ_BACK: {
    fr: 'La sauvegarde n’a pas pu être relue en entier. Vérifiez son disque ou son compartiment.',
    en: 'The backup could not be read back in full. Check its disk or bucket.',
  },
  INTERRUPTED: {
    fr: 'Totem s’est arrêté pendant la sauvegarde, ou elle a duré plus de trois heures. Si cela se répète, vérifiez la mémoire du serveur.',
    en: 'Totem stopped during the backup, or it took over three hours. If this happens again, check the server’s memory.',
  },
  OTHER: {
    fr: 'La sauvegarde n’a pas pu être écrite. Transmettez l’erreur à votre hébergeur.',
    en: 'The backup could not be written. Pass the error on to your host.',
  },
  INCOMPLETE: {
    fr: 'Des fichiers déposés sont introuvables ou abîmés, et manquent dans la dernière sauvegarde. La dernière sauvegarde complète est conservée.',
    en: 'Some uploaded files are missing or damaged, and are not in the last backup. The last complete backup is kept.',
  },
  LATE: {
    fr: 'Aucune sauvegarde n’a été faite la nuit dernière. Vérifiez que Totem reste en marche et que son disque n’est pas plein.',
    en: 'No backup was made last night. Check that Totem stays running and that its disk is not full.',
  },
  PAUSED: {
    fr: 'Elles sont suspendues depuis la restauration du site. S’il ne s’agit pas d’une copie d’essai, enregistrez de nouveau leurs réglages.',
    en: 'They have been paused since the site was restored. Unless this is a test copy, save their settings again.',
  },
  MOVED: {
    fr: 'Elles étaient gardées ailleurs, et vont maintenant sur le disque des données. Demandez à votre hébergeur de rétablir leur destination, ou enregistrez de nouveau leurs réglages.',
    en: 'They used to be kept elsewhere, and now go to the data’s disk. Ask your host to put their destination back, or save their settings again.',
  },
  NOT_ENCRYPTED: {
    fr: 'Elles restent sur ce serveur : Totem n’envoie au compartiment S3 que des sauvegardes chiffrées. Créez une clé de chiffrement dans leurs réglages, ou définissez TOTEM_BACKUP_PUBLIC_KEY.',
    en: 'They stay on this server: Totem sends only encrypted backups to the S3 bucket. Create an encryption key in their settings, or set TOTEM_BACKUP_PUBLIC_KEY.',
  },
  OTHER_WRITER: {
    fr: 'Un autre exemplaire de ce site écrit ses sauvegardes au même endroit. Arrêtez-le, ou déclarez-le comme copie d’essai.',
    en: 'Another instance of this site writes its backups to the same place. Stop it, or mark it as a test copy.',
  },
  NOT_DELETED: {
    fr: 'La dernière sauvegarde a réussi, mais les anciennes n’ont pas pu être supprimées. Vérifiez les droits sur leur destination.',
    en: 'The last backup succeeded, but the old ones could not be deleted. Check the permissions on their destination.',
  },
} as const satisfies Record<BackupFault, Said>;

export const backupRefusals = {
  ENDPOINT_INVALID: {
    fr: 'Saisissez une adresse comme https://s3.example.org, sans identifiant ni paramètre.',
    en: 'Enter an address such as https://s3.example.org, with no user name or parameters.',
  },
  NAME_INVALID: {
    fr: 'Recopiez cette valeur sans espace ni accent.',
    en: 'Copy this value without spaces or accents.',
  },
  SECRET_NEEDED: { fr: 'Saisissez la clé secrète.', en: 'Enter the secret key.' },
  BUCKET_REFUSED: {
    fr: 'Le compartiment ne répond pas ou refuse l’accès ({text}). Vérifiez l’adresse, le nom, la région et la clé.',
    en: 'The bucket does not answer or refuses access ({text}). Check the address, name, region and key.',
  },
  NO_SIGNING_KEY: {
    fr: 'Totem a besoin de sa clé de signature pour protéger la clé secrète. Rétablissez-la d’abord.',
    en: 'Totem needs its signing key to protect the secret key. Put it back first.',
  },
  KEY_INVALID: {
    fr: 'Collez la clé publique en entier. Elle commence par « age1 ».',
    en: 'Paste the whole public key. It starts with “age1”.',
  },
  KEY_NEEDED: {
    fr: 'Les sauvegardes envoyées à un compartiment sont chiffrées. Créez une clé de chiffrement, puis collez ici sa première ligne.',
    en: 'Backups that go to a bucket are encrypted. Create an encryption key, then paste its first line here.',
  },
  KEY_PRIVATE: {
    fr: 'Ceci contient la clé privée : gardez-la pour vous. Collez seulement la clé publique, qui commence par « age1 ».',
    en: 'This contains the private key: keep it to yourself. Paste only the public key, which starts with “age1”.',
  },
  BACKUPS_OFF: {
    fr: 'Les sauvegardes sont arrêtées. Réglez-les d’abord.',
    en: 'Backups are off. Set them up first.',
  },
  BACKUP_GONE: {
    fr: 'Cette sauvegarde n’est plus à sa destination.',
    en: 'This backup is no longer at its destination.',
  },
  ADDRESS: backupFaults.ADDRESS,
  SAME_BUCKET: backupFaults.SAME_BUCKET,
} as const;
