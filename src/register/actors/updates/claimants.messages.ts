export const claimantWords = {
  title: { fr: 'Liens personnels ouverts', en: 'Active personal links' },
  lead: {
    fr: 'Les personnes qui ont un lien pour modifier la page de leur organisation.',
    en: 'The people who have a link to edit their organisation’s page.',
  },
  confirmation: {
    fr: 'Une personne confirmée voit les résultats détaillés de son entreprise dans les sélections de champions. Les autres voient seulement les informations publiques. Vous pouvez confirmer une personne vous-même. La confirmation est automatique si son adresse électronique a le même domaine que le site de l’entreprise.',
    en: 'People confirmed as representing a company can see its detailed results in champion selections. Others see public information only. You can confirm a person yourself. Confirmation is automatic if their email address has the same domain as the company’s website.',
  },
  empty: { fr: 'Aucun lien personnel actif', en: 'No active personal links' },
  emptyHint: {
    fr: 'Une personne apparaît ici quand elle demande un lien depuis la page de son organisation.',
    en: 'A person appears here when they ask for a link from their organisation’s page.',
  },
  profile: { fr: 'Organisation', en: 'Organisation' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  expiresOn: { fr: 'Expire le', en: 'Expires on' },
  state: { fr: 'État', en: 'Status' },
  by_domain: { fr: 'confirmée par le domaine du site', en: 'confirmed by email domain' },
  by_team: { fr: 'confirmée par l’équipe', en: 'confirmed by the team' },
  unconfirmed: { fr: 'non confirmée', en: 'not confirmed' },
  refused: { fr: 'refusée par l’équipe', en: 'refused by the team' },
  check: { fr: 'Confirmer une personne', en: 'Confirm a person' },
  checkLead: {
    fr: 'Vérifiez auprès d’une personne que vous connaissez déjà dans l’organisation. Votre réponse vaut pour ce lien seulement, et vous pouvez la modifier.',
    en: 'Check with someone you already know at the organisation. Your answer applies to this link only, and you can change it.',
  },
  question: {
    fr: 'Cette personne représente-t-elle l’organisation ?',
    en: 'Does this person represent the organisation?',
  },
  task: { fr: 'Personnes à confirmer', en: 'People to confirm' },
  mailSubject: {
    fr: (name: string) => `Votre accès à la page « ${name} »`,
    en: (name: string) => `Your access to the page "${name}"`,
  },
  mailConfirmed: {
    fr: (name: string) =>
      `Bonjour,\n\nL’équipe du territoire a confirmé que vous représentez « ${name} ». Le lien personnel que vous avez reçu donne accès au détail de ses résultats dans les sélections.`,
    en: (name: string) =>
      `Hello,\n\nThe territory’s team has confirmed that you represent "${name}". The personal link that you received gives access to its detailed results in selections.`,
  },
  mailRefused: {
    fr: (name: string) =>
      `Bonjour,\n\nL’équipe du territoire n’a pas pu confirmer que vous représentez « ${name} ». Votre lien personnel affiche seulement les informations publiques. En cas d’erreur, contactez l’équipe.`,
    en: (name: string) =>
      `Hello,\n\nThe territory’s team could not confirm that you represent "${name}". Your personal link shows public information only. If this is a mistake, contact the team.`,
  },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
