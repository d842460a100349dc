/** What the journal's page says. */
export const journalWords = {
  title: { fr: 'Journal des actes', en: 'Audit log' },
  lead: {
    fr: 'Chaque action est enregistrée avec son auteur et sa date. Téléchargez un point de contrôle pour vérifier plus tard que rien n’a été modifié.',
    en: 'Every action is recorded with its author and date. Download a checkpoint to check later that nothing was changed.',
  },
  verify: { fr: 'Vérifier le journal', en: 'Verify the log' },
  intact: {
    fr: (rows: string) => `Journal intact. Lignes vérifiées : ${rows}.`,
    en: (rows: string) => `Audit log intact. Entries checked: ${rows}.`,
  },
  broken: {
    fr: (seq: string) => `Journal altéré : la première anomalie est à la ligne n° ${seq}.`,
    en: (seq: string) => `Audit log altered: the first error is at entry no. ${seq}.`,
  },
  head: { fr: 'Code de contrôle de la dernière ligne', en: 'Check code of the last entry' },
  keepIt: {
    fr: 'Télécharger ou vérifier un point de contrôle signé',
    en: 'Download or verify a signed checkpoint',
  },
  rank: { fr: 'N°', en: 'No.' },
  when: { fr: 'Date', en: 'Date' },
  author: { fr: 'Auteur', en: 'Author' },
  mandate: { fr: 'Rôle', en: 'Role' },
  act: { fr: 'Action', en: 'Action' },
  subject: { fr: 'Objet', en: 'Subject' },
  hash: { fr: 'Code de contrôle', en: 'Check code' },
  older: { fr: 'Actions plus anciennes', en: 'Older actions' },
  newest: { fr: 'Revenir aux plus récentes', en: 'Back to the newest' },
  details: { fr: 'Détails', en: 'Details' },
  system: { fr: 'Totem', en: 'Totem' },
  link: { fr: 'Le destinataire d’un lien personnel', en: 'Someone with a personal link' },
  person: { fr: 'Quelqu’un', en: 'Someone' },
  otherAction: { fr: 'a enregistré une action', en: 'recorded an action' },
  about: { fr: (name: string): string => ` : ${name}`, en: (name: string): string => `: ${name}` },
  none: { fr: 'Aucune action.', en: 'No actions.' },
  noneHint: {
    fr: 'Chaque action s’inscrit ici : candidature ouverte, vote, lettre signée…',
    en: 'Every action is listed here: an application opened, a vote cast, a letter signed…',
  },
  withheld: { fr: 'Auteur non publié', en: 'Author not published' },
  closedDebate: { fr: 'Débat à huis clos', en: 'Debate in closed session' },
  privateAction: { fr: 'Action privée', en: 'Private action' },
  noMandate: { fr: 'sans rôle', en: 'no role' },
  only: {
    fr: (subject: string) => `Actions sur ${subject}`,
    en: (subject: string) => `Actions on ${subject}`,
  },
  MISSING_ROW: { fr: 'une ligne manque ou n’est pas à sa place', en: 'an entry is missing or out of order' },
  PREVIOUS_DIFFERS: {
    fr: 'la ligne ne contient pas le code de contrôle de la précédente',
    en: 'the entry does not contain the check code of the previous one',
  },
  HASH_DIFFERS: {
    fr: 'le contenu ne correspond plus au code de contrôle',
    en: 'the content no longer matches the check code',
  },
  HEAD_DIFFERS: {
    fr: 'les dernières lignes du journal sont manquantes',
    en: 'the last entries of the audit log are missing',
  },
} as const;
