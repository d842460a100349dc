import { counted } from '#kit/base/grammar.ts';

export const delegationWords = {
  companies: {
    fr: (count: number) => counted(count, 'fr', 'entreprise'),
    en: (count: number) => counted(count, 'en', 'company', 'companies'),
  },
  ledBy: { fr: (name: string) => `Délégation ${name}`, en: (name: string) => `${name} delegation` },
  meet: { fr: 'Demander un rendez-vous', en: 'Ask for a meeting' },
  booklet: { fr: 'Livret (PDF)', en: 'Booklet (PDF)' },
  scan: { fr: 'Scannez pour demander un rendez-vous', en: 'Scan to ask for a meeting' },
  stand: { fr: (stand: string) => `Stand ${stand}`, en: (stand: string) => `Stand ${stand}` },
  announcedSoon: { fr: 'Les entreprises seront annoncées ici.', en: 'The companies will be announced here.' },
  wholePage: { fr: 'Voir la page de la délégation', en: 'Open the delegation’s page' },
  englishLink: { fr: 'Lien à envoyer, en anglais', en: 'Link to send, in English' },
  coming: { fr: 'Prochaines délégations', en: 'Upcoming delegations' },
  meetThere: { fr: 'À rencontrer à l’étranger', en: 'Meet them abroad' },
  results: { fr: 'Résultats et budget', en: 'Results and budget' },
  details: { fr: 'Détail, définitions et sources', en: 'Details, definitions and sources' },
  coverage: {
    fr: (answered: number, all: number) => `Somme des réponses de ${answered} entreprises sur ${all}`,
    en: (answered: number, all: number) => `Sum of the answers of ${answered} of ${all} companies`,
  },
  publishedOnce: {
    fr: 'Un total n’est publié qu’une fois, même après un retrait : l’écart entre deux totaux révélerait une réponse tardive ou corrigée. S’il est faux, retirez-le. Ne le corrigez qu’avec l’accord des entreprises concernées, et mettez sa source à jour.',
    en: 'A total is published only once, even after a withdrawal: the difference between two totals would reveal a late or corrected answer. If it is wrong, withdraw it. Correct it only if the companies concerned agree, and update its source.',
  },
  withoutEnglish: {
    fr: (count: number) => `${counted(count, 'fr', 'entreprise')} sans texte en anglais.`,
    en: (count: number) => `${counted(count, 'en', 'company', 'companies')} with no English text.`,
  },
  translate: { fr: 'Traduire les résumés', en: 'Translate the summaries' },
  survey: { fr: 'Demander leurs résultats aux entreprises', en: 'Ask the companies for their results' },
  present: { fr: 'Image, texte et stands', en: 'Picture, text and stands' },
  intro: { fr: 'Présentation', en: 'Introduction' },
  introHint: {
    fr: 'Deux phrases pour les acheteurs et la presse.',
    en: 'Two sentences for buyers and the press.',
  },
  picture: { fr: 'Image', en: 'Picture' },
  otherPicture: { fr: 'Remplacer l’image', en: 'Replace the picture' },
  removePicture: { fr: 'Retirer l’image', en: 'Remove the picture' },
  stands: { fr: 'Stands', en: 'Stands' },
  standsHint: { fr: 'Par exemple : 60411, Hall G.', en: 'For example: 60411, Hall G.' },
  requestsTo: {
    fr: 'Qui prévenir aussitôt d’une demande de rendez-vous ?',
    en: 'Who is told at once about a request for a meeting?',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const requestsToNames = {
  company: {
    fr: 'L’entreprise, ou l’équipe si elle n’a pas de contact',
    en: 'The company, or the team if it has no contact',
  },
  team: {
    fr: 'L’équipe du territoire, si elle doit valider la demande',
    en: 'The territory’s team, if it has to approve the request',
  },
  nobody: {
    fr: 'Personne : la demande suit le circuit habituel',
    en: 'Nobody: the request is handled like any other',
  },
} as const;
