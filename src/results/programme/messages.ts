import { counted } from '#kit/base/grammar.ts';

export const programmeWords = {
  title: { fr: 'Les résultats du programme', en: 'The programme’s results' },
  territories: { fr: 'Où en sont les territoires', en: 'How the territories are doing' },
  byTerritory: { fr: 'Résultats par territoire', en: 'Results by territory' },
  noTerritory: {
    fr: 'Chaque territoire labellisé aura sa ligne ici : ses emplois, ses engagements et les aides reçues.',
    en: 'Each labelled territory will have a row here, with its jobs, its commitments and the awards received.',
  },
  unmeasured: {
    fr: (names: string): string => `Pas de chiffre à comparer : ${names}`,
    en: (names: string): string => `No figure to compare: ${names}`,
  },
  territory: { fr: 'Territoire', en: 'Territory' },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  same: { fr: 'Mêmes entreprises', en: 'Same companies' },
  onCourse: { fr: 'Actions qui avancent comme prévu', en: 'Actions on course' },
  kept: { fr: 'Engagements tenus', en: 'Commitments kept' },
  paid: { fr: 'Aides versées', en: 'Awards paid' },
  onMap: {
    fr: (count: number, held: number) =>
      `${counted(count, 'fr', 'territoire')} sur la carte, dont ${held} avec un label en cours`,
    en: (count: number, held: number) =>
      `${counted(count, 'en', 'territory', 'territories')} on the map, ${held} with a label in force`,
  },
  paidFictitious: { fr: 'Aides versées (fictives)', en: 'Awards paid (fictitious)' },

  newlyListed: {
    fr: (count: string) => `dont ${count} recensés ou mesurés depuis`,
    en: (count: string) => `of which ${count} newly listed or measured`,
  },
  formerly: {
    fr: (jobs: string, years: string) => `avant l’annuaire, sur déclaration : ${jobs} (${years})`,
    en: (jobs: string, years: string) => `self-reported before the directory: ${jobs} (${years})`,
  },
  allOrganisations: { fr: 'toutes organisations', en: 'all organisations' },
  labels: { fr: (years: string) => `Labels : ${years}`, en: (years: string) => `Labelled ${years}` },
  noLabel: { fr: 'Sans label', en: 'No label' },
  elsewhere: { fr: 'Ailleurs', en: 'Elsewhere' },
  tableNote: {
    fr: (count: number) =>
      `Les emplois vont du label au dernier chiffre connu. Leur total couvre ${counted(count, 'fr', 'territoire')}. Une entreprise présente dans deux annuaires compte une fois.`,
    en: (count: number) =>
      `Jobs run from the label to the latest known figure. Their total covers ${counted(count, 'en', 'territory', 'territories')}. A company in two directories counts once.`,
  },
  outsideAxes: { fr: 'Hors de ces trois axes', en: 'Outside these three priorities' },
  seeReal: { fr: 'Voir les comptes réels', en: 'See the real accounts' },
  seeRehearsal: { fr: 'Voir les comptes fictifs', en: 'See the fictitious accounts' },
  map: { fr: 'Sur la carte', en: 'On the map' },
  mapAlt: {
    fr: 'Carte de France des territoires du tableau',
    en: 'Map of France with the territories of the table',
  },
  governance: { fr: 'Qui fait quoi', en: 'Who does what' },
  roles: {
    fr: { decides: 'Qui décide', steers: 'Qui pilote', operates: 'Qui met en œuvre', pays: 'Qui paie' },
    en: { decides: 'Who decides', steers: 'Who steers', operates: 'Who operates', pays: 'Who pays' },
  },
  awards: { fr: 'Les aides du programme', en: 'The programme’s awards' },
  accelerators: { fr: 'Les accélérateurs financés', en: 'Accelerators funded' },
  accelerator: { fr: 'Accélérateur', en: 'Accelerator' },
  privateMoney: { fr: 'Co-investisseurs', en: 'Co-investors' },
  supported: { fr: 'Entreprises accompagnées', en: 'Companies supported' },
  ledger: { fr: 'Voir les comptes', en: 'See the accounts' },
} as const;
