export const privacyWords = {
  ownLead: {
    fr: 'Téléchargez ce que ce site conserve à votre sujet (RGPD, art. 15 et 20).',
    en: 'Download what this site holds about you (GDPR art. 15 and 20).',
  },
  download: { fr: 'Télécharger les données (JSON)', en: 'Download the data (JSON)' },
  ownExportHint: {
    fr: 'Pour les données qui appartiennent à une organisation ou concernent une autre personne, seul le nombre d’enregistrements est indiqué.',
    en: 'For data that belongs to an organisation or concerns somebody else, only the number of records is given.',
  },
  exportHint: {
    fr: 'Le téléchargement est inscrit au journal. Le fichier indique seulement le nombre de votes, d’évaluations et de courriels.',
    en: 'The download is recorded in the audit log. For votes, reviews and e-mails, the file gives only the number of records.',
  },
  ownDetails: {
    fr: 'La personne peut en obtenir le détail depuis « Mon compte ».',
    en: 'The person can get the details from “My account”.',
  },
  mailCancelled: {
    fr: 'Les courriels en attente qui sont adressés à la personne ou qui la nomment : ils sont annulés et ne partiront pas',
    en: 'Waiting e-mails that are addressed to the person or name them: they are cancelled and will not be sent',
  },
  mailings: { fr: 'Envois qui citent cette personne', en: 'Mailings that name this person' },
  mailingStopped: {
    fr: 'Cet envoi sera interrompu. Son équipe pourra le corriger et l’envoyer aux destinataires restants.',
    en: 'This mailing will be cut short. Its team can correct it and send it to the remaining recipients.',
  },
  draftShortened: {
    fr: 'Ce brouillon perdra les lignes qui la citent, et ne partira pas sans relecture.',
    en: 'This draft will lose the lines that name them, and will not leave until somebody reviews it.',
  },
  askErasure: {
    fr: 'Pour faire effacer votre compte (RGPD, art. 17), écrivez à l’éditeur du site :',
    en: 'To have your account erased (GDPR art. 17), write to the site’s owner:',
  },
  legalNotice: { fr: 'mentions légales', en: 'legal notice' },
  title: { fr: 'Données personnelles et conservation', en: 'Personal data and retention' },
  lead: {
    fr: 'Répondez à une demande d’accès ou d’effacement dans le mois, après avoir vérifié l’identité du demandeur (RGPD, art. 12).',
    en: 'Answer a request for access or erasure within a month, after checking the requester’s identity (GDPR art. 12).',
  },
  searchLabel: { fr: 'Nom ou adresse électronique', en: 'Name or e-mail address' },
  searchHint: {
    fr: 'Pour une personne sans compte, saisissez son nom ou son adresse en entier.',
    en: 'For a person without an account, type their full name or address.',
  },
  search: { fr: 'Rechercher', en: 'Search' },
  results: { fr: 'Personnes trouvées', en: 'People found' },
  moreResults: {
    fr: 'Seuls les premiers résultats sont affichés. Précisez la recherche.',
    en: 'Only the first results are shown. Narrow the search.',
  },
  nobody: { fr: 'Personne ne correspond à cette recherche.', en: 'Nobody matches this search.' },
  signatoryWithoutAddress: {
    fr: 'Si le signataire d’une lettre de soutien n’a pas d’adresse, l’équipe du territoire efface ses données depuis la page de cette lettre.',
    en: 'If the signatory of a letter of support has no address, the territory’s team erases their data from that letter’s page.',
  },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  namedWithoutAccount: {
    fr: (name: string) => `${name} (sans compte)`,
    en: (name: string) => `${name} (no account)`,
  },
  noAccount: { fr: 'Personne sans compte', en: 'Person without an account' },
  erasedName: { fr: 'Personne effacée', en: 'Erased person' },
  noEmail: { fr: 'Aucune adresse', en: 'No address' },
  erasedOn: { fr: (at: string) => `Effacement effectué le ${at}.`, en: (at: string) => `Erased on ${at}.` },
  done: { fr: 'L’effacement est effectué.', en: 'The data has been erased.' },
  erase: { fr: 'Effacer les données de cette personne', en: 'Erase this person’s data' },
  eraseLead: {
    fr: 'L’effacement est définitif. Il met fin aux rôles de la personne et la déconnecte. Les sauvegardes déjà faites ne changent pas ; les sauvegardes automatiques sont gardées cinq semaines.',
    en: 'Erasure cannot be undone. It ends the person’s roles and signs them out. Existing backups are not affected; automatic ones are kept for five weeks.',
  },
  confirm: {
    fr: 'J’ai vérifié la demande et je confirme l’effacement',
    en: 'I have checked the request and confirm the erasure',
  },
  formerAddresses: {
    fr: 'L’effacement porte aussi sur ses anciennes adresses',
    en: 'The erasure also covers their former addresses',
  },
  doubtfulAddresses: {
    fr: 'Ces adresses sont peut-être aussi les siennes',
    en: 'These addresses may also be theirs',
  },
  doubtfulAddressesHint: {
    fr: 'Elles ont précédé ou remplacé la sienne, mais peuvent être celles d’une autre personne. Si ce sont les siennes, effacez-les séparément.',
    en: 'They came before or after this one, but may be somebody else’s. If they are theirs, erase them separately.',
  },
  documents: { fr: 'L’effacement porte sur ces lettres', en: 'The erasure covers these letters' },
  doubtfulDocuments: {
    fr: 'Ces lettres sont peut-être celles d’une autre personne, et sont conservées. Cochez seulement celles que cette personne a signées, pour les effacer aussi.',
    en: 'These letters may be somebody else’s, and are kept. Tick only those that this person signed, to erase them too.',
  },
  erasedTitle: { fr: 'Ce qu’un effacement supprime', en: 'What an erasure removes' },
  accountEmail: { fr: 'L’adresse électronique du compte', en: 'The account’s e-mail address' },
  keptTitle: { fr: 'Ce qu’un effacement conserve', en: 'What an erasure keeps' },
  keptLead: {
    fr: 'Ces enregistrements sont conservés et liés à un identifiant. Une lettre de soutien que la personne a signée perd son nom et son PDF, même dans un dossier déposé. La référence d’un paiement qui la nomme est effacée, sauf sur un reçu déjà émis. Les autres textes, fichiers et documents restent tels quels, avec les noms qu’ils contiennent.',
    en: 'These records are kept and linked to an ID. A letter of support that the person signed loses their name and its PDF, even in a submitted application. A payment reference that names them is erased, except on a receipt already issued. Other texts, files and documents stay as they are, with any names in them.',
  },
  nameKept: { fr: 'La loi impose de conserver le nom', en: 'The law requires the name to be kept' },
  nameKeptCases: {
    fr: 'Le nom lui-même est conservé dans les cas suivants :',
    en: 'The name itself is kept in these cases:',
  },
  mentions: {
    fr: 'Son nom ou son adresse figure aussi dans des enregistrements que l’effacement ne modifie pas',
    en: 'Their name or address also appears in records that erasure does not change',
  },
  mentionsHint: {
    fr: 'Il peut s’agir d’un homonyme. Corrigez-les si possible, ou transmettez les liens aux équipes qui y ont accès : cette liste disparaît avec l’effacement. Les avis d’un jury sont confidentiels et n’ont pas de lien : adressez-vous à l’organisateur de l’appel.',
    en: 'This may be someone else with the same name. Correct them where possible, or pass the links to the teams that can open them: this list is gone after the erasure. A jury’s reviews are confidential and have no link: ask the call’s organiser.',
  },
  mentionCount: {
    fr: (module: string, count: number) => `${module} : ${count}`,
    en: (module: string, count: number) => `${module}: ${count}`,
  },
  exportNote: {
    fr: '« rows » vaut null quand seul le nombre d’enregistrements est indiqué. C’est le cas s’ils appartiennent à une organisation, concernent quelqu’un d’autre ou sont réservés à la personne elle-même. Les récusations d’un expert et les choix d’affectation ne sont pas inclus : demandez-les à la direction du programme.',
    en: '“rows” is null where only the number of records is given, because they belong to an organisation, concern somebody else or are available only to the person themselves. Objections to an expert and assignment choices are not included: ask the programme office for them.',
  },
} as const;

