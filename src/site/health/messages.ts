import type { Said } from '#kit/base/i18n.ts';

export const healthWords = {
  about: {
    fr: 'Sauvegardes, envoi des e-mails, tâches automatiques, stockage et versions.',
    en: 'Backups, email delivery, automatic tasks, storage and versions.',
  },
  allWell: { fr: 'Tout fonctionne', en: 'All is well' },
  toCheck: { fr: 'À vérifier', en: 'Needs attention' },
  mail: { fr: 'E-mails', en: 'Email' },
  lastMail: { fr: 'Dernier e-mail envoyé', en: 'Last email sent' },
  none: { fr: 'Aucun', en: 'None' },
  waiting: { fr: 'En attente', en: 'Waiting' },
  unsent: { fr: 'En échec', en: 'Failed' },
  seeUnsent: { fr: 'Voir les e-mails en échec', en: 'See failed emails' },
  obligations: {
    fr: 'Copie des effacements et des refus auprès des sauvegardes',
    en: 'Recording erasures and refusals beside the backups',
  },
  alerts: { fr: 'Alertes aux administrateurs', en: 'Alerts to administrators' },
  on: { fr: 'Activées', en: 'On' },
  alertsNeedMail: {
    fr: 'Demandées, mais il manque un serveur d’envoi',
    en: 'Requested, but there is no mail server',
  },
  off: { fr: 'Désactivées', en: 'Off' },
  noMail: {
    fr: 'Ni lien de connexion ni alerte ne part. Demandez à votre hébergeur de renseigner SMTP_URL et MAIL_FROM.',
    en: 'No sign-in link or alert is sent. Ask your host to set SMTP_URL and MAIL_FROM.',
  },
  test: { fr: 'Envoyer un e-mail de test', en: 'Send a test email' },
  yourAddress: { fr: 'votre adresse', en: 'your address' },
  testQueued: {
    fr: 'L’e-mail de test part dans quelques secondes. S’il n’arrive pas, actualisez cette page et regardez vos indésirables.',
    en: 'The test email leaves in a few seconds. If it does not arrive, refresh this page and check your spam folder.',
  },
  testSubject: { fr: '{site} : e-mail de test', en: '{site}: test email' },
  testBody: {
    fr: 'Les e-mails de votre site vous parviennent bien.',
    en: 'Your site’s emails are reaching you.',
  },
  alertSubject: {
    fr: (title: string): string => `{site} : ${title}`,
    en: (title: string): string => `{site}: ${title}`,
  },
  alertLink: {
    fr: (url: string): string => `Voir l’état du site : ${url}`,
    en: (url: string): string => `See the site’s status: ${url}`,
  },
  tasks: { fr: 'Tâches automatiques', en: 'Automatic tasks' },
  lastRuns: { fr: 'Dernière exécution de chaque tâche', en: 'Each task’s last run' },
  task: { fr: 'Tâche', en: 'Task' },
  lastRun: { fr: 'Dernière exécution', en: 'Last run' },
  result: { fr: 'Résultat', en: 'Result' },
  succeeded: { fr: 'Réussie', en: 'Succeeded' },
  failed: { fr: 'Échec', en: 'Failed' },
  notYet: { fr: 'Pas encore exécutée', en: 'Not run yet' },
  taskFailed: {
    fr: (name: string): string => `Une tâche automatique a échoué : ${name}`,
    en: (name: string): string => `An automatic task failed: ${name}`,
  },
  taskRetried: {
    fr: 'Totem la relancera. Si l’échec se répète, transmettez l’erreur à votre hébergeur.',
    en: 'Totem will run it again. If it keeps failing, pass the error on to your host.',
  },
  storage: { fr: 'Stockage', en: 'Storage' },
  database: { fr: 'Base de données', en: 'Database' },
  embedded: { fr: 'Embarquée', en: 'Embedded' },
  server: { fr: 'Serveur PostgreSQL', en: 'PostgreSQL server' },
  files: { fr: 'Fichiers déposés', en: 'Uploaded files' },
  free: { fr: 'Place libre sur le disque', en: 'Free disk space' },
  lowDisk: { fr: 'Le disque est presque plein', en: 'The disk is nearly full' },
  lowDiskText: {
    fr: (free: string): string =>
      `Il reste ${free}. Demandez de la place à votre hébergeur : les sauvegardes, puis les enregistrements, s’arrêtent faute de place.`,
    en: (free: string): string =>
      `${free} is left. Ask your host for more: without space, backups stop, and then nothing can be saved.`,
  },
  key: { fr: 'Clé de signature', en: 'Signing key' },
  activeKey: { fr: 'Clé en service', en: 'Key in use' },
  noKey: { fr: 'Aucune', en: 'None' },
  keyCopy: { fr: 'En cas de perte du disque', en: 'If the disk is lost' },
  keyInVariable: {
    fr: 'Elle est dans la variable TOTEM_SIGNING_KEY : gardez-en une copie.',
    en: 'It is in the variable TOTEM_SIGNING_KEY: keep a copy.',
  },
  keyInBackup: {
    fr: 'Elle est dans la dernière sauvegarde chiffrée.',
    en: 'It is in the last encrypted backup.',
  },
  keyNotSaved: {
    fr: 'Elle ne quitte ce disque que dans une sauvegarde chiffrée. Chiffrez les sauvegardes, ou gardez ailleurs une copie de signing-keys.json.',
    en: 'It leaves this disk only in an encrypted backup. Encrypt backups, or keep a copy of signing-keys.json elsewhere.',
  },
  versions: { fr: 'Versions', en: 'Versions' },
  nodeTitle: { fr: 'Node doit être mis à jour', en: 'Node needs updating' },
  nodeEnded: {
    fr: (wanted: string): string =>
      `Cette version de Node ne reçoit plus de correctifs de sécurité. Demandez à votre hébergeur une version maintenue, au moins la ${wanted}.`,
    en: (wanted: string): string =>
      `This version of Node no longer gets security fixes. Ask your host for a supported one, ${wanted} or later.`,
  },
  nodeUnpatched: {
    fr: (wanted: string): string =>
      `Cette version de Node a des failles de sécurité connues. Demandez à votre hébergeur la version ${wanted} ou une plus récente.`,
    en: (wanted: string): string =>
      `This version of Node has known security flaws. Ask your host for version ${wanted} or later.`,
  },
  nodeListOld: {
    fr: 'Cette liste est trop ancienne pour dire qu’une version est sûre : installez la dernière mise à jour publiée sur nodejs.org.',
    en: 'That list is too old to call any version safe: install the latest update published on nodejs.org.',
  },
  nodeUnknown: { fr: 'Sécurité de Node non vérifiée', en: 'Node’s security not checked' },
  nodeAsOf: {
    fr: (day: string): string => `Totem connaît les avis de sécurité de Node jusqu’au ${day}.`,
    en: (day: string): string => `Totem knows of Node’s security advisories up to ${day}.`,
  },
  backupStep: { fr: 'Garder les sauvegardes hors de ce serveur', en: 'Keep backups away from this server' },
  passkeyStep: {
    fr: 'Ajouter une clé d’accès pour pouvoir vous reconnecter',
    en: 'Add a passkey so that you can sign in again',
  },
  mailStep: {
    fr: 'Faire configurer l’envoi des e-mails pour pouvoir vous reconnecter',
    en: 'Get email set up so that you can sign in again',
  },
  lockOut: {
    fr: 'Votre connexion dure 12 heures, et ce site n’envoie pas d’e-mail. Sans clé d’accès ni serveur d’e-mail, il faudra une commande sur le serveur pour revenir.',
    en: 'Your sign-in lasts 12 hours, and this site sends no email. Without a passkey or a mail server, getting back in takes a command on the server.',
  },
  testStep: { fr: 'Vérifier que les e-mails vous parviennent', en: 'Check that emails reach you' },
  testStepDetail: {
    fr: 'Votre connexion dure 12 heures. Le prochain lien de connexion arrivera par e-mail.',
    en: 'Your sign-in lasts 12 hours. Your next sign-in link will come by email.',
  },
} as const;

