export const observatoryWords = {
  origins: { fr: 'D’où viennent les entreprises', en: 'Where companies came from' },
  outcomes: {
    fr: (year: number) => `Ce que sont devenues les entreprises créées depuis ${year}`,
    en: (year: number) => `What became of the companies founded since ${year}`,
  },
  funding: { fr: 'Qui a levé des fonds', en: 'Who raised funds' },
  withOrigin: {
    fr: (known: string, all: string) =>
      `Entreprises en activité dont un lien d’origine est connu : ${known} sur ${all}.`,
    en: (known: string, all: string) => `Active companies with a known origin: ${known} of ${all}.`,
  },
  dated: {
    fr: (known: string, all: string) =>
      `Entreprises dont la date de création est connue : ${known} sur ${all}.`,
    en: (known: string, all: string) => `Companies with a known founding date: ${known} of ${all}.`,
  },
  withAmount: {
    fr: (known: string, all: string) =>
      `Entreprises en activité dont un montant levé est public : ${known} sur ${all}. Les entreprises fermées et leurs levées ne sont pas comptées.`,
    en: (known: string, all: string) =>
      `Active companies with a public amount raised: ${known} of ${all}. Closed companies and their rounds are not counted.`,
  },
  notKnown: { fr: 'non connu', en: 'not known' },
  laterTotals: {
    fr: (count: string) =>
      `Entreprises dont le total levé a été déclaré après cette date : ${count}. Ce qu’elles avaient levé à cette date n’est pas connu.`,
    en: (count: string) =>
      `Companies whose total raised was stated after this date: ${count}. What they had raised by then is not known.`,
  },
  noClosure: {
    fr: 'L’annuaire ne contient aucune fermeture : le taux de survie n’est pas connu.',
    en: 'The directory records no closure, so the survival rate is not known.',
  },
  undatedOutcomes: {
    fr: 'Des fermetures ou des rachats n’ont pas de date, et ne sont pas comptés : le taux de survie n’est pas connu.',
    en: 'Some closures or acquisitions have no date and are not counted, so the survival rate is not known.',
  },
  outOf: {
    fr: (count: string, all: string) => `${count} sur ${all}`,
    en: (count: string, all: string) => `${count} of ${all}`,
  },
  shareOf: {
    fr: (share: string, all: string) => `${share} des entreprises en activité (${all})`,
    en: (share: string, all: string) => `${share} of active companies (${all})`,
  },
  datedNote: {
    fr: (known: string, all: string) => `date connue pour ${known} sur ${all}`,
    en: (known: string, all: string) => `date known for ${known} of ${all}`,
  },
  knownFor: {
    fr: (known: string, all: string) => `connu pour ${known} sur ${all}`,
    en: (known: string, all: string) => `known for ${known} of ${all}`,
  },
  years: {
    fr: (text: string, count: number) => `${text} ${count < 2 ? 'an' : 'ans'}`,
    en: (text: string, count: number) => `${text} ${count === 1 ? 'year' : 'years'}`,
  },
  top: {
    fr: (count: number) =>
      `Part des fonds levés par ${count === 1 ? 'la mieux financée' : `les ${count} mieux financées`}`,
    en: (count: number) => `Share of funds raised by the ${count === 1 ? '' : `${count} `}best funded`,
  },
  since: { fr: 'Entreprises créées depuis l’année', en: 'Companies founded since the year' },
  sinceInvalid: {
    fr: 'Saisissez une année passée ou en cours, par exemple 2015.',
    en: 'Enter this year or an earlier one, such as 2015.',
  },
  show: { fr: 'Afficher', en: 'Show' },
  source: {
    fr: (perimeter: string, day: string) =>
      `${perimeter}, au ${day}. Source : annuaire du territoire. La page de chaque entreprise cite ses sources.`,
    en: (perimeter: string, day: string) =>
      `${perimeter}, as of ${day}. Source: the territory’s directory. Each company’s page cites its sources.`,
  },
  unknown: {
    fr: 'L’annuaire ne permet pas de donner ce chiffre.',
    en: 'The directory does not have what this figure needs.',
  },
  companies: { fr: 'Entreprises', en: 'Companies' },
  company: { fr: 'Entreprise', en: 'Company' },
  founded: { fr: 'Création', en: 'Founded' },
  linkedTo: { fr: 'Organisation liée', en: 'Linked organisation' },
  byOrganisation: { fr: 'Par organisation', en: 'By organisation' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  ages: { fr: 'Âge à chaque levée, en années', en: 'Age at each round, in years' },
} as const;

export const figureNames = {
  recherche: { fr: 'Issues de la recherche publique', en: 'Spun off from public research' },
  laboratoires: {
    fr: 'Partenaires d’un laboratoire ou d’une école',
    en: 'Partners of a laboratory or a school',
  },
  incubateurs: { fr: 'Incubées ou accélérées', en: 'Incubated or accelerated' },
  essaimage: { fr: 'Issues d’une autre organisation', en: 'Spun off from another organisation' },
  creees: { fr: 'Créées', en: 'Founded' },
  actives: { fr: 'En activité, hors rachetées', en: 'Active and not bought' },
  rachetees: { fr: 'Rachetées', en: 'Bought' },
  fermees: { fr: 'Fermées', en: 'Closed' },
  parties: { fr: 'Parties du territoire', en: 'Left the area' },
  financees: { fr: 'Entreprises ayant levé des fonds', en: 'Companies that raised funds' },
  age: { fr: 'Âge médian à la première levée connue', en: 'Median age at the first known round' },
  'levees-precoces': {
    fr: 'Levées faites dans les trois ans après la création',
    en: 'Rounds within three years of founding',
  },
  concentration: {
    fr: 'Part des fonds levés par les mieux financées',
    en: 'Share of funds raised by the best funded',
  },
} as const;

export const observatoryDefinitions = {
  origins: {
    fr: 'Entreprises en activité du territoire, selon leurs liens publics, même terminés. « Issue de la recherche publique » suppose un lien « Issu de » vers un laboratoire, une université ou une école : un partenariat ne suffit pas. Une entreprise peut compter dans plusieurs chiffres, qui sont des minimums.',
    en: 'The territory’s active companies, by their public links, past ones included. “Spun off from public research” needs a “Spun off from” link to a laboratory, a university or a school: a partnership is not enough. A company may count in several figures, and each is a minimum.',
  },
  outcomes: {
    fr: 'Chaque entreprise compte une fois, dans le premier cas qui s’applique : rachetée (rachat public, ou filiale), fermée, partie (sa première commune ou une ancienne implantation était dans le périmètre, et son adresse n’y est plus), en activité. Ailleurs dans le tableau de bord, une entreprise rachetée compte parmi celles en activité tant qu’elle n’a pas fermé. Celles que l’annuaire ne publie pas ne sont pas comptées.',
    en: 'Each company counts once, in the first case that applies: bought (a public acquisition, or a subsidiary), closed, left (its first town or a former location was in the perimeter, and its address no longer is), active. Elsewhere on the dashboard, a bought company counts as active until it closes. Those that the directory does not list are not counted.',
  },
  funding: {
    fr: 'Entreprises en activité du territoire, hors sites locaux, selon leurs levées publiques de toutes les années ou leur total déclaré. La part de celles qui ont levé est un minimum. L’âge est l’année de la levée moins celle de la création ; il écarte les entreprises dont les premières levées manquent.',
    en: 'The territory’s active companies, without local sites, by their public rounds of all years or their stated total. The share that raised funds is a minimum. Age is the year of the round less the year of founding, without the companies whose first rounds are missing.',
  },
} as const;
