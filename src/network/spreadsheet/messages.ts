import { counted } from '#kit/base/grammar.ts';

export const spreadsheetWords = {
  title: { fr: 'Importer des chiffres', en: 'Import figures' },
  lead: {
    fr: 'Pour les territoires qui n’utilisent pas Totem. Une ligne par territoire et par année, avec les colonnes Territoire, Année, Organisations, Entreprises, Emplois, Fonds levés, Champions, Département et Source. Hors de France, ajoutez Ville et Pays. Ces chiffres seront publics.',
    en: 'For territories that do not use Totem. One row for each territory and year, with the columns Territory, Year, Organisations, Companies, Jobs, Funds raised, Champions, Département and Source. Outside France, add City and Country. These figures will be public.',
  },
  target: { fr: 'Les chiffres de territoires', en: 'Figures for territories' },
  year: { fr: 'Année', en: 'Year' },
  department: { fr: 'Département', en: 'Département' },
  city: { fr: 'Ville', en: 'City' },
  country: { fr: 'Pays', en: 'Country' },
  unreadPlace: {
    fr: (text: string) => `lieu non reconnu, laissé de côté : ${text}`,
    en: (text: string) => `place not recognised, ignored: ${text}`,
  },
  source: { fr: 'Source', en: 'Source' },
  apply: {
    fr: (count: number) => `Importer les chiffres de ${counted(count, 'fr', 'territoire')}`,
    en: (count: number) => `Import figures for ${counted(count, 'en', 'territory', 'territories')}`,
  },
  replaced: { fr: (figure: string) => `remplace : ${figure}`, en: (figure: string) => `replaces: ${figure}` },
  finalYears: {
    fr: (years: string) =>
      `Les résultats de ${years} sont définitifs : ils ne changeront que si vous publiez une correction après cet import.`,
    en: (years: string) =>
      `The results for ${years} are final: they will change only if you publish a correction after this import.`,
  },
  erased: {
    fr: (figure: string) => `sera effacé : ${figure}`,
    en: (figure: string) => `will be erased: ${figure}`,
  },
  erasedCount: {
    fr: (count: number) =>
      `Des cases vides effaceront ${counted(count, 'fr', 'chiffre publié', 'chiffres publiés')}. Pour garder un chiffre, remplissez sa case ou retirez sa colonne du fichier.`,
    en: (count: number) =>
      `Blank cells will erase ${counted(count, 'en', 'published figure')}. To keep a figure, fill in its cell or remove its column from the file.`,
  },
  otherYear: {
    fr: (after: number, before: number) =>
      `Après cet import, la page du réseau affichera les fonds levés de ${after}, et non plus ceux de ${before}.`,
    en: (after: number, before: number) =>
      `After this import, the network’s page will show the funds raised in ${after} instead of ${before}.`,
  },
  addsUp: {
    fr: (name: string, other: string) =>
      `« ${name} » et « ${other} » donnent des chiffres pour la même année du même territoire. Faut-il les additionner ?`,
    en: (name: string, other: string) =>
      `“${name}” and “${other}” give figures for the same year of the same territory. Should they be added up?`,
  },
  add: { fr: 'Oui, ce sont deux parties du territoire', en: 'Yes, they are two parts of the territory' },
  replace: {
    fr: 'Non, ce sont deux noms pour les mêmes entreprises',
    en: 'No, they are two names for the same companies',
  },
  noName: { fr: 'Le nom du territoire manque.', en: 'The territory’s name is missing.' },
  badYear: {
    fr: 'Saisissez une année passée ou en cours, par exemple 2025.',
    en: 'Enter a past or current year, for example 2025.',
  },
  badCell: {
    fr: (column: string, text: string) => `${column} : « ${text} » n’est pas compris.`,
    en: (column: string, text: string) => `${column}: “${text}” was not understood.`,
  },
  repeated: {
    fr: 'Une autre ligne a le même territoire et la même année.',
    en: 'Another row has the same territory and year.',
  },
  twoValues: {
    fr: 'Le fichier donne deux valeurs pour un même chiffre de la même année.',
    en: 'The file gives two values for the same figure and year.',
  },
  hasSite: {
    fr: 'Les chiffres de ce territoire sont lus sur son site.',
    en: 'This territory’s figures are read from its site.',
  },
  fictitious: {
    fr: 'Un territoire fictif ne rejoint pas un vrai réseau.',
    en: 'A fictitious territory cannot join a real network.',
  },
  noFigure: { fr: 'La ligne n’a aucun chiffre.', en: 'The row has no figures.' },
} as const;
