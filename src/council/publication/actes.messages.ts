import { counted } from '#kit/base/grammar.ts';

/** Completing a sitting's deliberations and sending them to the préfecture. */
export const actesWords = {
  complete: { fr: 'Compléter les délibérations', en: 'Complete the resolutions' },
  completeLead: {
    fr: 'Ouvrez une délibération pour modifier son texte, son objet ou ses annexes. Un seul bouton enregistre le tout.',
    en: 'Open a resolution to change its text, subject or annexes. One button saves them all.',
  },
  saveAll: { fr: 'Tout enregistrer', en: 'Save all' },
  settings: { fr: 'Réglages @CTES', en: '@CTES settings' },
  settingsHint: { fr: 'Ils servent aussi aux séances suivantes.', en: 'Later meetings use them too.' },
  siret: { fr: 'SIRET de la collectivité', en: 'SIRET of the authority' },
  siretHint: {
    fr: 'Quatorze chiffres. Les neuf premiers figurent dans l’identifiant de chaque acte.',
    en: '14 digits. The first nine are part of each resolution’s ID.',
  },
  siretSource: { fr: 'Réglages @CTES du secrétariat', en: 'The secretariat’s @CTES settings' },
  department: { fr: 'Département', en: 'Département code' },
  departmentHint: {
    fr: 'Par exemple 038 ou 02A. Il figure dans le nom des fichiers.',
    en: 'For example 038 or 02A. It is used in file names.',
  },
  classification: { fr: 'Date de la classification', en: 'Classification date' },
  classificationHint: {
    fr: 'La date de la dernière nomenclature envoyée par la préfecture à la plateforme.',
    en: 'The date of the latest classification the préfecture sent to the platform.',
  },
  matters: { fr: 'Matières', en: 'Categories' },
  mattersHint: {
    fr: 'Reprises de l’ordre du jour, ou proposées pour un budget, une élection ou une désignation.',
    en: 'Taken from the agenda, or suggested for a budget, an election or an appointment.',
  },
  object: { fr: 'Objet transmis', en: 'Subject sent' },
  objectHint: {
    fr: 'Pour le message @CTES seulement, 499 caractères au plus. Videz le champ pour reprendre le titre du point.',
    en: 'For the @CTES message only, up to 499 characters. Clear the field to use the item’s title.',
  },
  annexes: { fr: 'Annexes', en: 'Annexes' },
  annexesHint: {
    fr: 'Les pièces cochées sont transmises avec la délibération.',
    en: 'Ticked attachments are sent with the resolution.',
  },
  closedSession: {
    fr: 'Huis clos : vérifiez que votre plateforme ne publie pas les annexes.',
    en: 'Closed session: check that your platform does not publish the annexes.',
  },
  filesLead: {
    fr: 'L’archive contient le message @CTES, l’extrait et les annexes de chaque délibération adoptée. Faites signer les extraits, puis déposez les fichiers sur votre plateforme de télétransmission : Totem n’envoie rien lui-même.',
    en: 'The archive holds the @CTES message, the extract and the annexes of each adopted resolution. Have the extracts signed, then upload the files to your transmission platform: Totem sends nothing itself.',
  },
  download: { fr: 'Télécharger les fichiers @CTES (ZIP)', en: 'Download the @CTES files (ZIP)' },
  downloadUnsent: { fr: 'Seulement celles qui restent à envoyer', en: 'Only those not sent yet' },
  leftOut: {
    fr: (count: number) => `Pas encore de fichiers pour ${counted(count, 'fr', 'délibération')} :`,
    en: (count: number) => `No files yet for ${counted(count, 'en', 'resolution')}:`,
  },
  unpublished: {
    fr: 'Publiez d’abord les délibérations : sinon, l’archive contient leur exemplaire avant publication.',
    en: 'Publish the resolutions first. Otherwise the archive holds their pre-publication copies.',
  },
  table: { fr: 'Délibérations à transmettre', en: 'Resolutions to send' },
  deliberation: { fr: 'Délibération', en: 'Resolution' },
  number: { fr: 'Numéro', en: 'Number' },
  matter: { fr: 'Matière', en: 'Category' },
  toChoose: { fr: 'à choisir', en: 'to be chosen' },
  noAnnex: { fr: 'aucune', en: 'none' },
  file: { fr: 'Fichier', en: 'File' },
  content: { fr: 'Contenu', en: 'Content' },
  message: { fr: 'Message @CTES', en: '@CTES message' },
  extract: { fr: 'Extrait', en: 'Extract' },
  annex: { fr: (name: string) => `Annexe : ${name}`, en: (name: string) => `Annex: ${name}` },
  notSent: { fr: (name: string) => `${name} : non transmise`, en: (name: string) => `${name}: not sent` },
  toConvert: {
    fr: (name: string) => `${name} : à convertir en PDF et à ajouter sur la plateforme`,
    en: (name: string) => `${name}: convert it to PDF and add it on the platform`,
  },
  notReady: {
    fr: (reasons: string) => `Pas de fichiers : ${reasons}`,
    en: (reasons: string) => `No files: ${reasons}`,
  },
  recordLead: {
    fr: 'Cochez les délibérations, puis notez leur envoi, leur réception ou les deux. Pour corriger, enregistrez de nouveau.',
    en: 'Tick the resolutions, then record when they were sent, received or both. To correct an entry, save it again.',
  },
  keepHint: { fr: 'Laissez vide pour ne pas la modifier.', en: 'Leave blank to keep it as it is.' },
  receipts: { fr: 'Identifiants des accusés de réception', en: 'Receipt IDs' },
  receiptsHint: {
    fr: 'Composés comme dans @CTES, et enregistrés avec la date de réception. Corrigez ceux qui diffèrent de l’accusé.',
    en: 'Built as @CTES builds them, and saved with the date received. Correct any that differ from the receipt.',
  },
  record: { fr: 'Enregistrer pour la sélection', en: 'Record for the selection' },
  recorded: {
    fr: 'Les dates d’envoi et de réception sont enregistrées : vérifiez-les dans le tableau.',
    en: 'The dates sent and received are saved. Check them in the table.',
  },
  cancelReceipt: { fr: 'Effacer la réception', en: 'Clear the receipt' },
  cancelSending: { fr: 'Effacer l’envoi et la réception', en: 'Clear the sending and the receipt' },
} as const;

export const actesRefusals = {
  DEPARTMENT_UNKNOWN: {
    fr: 'Saisissez le numéro du département, par exemple 38 ou 2A.',
    en: 'Enter the département’s number, for example 38 or 2A.',
  },
  OBJECT_TOO_LONG: {
    fr: 'Raccourcissez l’objet : 499 caractères au plus peuvent être transmis.',
    en: 'Shorten the subject: up to 499 characters can be sent.',
  },
  NO_ACT_TICKED: { fr: 'Cochez au moins une délibération.', en: 'Tick at least one resolution.' },
  SENDING_REQUIRED: {
    fr: 'Saisissez la date d’envoi : une délibération cochée n’en a pas encore.',
    en: 'Enter the date sent: a ticked resolution does not have one yet.',
  },
} as const;
