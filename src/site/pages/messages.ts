import { peopleMax } from '../core/page.rules.ts';
import { uploadsMax } from './uploads.rules.ts';

/** Fixed words of the public pages. */
export const pageWords = {
  edit: { fr: 'Modifier cette page', en: 'Edit this page' },
  notSetUp: {
    fr: 'Ce site n’est pas encore installé. Si c’est le vôtre, ouvrez le lien que Totem a affiché à son démarrage.',
    en: 'This site is not set up yet. If it is yours, open the link that Totem displayed when it started.',
  },
  documents: { fr: 'Documents', en: 'Documents' },
  source: { fr: 'Source', en: 'Source' },
  sourceIs: { fr: 'Source :', en: 'Source:' },
  unknownDate: { fr: 'date non connue', en: 'date not known' },
  between: {
    fr: (a: string, b: string) => `entre le ${a} et le ${b}`,
    en: (a: string, b: string) => `between ${a} and ${b}`,
  },
  from: { fr: 'depuis', en: 'since' },
  until: { fr: 'jusqu’à', en: 'until' },
  attested: { fr: 'attesté', en: 'confirmed' },
  datesUnknown: { fr: 'Seules les dates connues sont indiquées.', en: 'Only known dates are shown.' },
  nameErased: { fr: 'nom effacé', en: 'name erased' },
  byKind: { fr: 'Par type d’organisation', en: 'By type of organisation' },
  listedNote: {
    fr: 'Ces nombres correspondent aux organisations de l’annuaire. Ils ne mesurent pas la taille de l’écosystème.',
    en: 'These numbers count the organisations in the directory. They do not measure the size of the ecosystem.',
  },
  kind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  count: { fr: 'Organisations listées', en: 'Listed here' },
  total: { fr: 'Total', en: 'Total' },
  listedOne: { fr: 'organisation listée ici', en: 'organisation listed here' },
  listedMany: { fr: 'organisations listées ici', en: 'organisations listed here' },
  noActor: { fr: 'L’annuaire est vide pour l’instant.', en: 'The directory is empty for now.' },
  closes: { fr: 'Clôture :', en: 'Closes:' },
  inSection: { fr: 'Dans cette rubrique', en: 'In this section' },
  territories: { fr: 'Les territoires', en: 'The territories' },
  territoriesLead: {
    fr: 'Chaque territoire a ses pages, son annuaire, ses chiffres et ses actualités.',
    en: 'Each territory has its own pages, directory, figures and news.',
  },
  noTerritory: { fr: 'Aucun territoire pour l’instant.', en: 'No territories yet.' },
} as const;

export const uploadRefusals = {
  UPLOAD_UNREADABLE: {
    fr: '« {text} » n’est pas une image lisible, ou est trop grande. Exportez-la de nouveau en JPEG ou en PNG.',
    en: '“{text}” is not a readable image, or is too large. Export it again as JPEG or PNG.',
  },
  TOO_MANY_FILES: {
    fr: `Choisissez ${uploadsMax} fichiers au plus à la fois.`,
    en: `Choose ${uploadsMax} files or fewer at a time.`,
  },
  TOO_MANY_PEOPLE: {
    fr: `Une section présente ${peopleMax} personnes au plus. Ajoutez une autre section.`,
    en: `A section shows ${peopleMax} people at most. Add another section.`,
  },
} as const;
