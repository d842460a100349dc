import { counted } from '#kit/base/grammar.ts';

export const planBlockWords = {
  plan: { fr: 'Le projet', en: 'The project' },
  ambition: { fr: 'Ambition', en: 'Ambition' },
  place: { fr: 'Le lieu', en: 'The building' },
  summary: { fr: 'Le projet en chiffres', en: 'The project in figures' },
  overYears: {
    fr: (years: number) => (years > 0 ? `sur ${counted(years, 'fr', 'an')}` : 'de dépenses'),
    en: (years: number) => (years > 0 ? `over ${counted(years, 'en', 'year')}` : 'of costs'),
  },
  secured: { fr: 'promis ou votés', en: 'pledged or voted' },
  toFind: { fr: 'à trouver', en: 'to find' },
  surplus: { fr: 'd’excédent', en: 'of surplus' },
  targets: { fr: 'Nos cibles', en: 'Our targets' },
  byDate: { fr: (date: string) => `échéance : ${date}`, en: (date: string) => `due: ${date}` },
  timeline: { fr: 'Ce que nous ferons', en: 'What we will do' },
  actions: {
    fr: (count: number) => counted(count, 'fr', 'action'),
    en: (count: number) => counted(count, 'en', 'action'),
  },
  starting: {
    fr: (count: number, year: string) => `dont ${count} ${count > 1 ? 'commencent' : 'commence'} en ${year}`,
    en: (count: number, year: string) => `of which ${count} ${count > 1 ? 'start' : 'starts'} in ${year}`,
  },
  buildsOn: {
    fr: (title: string) => `S’appuie sur : ${title}`,
    en: (title: string) => `Builds on: ${title}`,
  },
  answers: { fr: (title: string) => `Répond à : ${title}`, en: (title: string) => `Answers: ${title}` },
  cost: { fr: 'Coût', en: 'Cost' },
  lead: { fr: 'Pilote', en: 'Lead' },
  dates: { fr: 'Dates', en: 'Dates' },
  from: { fr: (date: string) => `début : ${date}`, en: (date: string) => `from ${date}` },
  until: { fr: (date: string) => `fin : ${date}`, en: (date: string) => `until ${date}` },
  target: { fr: 'Cible', en: 'Target' },
  budget: { fr: 'Le budget', en: 'The budget' },
  securedShare: {
    fr: (share: string) => `${share} du budget est promis ou voté`,
    en: (share: string) => `${share} of the budget is pledged or voted`,
  },
  line: { fr: 'Poste', en: 'Line' },
  withoutYear: { fr: 'Sans année', en: 'No year' },
  total: { fr: 'Total', en: 'Total' },
  costs: { fr: 'Dépenses', en: 'Costs' },
  funding: { fr: 'Financements', en: 'Funding' },
  gap: { fr: 'Reste à trouver', en: 'Still to find' },
  surplusRow: { fr: 'Excédent', en: 'Surplus' },
  exceeds: {
    fr: (surplus: string) => `Excédent prévu\u00a0: ${surplus}.`,
    en: (surplus: string) => `Planned surplus: ${surplus}.`,
  },
  whoPays: { fr: 'Qui paie', en: 'Who pays' },
  whoPaysTotal: {
    fr: (total: string) => `Qui paie le budget de ${total}`,
    en: (total: string) => `Who pays for the budget of ${total}`,
  },
  unnamed: { fr: 'Autres financeurs', en: 'Other funders' },
  otherFunders: {
    fr: (count: number) => `${count} autres financeurs`,
    en: (count: number) => `${count} other funders`,
  },
  stated: { fr: 'selon l’équipe', en: 'according to the team' },
  inKind: {
    fr: (lines: string) => `En nature, à part : ${lines}.`,
    en: (lines: string) => `In kind, counted apart: ${lines}.`,
  },
  contributions: {
    fr: (count: number) => counted(count, 'fr', 'apport'),
    en: (count: number) => counted(count, 'en', 'contribution'),
  },
  withoutFigure: { fr: 'sans montant', en: 'no amount given' },
  unknownAmounts: {
    fr: 'Certains montants ne sont pas connus, et ne comptent pas pour zéro.',
    en: 'Some amounts are not known, and are not counted as zero.',
  },
  note: {
    fr: 'Coûts prévus et financements en numéraire du projet, hors apports en nature. Source : le plan de l’équipe.',
    en: 'The project’s planned costs and cash funding, without contributions in kind. Source: the team’s plan.',
  },
  definition: {
    fr: 'Prévisions de l’équipe qui porte la candidature.',
    en: 'Forecasts of the applicant’s team.',
  },
  perimeter: { fr: 'le projet', en: 'the project' },
  source: { fr: 'le plan de l’équipe', en: 'the team’s plan' },
  teamOf: {
    fr: (posts: number) => `Une équipe de ${counted(posts, 'fr', 'poste')}`,
    en: (posts: number) => `A team of ${counted(posts, 'en', 'post')}`,
  },
  placeIs: { fr: (name: string) => `Un lieu : ${name}`, en: (name: string) => `A building: ${name}` },
  letters: {
    fr: (count: number) => `${counted(count, 'fr', 'lettre')} de soutien`,
    en: (count: number) => `${counted(count, 'en', 'letter')} of support`,
  },
  team: { fr: 'L’équipe', en: 'The team' },
  filled: { fr: 'en poste', en: 'in post' },
  toRecruit: { fr: 'à recruter', en: 'to be recruited' },
  board: {
    fr: (seats: number) => `Un conseil de ${counted(seats, 'fr', 'siège')}`,
    en: (seats: number) => `A board of ${counted(seats, 'en', 'seat')}`,
  },
  area: { fr: 'de surface', en: 'of floor area' },
  opening: { fr: (date: string) => `Ouverture : ${date}.`, en: (date: string) => `Opening: ${date}.` },
  provider: {
    fr: (name: string) => `Mise à disposition : ${name}.`,
    en: (name: string) => `Provided by: ${name}.`,
  },
};

export const planBlockChoiceNames = {
  targets: { fr: 'Projet : les cibles', en: 'Project: the targets' },
  timeline: { fr: 'Projet : le calendrier', en: 'Project: the timeline' },
  funders: { fr: 'Projet : qui paie', en: 'Project: who pays' },
  actions: { fr: 'Projet : les fiches des actions', en: 'Project: each action' },
  budget: { fr: 'Projet : le budget', en: 'Project: the budget' },
  team: { fr: 'Projet : l’équipe', en: 'Project: the team' },
  board: { fr: 'Projet : le conseil', en: 'Project: the board' },
  place: { fr: 'Projet : le lieu', en: 'Project: the building' },
} as const;
