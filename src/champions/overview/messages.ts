import { goalWords } from '../goals/messages.ts';

export const overviewWords = {
  ...goalWords,
  programmeTool: { fr: 'Sélection des champions du programme', en: 'Programme champion selection' },
  toolLead: {
    fr: 'Choisissez des entreprises, vérifiez leurs pages, puis annoncez-les.',
    en: 'Choose companies, check their pages, then announce them.',
  },
  fromEdition: { fr: 'Partir d’une édition nationale', en: 'Start from a national edition' },
  ruleSets: { fr: 'Vos sélections', en: 'Your selections' },
  method: { fr: 'Méthode', en: 'Method' },
  teamChoice: { fr: 'Choix de l’équipe', en: 'The team’s choice' },
  selectionState: { fr: 'État', en: 'Status' },
  isPublished: { fr: 'Publiée', en: 'Published' },
  isNotPublished: { fr: 'Non publiée', en: 'Not published' },
  publicLead: {
    fr: 'Chaque palmarès est publié avec sa méthode de sélection.',
    en: 'Each cohort is published with the way in which it was selected.',
  },
  download: { fr: 'Télécharger les palmarès', en: 'Download the cohorts' },
} as const;
