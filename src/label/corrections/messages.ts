export const recordWords = {
  editTitle: { fr: 'Modifier le titre ou le territoire', en: 'Edit the title or territory' },
  title: { fr: 'Titre', en: 'Title' },
  name: { fr: 'Nom', en: 'Name' },
  text: { fr: 'Texte', en: 'Text' },
  day: { fr: 'Date de la séance', en: 'Meeting date' },
  dayHint: {
    fr: 'Si le comité est déjà convoqué, changez aussi la date de sa séance.',
    en: 'If the committee has already been convened, also change the date of its meeting.',
  },
  finding: { fr: 'Constat du bilan', en: 'Audit finding' },
  meeting: { fr: (day: string) => `Réunion du ${day}`, en: (day: string) => `Meeting of ${day}` },
  waiver: { fr: (item: string) => `Non exigé : ${item}`, en: (item: string) => `Not required: ${item}` },
  waiverLead: {
    fr: 'Si vous retirez cette décision, ce point redevient obligatoire. Envoyez alors une demande à l’équipe.',
    en: 'If you withdraw this decision, this item becomes required again. You should then send the team a request for it.',
  },
} as const;

export const recordRefusals = {
  ALREADY_SUBMITTED: {
    fr: 'La candidature est déposée : son titre et son territoire ne se corrigent plus qu’à la demande de la direction du programme.',
    en: 'The application has been submitted, so its title and territory can only be corrected when the programme office asks.',
  },
  ALREADY_REPORTED: {
    fr: 'Ce constat a été envoyé au territoire, ou le bilan est terminé. Si le bilan est en cours, ajoutez un nouveau constat.',
    en: 'This finding was sent to the territory, or the audit has ended. If the audit is still open, add a new finding.',
  },
  REVIEW_OVER: {
    fr: 'La décision de ne pas exiger un point ne peut être modifiée que pendant l’instruction.',
    en: 'The decision not to require an item can only be changed while the application is under review.',
  },
} as const;

export const waiverMails = {
  withdrawn: {
    fr: 'La dispense est retirée : cet élément du dossier est de nouveau demandé.',
    en: 'The waiver has been withdrawn. This part of the application is required again.',
  },
  restored: { fr: 'La dispense est rétablie.', en: 'The waiver has been restored.' },
} as const;