/** By a task's name, or its part before the dot. */
const taskLabels: Readonly<Record<string, Said>> = {
  outbox: { fr: 'Envoi des e-mails', en: 'Sending email' },
  api: { fr: 'Suivi des modifications pour l’API', en: 'Tracking changes for the API' },
  events: { fr: 'Rappels des événements', en: 'Event reminders' },
  'monthly-mail': { fr: 'E-mail mensuel aux entreprises', en: 'Monthly email to companies' },
  'outbox.mailings': { fr: 'Envois programmés', en: 'Scheduled mailings' },
  'outbox.webhooks': { fr: 'Webhooks', en: 'Webhooks' },
  discovery: { fr: 'Recherche dans les données publiques', en: 'Searching open data' },
  'plan-reminders': { fr: 'Rappels des actions en retard', en: 'Reminders of late actions' },
  deadlines: { fr: 'Échéances des labels', en: 'Label deadlines' },
  conflicts: { fr: 'Conflits d’intérêts', en: 'Conflicts of interest' },
  dues: { fr: 'Échéances des aides', en: 'Funding deadlines' },
  drafts: { fr: 'Rappels des brouillons', en: 'Draft reminders' },
  endings: { fr: 'Fins de rôles et d’accès', en: 'Expiring roles and access' },
  'secret-ballots': { fr: 'Protection des scrutins secrets', en: 'Protecting secret ballots' },
  memberships: { fr: 'Adhésions', en: 'Memberships' },
  introductions: { fr: 'Mises en relation', en: 'Introductions' },
  'follow-ups': { fr: 'Relances', en: 'Follow-ups' },
  needs: { fr: 'Besoins des entreprises', en: 'Company needs' },
  'followed-searches': { fr: 'Recherches suivies', en: 'Followed searches' },
  posts: { fr: 'Actualités programmées', en: 'Scheduled posts' },
  'page-views': { fr: 'Comptage des pages vues', en: 'Counting page views' },
  obligations: { fr: 'Sauvegarde des effacements et des refus', en: 'Backing up erasures and refusals' },
  documents: { fr: 'Conservation des documents émis', en: 'Storing issued documents' },
  credentials: { fr: 'Attestations', en: 'Credentials' },
  timestamps: { fr: 'Horodatage', en: 'Timestamps' },
  'award-territories': { fr: 'Territoires des aides', en: 'Territories of awards' },
  network: { fr: 'Lecture du réseau', en: 'Reading the network' },
  retention: { fr: 'Suppression des données expirées', en: 'Deleting expired data' },
  backups: { fr: 'Sauvegardes', en: 'Backups' },
  alerts: { fr: 'Alertes aux administrateurs', en: 'Alerts to administrators' },
};

export function taskLabel(name: string): Said {
  return taskLabels[name] ?? taskLabels[name.replace(/\..*/, '')] ?? { fr: name, en: name };
}