export const eraseRefusals = {
  OWN_ACCOUNT: {
    fr: 'Vous ne pouvez pas effacer votre propre compte. Demandez-le à un autre administrateur.',
    en: 'You cannot erase your own account. Ask another administrator.',
  },
  IN_OFFICE: {
    fr: 'Cette personne siège dans une assemblée et doit y être convoquée (L2121-10 CGCT). Le secrétariat doit d’abord enregistrer son départ.',
    en: 'This person is a council member and must receive meeting notices (L2121-10 CGCT). The clerk must first record their departure.',
  },
  LAST_ADMINISTRATOR: {
    fr: 'C’est le dernier administrateur sans date de fin. Nommez-en d’abord un autre.',
    en: 'This is the only administrator whose role has no end date. Appoint another administrator first.',
  },
  DOCUMENTS_CHANGED: {
    fr: 'La liste des lettres a changé. Relisez-la, puis confirmez de nouveau.',
    en: 'The list of letters has changed. Read it, then confirm again.',
  },
  NOT_CONFIRMED: { fr: 'Cochez cette case pour confirmer.', en: 'Tick this box to confirm.' },
} as const;

export const retentionWords = {
  daysKept: {
    fr: (days: number) => `Conservation : ${days} jours.`,
    en: (days: number) => `Kept for ${days} days.`,
  },
  title: { fr: 'Durées de conservation', en: 'Retention periods' },
  change: { fr: 'Modifier les durées', en: 'Edit retention periods' },
  save: { fr: 'Enregistrer', en: 'Save' },
  lead: {
    fr: 'Chaque jour, les données dont la durée de conservation est dépassée sont supprimées définitivement. Un organisme public doit convenir de ces éliminations avec l’administration des archives (L212-2 et L212-3 du code du patrimoine).',
    en: 'Each day, data past its retention period is permanently deleted. A public body must agree these deletions with the public archives authority (L212-2 and L212-3 code du patrimoine).',
  },
  mailField: { fr: 'Courriels, en jours', en: 'E-mails, in days' },
  mailHint: {
    fr: 'Par défaut 365 : une notification peut être contestée pendant un an. Laissez vide pour ne rien supprimer.',
    en: 'The default is 365, as a notification may be disputed for a year. Leave blank to keep them indefinitely.',
  },
  callField: { fr: 'Jurés et candidats, en jours', en: 'Jurors and applicants, in days' },
  callHint: {
    fr: 'Durée conseillée : 1825 jours, soit cinq ans (code civil, art. 2224). Elle vaut aussi pour les appels passés, dès la nuit suivante. Laissez vide pour ne rien supprimer.',
    en: 'We suggest 1825 days, or five years (code civil, art. 2224). It also applies to past calls, from the next night. Leave blank to keep them indefinitely.',
  },
  calls: { fr: 'Jurés et candidats', en: 'Jurors and applicants' },
  callsKept: {
    fr: (days: number) =>
      `Leur nom, leur adresse et le compte d’un candidat inactif sont effacés ${days} jours après la fin de l’appel. Les dossiers, les notes et les comptes des bénéficiaires d’une aide restent.`,
    en: (days: number) =>
      `Their name, their address and an inactive applicant’s account are erased ${days} days after the call ends. Applications, scores and the accounts of those who were funded are kept.`,
  },
  callsTask: {
    fr: 'Choisir la durée de conservation des jurés et des candidats',
    en: 'Choose how long jurors and applicants are kept',
  },
  fileField: { fr: 'Fichiers retirés, en jours', en: 'Withdrawn files, in days' },
  fileHint: {
    fr: 'Par défaut 90 jours, ce qui laisse le temps de repérer un fichier retiré par erreur. Laissez vide pour ne rien supprimer.',
    en: 'The default is 90, which allows time to notice a file withdrawn by mistake. Leave blank to keep them indefinitely.',
  },
  mail: { fr: 'Courriels', en: 'E-mails' },
  mailKept: {
    fr: (days: number) =>
      `Le texte est effacé dès l’envoi ; l’adresse et l’objet, après ${days} jours. La date d’envoi reste.`,
    en: (days: number) =>
      `The text is erased as soon as the e-mail is sent. The address and subject are erased after ${days} days. The date sent is kept.`,
  },
  mailUnlimited: {
    fr: 'Le texte est effacé dès l’envoi. L’adresse et l’objet sont conservés sans limite de durée.',
    en: 'The text is erased as soon as the e-mail is sent. The address and subject are kept indefinitely.',
  },
  files: { fr: 'Fichiers retirés', en: 'Withdrawn files' },
  filesKept: {
    fr: (days: number) =>
      `Supprimés ${days} jours après leur retrait, sauf si un dépôt, une convocation ou un autre enregistrement les utilise. Leur nom et leur empreinte restent.`,
    en: (days: number) =>
      `Deleted ${days} days after their withdrawal, unless a submission, a meeting notice or another record uses them. Their name and checksum are kept.`,
  },
  filesUnlimited: { fr: 'Conservés sans limite de durée.', en: 'Kept indefinitely.' },
  contacts: { fr: 'Contacts et notes des équipes', en: 'Teams’ contacts and notes' },
  surveys: { fr: 'Enquêtes', en: 'Surveys' },
  surveysKept: {
    fr: (years: number) => `Le nom de la personne qui répond est effacé ${years} ans après la clôture.`,
    en: (years: number) => `A respondent’s name is erased ${years} years after the survey closes.`,
  },
  requests: { fr: 'Demandes d’ajout', en: 'Requests to be listed' },
  requestsKept: {
    fr: (years: number, days: number) =>
      `Supprimées ${days} jours après la décision, ou après ${years} ans sans décision.`,
    en: (years: number, days: number) =>
      `Deleted ${days} days after the decision, or after ${years} years if none is made.`,
  },
  introductions: { fr: 'Demandes de mise en relation', en: 'Requests for an introduction' },
  introductionsKept: {
    fr: (months: number, days: number) =>
      `Le nom, l’adresse et le message sont effacés ${months} mois après la dernière réponse, après ${days} jours si la demande n’est pas confirmée, ou aussitôt depuis le lien reçu par courriel. Seuls les totaux restent.`,
    en: (months: number, days: number) =>
      `The name, address and message are erased ${months} months after the last answer, after ${days} days if the request is not confirmed, or at once from the emailed link. Only the totals remain.`,
  },
  followedSearches: { fr: 'Recherches suivies par courriel', en: 'Searches followed by email' },
  followedSearchesKept: {
    fr: (months: number, days: number) =>
      `L’adresse et la recherche sont supprimées ${months} mois après la dernière confirmation, après ${days} jours sans confirmation, ou dès le désabonnement.`,
    en: (months: number, days: number) =>
      `The address and the search are deleted ${months} months after the last confirmation, after ${days} days without one, or on unsubscribing.`,
  },
  contactsKept: {
    fr: (years: number) => `Supprimés ${years} ans après que l’organisation a quitté l’annuaire.`,
    en: (years: number) => `Deleted ${years} years after the organisation leaves the directory.`,
  },
  members: { fr: 'Adhésions', en: 'Memberships' },
  membersKept: {
    fr: (years: number) => `Les noms et les adresses sont effacés ${years} ans après la dernière adhésion.`,
    en: (years: number) =>
      `Names and addresses are erased ${years} years after the end of the member’s last membership year.`,
  },
  events: { fr: 'Inscriptions aux événements', en: 'Event registrations' },
  eventsKept: {
    fr: (years: number) => `Les noms et les adresses sont effacés ${years} ans après l’événement.`,
    en: (years: number) => `Names and addresses are erased ${years} years after the event.`,
  },
  history: { fr: 'Historique de l’annuaire', en: 'Directory history' },
  historyKept: {
    fr: (days: number) =>
      `Les anciennes valeurs des colonnes personnalisées, et celles d’une colonne supprimée, sont effacées après ${days} jours.`,
    en: (days: number) =>
      `Previous values in custom columns are deleted after ${days} days, as are the values in any column that has been removed.`,
  },
  photos: { fr: 'Photographies', en: 'Photographs' },
  photosKept: {
    fr: 'Les données de localisation d’une image JPEG ou PNG sont retirées à son dépôt.',
    en: 'Location data is removed from a JPEG or PNG picture when it is uploaded.',
  },
  countedFrom: {
    fr: (day: string) => `Pour les données antérieures au ${day}, ces durées courent à partir de ce jour.`,
    en: (day: string) => `For data from before ${day}, these periods start on that date.`,
  },
} as const;
