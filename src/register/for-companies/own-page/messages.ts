import { claimWords } from '#register/actors/updates/claims.messages.ts';

export const ownPageWords = {
  title: { fr: 'Notre page', en: 'Our page' },
  edit: { fr: 'Modifier notre page', en: 'Edit our page' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewTyped: {
    fr: 'Cet aperçu n’est pas encore enregistré.',
    en: 'This preview has not been saved yet.',
  },
  seePublic: { fr: 'Voir la page publique', en: 'View the public page' },
  notPublic: {
    fr: 'Votre entreprise ne figure pas dans l’annuaire public pour le moment.',
    en: 'Your company is not in the public directory for now.',
  },
  noSummary: { fr: 'Votre résumé s’affichera ici.', en: 'Your summary will appear here.' },
  waiting: {
    fr: (fields: string) => `En attente de l’équipe : ${fields}. L’aperçu en tient déjà compte.`,
    en: (fields: string) => `Waiting for the team: ${fields}. The preview already includes this.`,
  },
  introductions: { fr: 'Mises en relation', en: 'Introductions' },
  seeIntroductions: { fr: 'Voir ou refuser les demandes', en: 'See or refuse requests' },
  waitingTitle: { fr: 'Modification de notre page', en: 'Changes to our page' },
  waitingState: { fr: 'En attente de l’équipe', en: 'Waiting for the team' },
  refused: {
    fr: (field: string, reason: string) => `L’équipe n’a pas retenu : ${field}. Motif : ${reason}`,
    en: (field: string, reason: string) => `The team declined: ${field}. Reason: ${reason}`,
  },
  replaced: { fr: 'Remplacée par l’entreprise.', en: 'Replaced by the company.' },
  confirms: { fr: 'Confirmation de notre page', en: 'Confirmation of our page' },
  withdraws: { fr: 'Retrait de l’annuaire', en: 'Removal from the directory' },
  cancelConfirmation: { fr: 'Annuler la confirmation', en: 'Cancel the confirmation' },
  cancelLeaving: { fr: 'Rester dans l’annuaire', en: 'Stay in the directory' },
  leavingLead: {
    fr: `${claimWords.withdrawText.fr} Vous n’aurez plus accès à « Mon entreprise ».`,
    en: `${claimWords.withdrawText.en} You will no longer have access to “My company”.`,
  },
  texts: { fr: 'Présentation', en: 'Description' },
  reviewed: {
    fr: 'L’équipe relit vos textes et votre logo avant de les publier.',
    en: 'The team reviews your texts and logo before publishing them.',
  },
  direct: {
    fr: 'Vos modifications sont publiées aussitôt. L’équipe vérifie seulement le nom et les informations d’identité, comme le SIREN ou les dates.',
    en: 'Your changes are published at once. The team only checks the name and identity details, such as the SIREN or the dates.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  nothingToChange: { fr: 'Rien à modifier ?', en: 'Nothing to change?' },
  showPreview: { fr: 'Voir l’aperçu', en: 'Show the preview' },
  logo: { fr: 'Logo', en: 'Logo' },
  logoRefused: {
    fr: 'L’équipe n’a pas retenu votre logo. Vous pouvez en envoyer un autre.',
    en: 'The team declined your logo. You can send another.',
  },
  founders: { fr: 'Fondateurs', en: 'Founders' },
  foundersLead: {
    fr: 'Chaque fondateur choisit lui-même, depuis son compte, d’être affiché. Son adresse reste privée.',
    en: 'Each founder chooses to be shown, from their own account. Their address stays private.',
  },
  showMe: { fr: 'M’afficher parmi les fondateurs', en: 'Show me among the founders' },
  founderName: { fr: 'Votre nom', en: 'Your name' },
  jobTitle: { fr: 'Votre fonction', en: 'Your job title' },
  removeFounders: { fr: 'Retirer de la page', en: 'Remove from the page' },
  figures: { fr: 'Chiffres publics', en: 'Public figures' },
  figuresLead: {
    fr: 'Votre choix s’applique aussitôt aux chiffres déjà enregistrés. Avec « Confidentiel », les prochains le seront aussi. Sinon, ils pourront être publiés. Seule l’équipe voit un chiffre confidentiel.',
    en: 'Your choice applies at once to the figures already recorded. With “Confidential”, later figures are confidential too. Otherwise they may be published. Only the team sees a confidential figure.',
  },
  wouldPublish: {
    fr: (group: string) => `${group} : ce que « Public » publiera`,
    en: (group: string) => `${group}: what “Public” will publish`,
  },
  neverPublished: {
    fr: '« Public » ne publie que les chiffres listés ici, sans remarque ni source privée. Si l’équipe a elle-même enregistré un chiffre comme confidentiel, il n’apparaît pas ici : elle seule peut le publier.',
    en: '“Public” only publishes the figures listed here, without remarks or private sources. If the team itself recorded a figure as confidential, it does not appear here: only the team can publish it.',
  },
  accounts: { fr: 'Chiffre d’affaires et comptes', en: 'Turnover and accounts' },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  funding: { fr: 'Levées de fonds et financements', en: 'Funding rounds and other funding' },
  staysPublic: { fr: 'Ne rien changer (actuellement public)', en: 'No change (currently public)' },
  links: { fr: 'Liens', en: 'Links' },
  removeLinks: { fr: 'Retirer ces liens', en: 'Remove these links' },
  givenByCompany: { fr: 'Indiqués par l’entreprise.', en: 'Provided by the company.' },
} as const;

export const gapWords = {
  frenchPitch: { fr: 'Un résumé en français', en: 'A summary in French' },
  englishPitch: { fr: 'Un résumé en anglais', en: 'A summary in English' },
  logo: { fr: 'Votre logo', en: 'Your logo' },
  sector: { fr: 'Votre domaine d’activité', en: 'Your sector' },
  website: { fr: 'Votre site web', en: 'Your website' },
  town: { fr: 'Votre commune', en: 'Your town' },
  headcount: { fr: 'Un effectif récent', en: 'A recent headcount' },
} as const;

export const figureStates = {
  public: { fr: 'Public', en: 'Public' },
  confidential: { fr: 'Confidentiel', en: 'Confidential' },
  mixed: {
    fr: 'Confidentiel pour les seuls chiffres listés plus bas',
    en: 'Confidential only for the figures listed below',
  },
} as const;

export const ownPageRefusals = {
  ...claimWords,
  NOTHING_CHANGED: { fr: 'Vous n’avez rien modifié.', en: 'You have not changed anything.' },
  SIREN_IS_PERSON: {
    fr: 'Ce SIREN est celui d’une personne physique : il ne peut pas être publié.',
    en: 'This SIREN belongs to an individual, so it cannot be published.',
  },
} as const;
