import { counted } from '#kit/base/grammar.ts';

export const delegationWords = {
  companies: {
    fr: (count: number) => counted(count, 'fr', 'entreprise'),
    en: (count: number) => counted(count, 'en', 'company', 'companies'),
  },
  ledBy: { fr: (name: string) => `Délégation ${name}`, en: (name: string) => `${name} delegation` },
  meet: { fr: 'Demander un rendez-vous', en: 'Ask for a meeting' },
  meetAfter: { fr: 'Demander une mise en relation', en: 'Ask for an introduction' },
  booklet: { fr: 'Livret (PDF)', en: 'Booklet (PDF)' },
  scan: { fr: 'Scannez pour demander un rendez-vous', en: 'Scan to ask for a meeting' },
  scanAfter: { fr: 'Scannez pour demander une mise en relation', en: 'Scan to ask for an introduction' },
  stand: { fr: (stand: string) => `Stand ${stand}`, en: (stand: string) => `Stand ${stand}` },
  announcedSoon: { fr: 'Les entreprises seront annoncées ici.', en: 'The companies will be announced here.' },
  wholePage: { fr: 'Voir la page de la délégation', en: 'Open the delegation’s page' },
  englishLink: { fr: 'Lien à envoyer, en anglais', en: 'Link to send, in English' },
  coming: { fr: 'Prochaines délégations', en: 'Upcoming delegations' },
  meetThere: { fr: 'À rencontrer à l’étranger', en: 'Meet them abroad' },
  results: { fr: 'Résultats et budget', en: 'Results and budget' },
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
  youGo: { fr: 'Vous faites partie de la délégation', en: 'You are in the delegation' },
  noRequest: { fr: 'Pas encore de demande de rendez-vous', en: 'No request for a meeting yet' },
  requests: {
    fr: (count: number) => `${counted(count, 'fr', 'demande')} de rendez-vous`,
    en: (count: number) => `${counted(count, 'en', 'request')} for a meeting`,
  },
  seeCall: { fr: 'Voir l’appel', en: 'See the call' },
  writeToTeam: { fr: 'Écrire à l’équipe', en: 'Write to the team' },
  wantToJoin: { fr: 'Votre entreprise souhaite participer ?', en: 'Would your company like to take part?' },
  askFromSpace: { fr: 'Contactez l’équipe depuis votre espace', en: 'Contact the team from your account' },
  organiser: { fr: 'Coordonnées de l’organisateur', en: 'The organiser’s contact details' },
  askHolder: {
    fr: (name: string) => `Adressez-vous à ${name}, qui organise la mission.`,
    en: (name: string) => `Contact ${name}, which organises the mission.`,
  },
  organisedBy: { fr: (name: string) => `Organisateur : ${name}`, en: (name: string) => `Organiser: ${name}` },
  delegates: { fr: 'Entreprises de la délégation', en: 'Companies in the delegation' },
  sectors: { fr: 'Domaines représentés', en: 'Sectors represented' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const teamPageWords = {
  announced: { fr: 'Délégation', en: 'Delegation' },
  trip: { fr: 'Sur place', en: 'On site' },
  outcome: { fr: 'Résultats', en: 'Results' },
  awaited: { fr: 'À saisir', en: 'To record' },
  toCome: { fr: 'À venir', en: 'To come' },
  requested: { fr: 'Demandes de rendez-vous', en: 'Requests for a meeting' },
  introduced: { fr: 'Mises en relation acceptées', en: 'Introductions accepted' },
  accepted: {
    fr: (count: number) => `dont ${counted(count, 'fr', 'acceptée')}`,
    en: (count: number) => `${count} accepted`,
  },
  preview: { fr: 'Aperçu public', en: 'Public preview' },
  share: { fr: 'Faire connaître', en: 'Share' },
} as const;

export const requestsToNames = {
  company: {
    fr: 'L’entreprise, ou l’équipe si elle n’a pas de contact',
    en: 'The company, or the team if it has no contact',
  },
  team: {
    fr: 'L’équipe du territoire de l’entreprise, si elle doit valider la demande, et celle de la mission',
    en: 'The team of the company’s territory, if it has to approve the request, and the mission’s team',
  },
  nobody: {
    fr: 'Personne : la demande suit le circuit habituel',
    en: 'Nobody: the request is handled like any other',
  },
} as const;

export const checkWords = {
  title: { fr: 'Avant d’envoyer le lien', en: 'Before you send the link' },
  name: {
    fr: (mission: string) => `Vérifier le nom anglais de « ${mission} » : le français a changé`,
    en: (mission: string) => `Check the English name of “${mission}”: the French has changed`,
  },
  intro: {
    fr: (mission: string) => `Vérifier la présentation anglaise de « ${mission} » : le français a changé`,
    en: (mission: string) => `Check the English introduction of “${mission}”: the French has changed`,
  },
  pressIntro: {
    fr: 'Vérifier l’introduction anglaise du dossier de presse : le français a changé',
    en: 'Check the press kit’s English introduction: the French has changed',
  },
  noAccess: {
    fr: 'Certaines entreprises n’ont pas accès à leur espace, où figurent leur stand et leurs rendez-vous.',
    en: 'Some companies have no access to their own page, which shows their stand and meetings.',
  },
  invite: { fr: 'Inviter dans leur espace', en: 'Invite to their company page' },
  noRequests: {
    fr: (names: string) =>
      `Ces entreprises ne figurent dans aucun annuaire, et la page ne propose donc pas de rendez-vous avec elles : ${names}. Donnez une adresse dans la présentation, ou faites-les ajouter à l’annuaire de leur territoire, avec leur SIREN.`,
    en: (names: string) =>
      `These companies are in no directory, so the page offers no meeting with them: ${names}. Give an address in the introduction, or have them added to their territory’s directory, with their SIREN.`,
  },
  pressContact: { fr: 'Ajouter un contact au dossier de presse', en: 'Add a contact to the press kit' },
  noFont: {
    fr: (names: string) =>
      `Faute de police sur ce serveur, les PDF omettent des mots de : ${names}. Écrivez-les en alphabet latin, ou demandez à votre hébergeur d’installer les polices Noto.`,
    en: (names: string) =>
      `This server lacks a font, so the PDFs leave out some words of: ${names}. Write them in the Latin alphabet, or ask your host to install the Noto fonts.`,
  },
} as const;
