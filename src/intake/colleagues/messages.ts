export const colleagueWords = {
  handledBy: { fr: (names: string) => `Suivi par ${names}`, en: (names: string) => `Handled by ${names}` },
  unhandled: { fr: 'Plus personne ne suit ce dossier', en: 'Nobody handles this application any more' },
  alreadyApplied: {
    fr: 'Votre entreprise a déjà un dossier pour cet appel',
    en: 'Your company already has an application for this call',
  },
  secondOne: {
    fr: 'Si vous en déposez un second, l’organisateur verra que les deux viennent de la même entreprise.',
    en: 'If you submit a second one, the organiser will see that both come from the same company.',
  },
  knownToManagers: {
    fr: 'Les responsables de votre entreprise voient que ce dossier existe, son état et qui le suit. Ils ne lisent son contenu que s’ils y ont accès.',
    en: 'Your company’s managers see that this application exists, its status and who handles it. They read it only if they have access.',
  },
  open: { fr: 'Ouvrir ce dossier', en: 'Open that application' },
  askAccess: { fr: 'Demander l’accès', en: 'Ask for access' },
  sameCompany: {
    fr: 'Cette entreprise a un autre dossier dans cet appel',
    en: 'This company has another application in this call',
  },
  lost: { fr: 'Dossier sans contact', en: 'Application without a contact' },
  asked: { fr: 'Demande d’accès à un dossier', en: 'Request for access to an application' },
  lostText: {
    fr: 'Les personnes qui le suivaient n’y ont plus accès : vos courriels n’arrivent à personne.',
    en: 'The people who handled it no longer have access: your mail reaches nobody.',
  },
  manager: {
    fr: (person: string) => `${person} est responsable de l’entreprise sur ce site.`,
    en: (person: string) => `${person} is a manager of the company on this site.`,
  },
  managerAsks: {
    fr: (person: string) => `${person}, responsable de l’entreprise sur ce site, demande l’accès.`,
    en: (person: string) => `${person}, a manager of the company on this site, asks for access.`,
  },
  givesAccount: {
    fr: 'L’accès vaut pour tous les dossiers de ce compte, coordonnées bancaires comprises.',
    en: 'Access covers all the applications of this account, bank details included.',
  },
  give: { fr: 'Donner l’accès au dossier', en: 'Give access to the application' },
  decline: { fr: 'Refuser l’accès', en: 'Refuse access' },
  mailed: {
    fr: 'cette personne et à celles qui suivent le dossier',
    en: 'this person and those who handle the application',
  },
} as const;

export const summaryStates = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  filed: { fr: 'Déposé', en: 'Submitted' },
  waiting: { fr: 'Sur liste d’attente', en: 'On the waiting list' },
  chosen: { fr: 'Retenu', en: 'Chosen' },
  refused: { fr: 'Non retenu', en: 'Not chosen' },
  ended: { fr: 'Terminé', en: 'Ended' },
} as const;

export const contactRefusals = {
  NO_LONGER_WAITING: {
    fr: 'Cette personne n’attend plus l’accès à ce dossier.',
    en: 'This person is no longer waiting for access to this application.',
  },
} as const;
