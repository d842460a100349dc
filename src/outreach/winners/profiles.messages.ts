export const profileWords = {
  logo: { fr: 'Logo', en: 'Logo' },
  title: { fr: 'Compléter les fiches des lauréats', en: 'Complete the winners’ profiles' },
  offered: {
    fr: 'Les réponses d’une candidature retenue peuvent compléter la fiche de l’entreprise, et son auteur y avoir accès.',
    en: 'A winning application’s answers can fill in the company’s profile, and its author can be given access.',
  },
  lead: {
    fr: 'Voici ce que leur candidature dit et que leur fiche n’a pas. Les textes cochés deviennent publics. Les chiffres restent confidentiels tant que l’entreprise ne les publie pas. Un lauréat absent de l’annuaire peut y être ajouté à la publication des résultats, et figure alors ici.',
    en: 'This is what their application says and their profile lacks. Ticked texts become public. Figures stay confidential until the company publishes them. A winner that is not in the directory can be added when the results are published, and then appears here.',
  },
  nothing: {
    fr: 'Il n’y a rien à ajouter pour ces lauréats.',
    en: 'There is nothing to add for these winners.',
  },
  which: {
    fr: (name: string) => `Quelle organisation de l’annuaire est ${name} ?`,
    en: (name: string) => `Which organisation in the directory is ${name}?`,
  },
  whichHint: { fr: 'Ses réponses seront proposées ensuite.', en: 'Its answers are proposed next.' },
  refused: {
    fr: (field: string, text: string) =>
      `Réponse non reprise, à saisir sur la fiche (${field}) : « ${text} ».`,
    en: (field: string, text: string) =>
      `Answer left out, to be entered on the profile (${field}): “${text}”.`,
  },
  confidential: { fr: 'confidentiel', en: 'confidential' },
  access: { fr: (who: string) => `Donner l’accès à ${who}`, en: (who: string) => `Give access to ${who}` },
  stranger: {
    fr: 'Rien ne relie cette adresse à l’entreprise : vérifiez auprès d’elle avant de cocher.',
    en: 'Nothing links this address to the company: check with the company before you tick it.',
  },
  knownContacts: {
    fr: (people: string) => `Déjà dans ses contacts : ${people}.`,
    en: (people: string) => `Already in its contacts: ${people}.`,
  },
  asManager: {
    fr: 'La première personne cochée gère l’espace de l’entreprise.',
    en: 'The first person ticked manages the company’s pages.',
  },
  hasManager: {
    fr: 'Cette entreprise a déjà un responsable, qui sera prévenu.',
    en: 'This company already has a manager, who will be told.',
  },
  mailed: { fr: 'chaque personne cochée', en: 'each person ticked' },
  save: { fr: 'Compléter les fiches', en: 'Complete the profiles' },
  ownLead: {
    fr: 'Ces réponses manquent à votre fiche dans l’annuaire. L’équipe du territoire relit celles que vous cochez, puis publie les textes. Les chiffres restent confidentiels.',
    en: 'Your profile in the directory lacks these answers. The territory’s team reviews those that you tick, then publishes the texts. Figures stay confidential.',
  },
  ownSave: { fr: 'Compléter ma fiche', en: 'Complete my profile' },
  ownSent: {
    fr: 'Vos réponses sont envoyées à l’équipe du territoire.',
    en: 'Your answers were sent to the territory’s team.',
  },
} as const;

export const profileRefusals = {
  LOGO_UNREADABLE: {
    fr: 'Ce fichier n’est pas une image lisible sur fond blanc. Décochez-le, et demandez-en un autre à l’entreprise.',
    en: 'This file is not a picture that shows on white. Untick it, and ask the company for another.',
  },
  NOTHING_TICKED: { fr: 'Cochez au moins une réponse.', en: 'Tick at least one answer.' },
  OFFER_CHANGED: {
    fr: 'Une candidature ou une fiche a changé. Relisez cette page, puis renvoyez-la.',
    en: 'An application or a profile has changed. Read this page again, then send it.',
  },
} as const;
