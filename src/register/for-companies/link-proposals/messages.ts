export const questionLabels = {
  origins: {
    fr: 'Laboratoires ou écoles dont votre entreprise est issue',
    en: 'Laboratories or schools that your company was spun off from',
  },
  laboratories: { fr: 'Laboratoires ou écoles partenaires', en: 'Partner laboratories or schools' },
  incubators: { fr: 'Incubateurs et accélérateurs', en: 'Incubators and accelerators' },
  partners: { fr: 'Autres partenaires', en: 'Other partners' },
} as const;

export const proposalWords = {
  title: { fr: 'Laboratoires, incubateurs et partenaires', en: 'Laboratories, incubators and partners' },
  lead: {
    fr: 'Un nom d’organisation par ligne. Ces liens seront publics une fois acceptés par l’équipe.',
    en: 'One organisation on each line. These links will be public once the team accepts them.',
  },
  send: { fr: 'Envoyer à l’équipe', en: 'Send to the team' },
  waiting: {
    fr: (names: string) => `En attente de l’équipe : ${names}.`,
    en: (names: string) => `Waiting for the team: ${names}.`,
  },
  refused: {
    fr: (names: string) => `L’équipe n’a pas retenu : ${names}.`,
    en: (names: string) => `The team did not accept: ${names}.`,
  },
  removal: { fr: (name: string) => `${name} (à retirer)`, en: (name: string) => `${name} (to remove)` },
  remove: { fr: 'Retirer ce lien', en: 'Remove this link' },
  kind: { fr: 'Son type, si elle est à créer', en: 'Its type, if it has to be created' },
  linksTo: {
    fr: (name: string) => `Accepter ajoute un lien vers « ${name} ».`,
    en: (name: string) => `Accepting adds a link to “${name}”.`,
  },
  creates: {
    fr: (kind: string) =>
      `Accepter crée cette organisation (${kind}) et ajoute le lien. Elle ne comptera pas parmi les entreprises du territoire.`,
    en: (kind: string) =>
      `Accepting creates this organisation (${kind}) and adds the link. It will not count among the territory’s companies.`,
  },
  teamOnly: {
    fr: 'Cette organisation est réservée à l’équipe : le lien ne sera pas public.',
    en: 'This organisation is team-only, so the link will not be public.',
  },
} as const;

export const linkAnswerRefusals = {
  LINK_NAMES_UNREAD: {
    fr: 'Saisissez un nom d’organisation par ligne, sans adresse web ni e-mail : 20 nouveaux noms au plus, de 2 à 200 caractères.',
    en: 'Enter one organisation’s name on each line, with no web or email address: at most 20 new names, of 2 to 200 characters.',
  },
  NO_LINK_CHANGED: {
    fr: 'Rien n’a changé. Ajoutez ou retirez un nom.',
    en: 'Nothing has changed. Add or remove a name.',
  },
} as const;

export const proposalRefusals = {
  TARGET_AMBIGUOUS: {
    fr: 'Plusieurs organisations portent ce nom. Modifiez la proposition avec le lien vers la bonne page.',
    en: 'Several organisations have this name. Edit the proposal with the link to the right page.',
  },
  TARGET_UNLISTED: {
    fr: 'Cette organisation n’est plus dans l’annuaire. Restaurez-la, ou modifiez la proposition.',
    en: 'This organisation is no longer in the directory. Restore it, or edit the proposal.',
  },
  TARGET_ITSELF: {
    fr: 'Une organisation ne peut pas être liée à elle-même.',
    en: 'An organisation cannot be linked to itself.',
  },
  PROPOSAL_GONE: {
    fr: 'Cette proposition a été retirée ou déjà traitée.',
    en: 'This proposal was withdrawn or has already been handled.',
  },
  PROPOSED_AGAIN: {
    fr: 'L’entreprise a de nouveau proposé ce lien : traitez sa nouvelle proposition.',
    en: 'The company has proposed this link again: handle its new proposal.',
  },
} as const;
