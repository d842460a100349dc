import { counted } from '#kit/base/grammar.ts';

/** What the register counts by itself, proposed as a figure and never taken silently. */
export const registerCountWords = {
  title: { fr: 'Compté dans le registre', en: 'Calculated from the register' },
  countedOn: {
    fr: (day: string) => `Compté dans le registre le ${day}`,
    en: (day: string) => `Calculated from the register on ${day}`,
  },
  actors: {
    fr: 'Acteurs de toute nature inscrits dans le registre du territoire. Les acteurs non inscrits ne sont pas comptés.',
    en: 'Organisations of every type listed in the territory’s register. Unlisted organisations are not counted.',
  },
  nothing: {
    fr: 'L’annuaire ne permet pas de calculer ce chiffre. Ajoutez des acteurs avec leur nature, leur commune et, pour les emplois, leurs effectifs.',
    en: 'This figure cannot be calculated from the directory. Add organisations with their type, their municipality and, for jobs, their headcount.',
  },
  companies: {
    fr: 'Start-up, PME, ETI et grandes entreprises listées dans le registre des acteurs. Les entreprises non inscrites ne sont pas comptées.',
    en: 'Startups and small, mid-size and large companies listed in the register. Unlisted companies are not counted.',
  },
  jobs: {
    fr: (year: number, known: number, all: number) =>
      `Somme des emplois salariés de ${year} renseignés dans le registre : ${counted(known, 'fr', 'entreprise')} sur ${all}. Les autres ne sont pas comptées. L’effectif d’une entreprise peut comprendre ses sites hors du territoire.`,
    en: (year: number, known: number, all: number) =>
      `Total number of employees recorded in the register for ${year}, covering ${known} of ${counted(all, 'en', 'company', 'companies')}. The other companies are not counted. A company’s headcount may include its sites outside the territory.`,
  },
  wholeRegister: { fr: 'tout le registre', en: 'the whole register' },
  perimeter: { fr: 'Périmètre :', en: 'Scope:' },
  see: { fr: 'Voir les organisations prises en compte', en: 'See the organisations included' },
  accept: { fr: 'Ajouter aux chiffres disponibles', en: 'Add this to your available figures' },
  acceptMeans: {
    fr: 'Ce chiffre sera ajouté à votre dossier avec son périmètre et sa date, sans être publié. Vous pourrez ensuite le choisir.',
    en: 'This figure will be added to your application with its scope and date, and will not be published. You can then choose it.',
  },
  publisher: { fr: 'Registre des acteurs', en: 'Register of organisations' },
} as const;
