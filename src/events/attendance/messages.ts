import { counted } from '#kit/base/grammar.ts';

export const attendanceWords = {
  title: { fr: 'Présences', en: 'Attendance' },
  tally: {
    fr: (present: number, registered: number) => `Présents : ${present} sur ${registered}`,
    en: (present: number, registered: number) => `Present: ${present} of ${registered}`,
  },
  search: { fr: 'Nom ou organisation', en: 'Name or organisation' },
  find: { fr: 'Rechercher', en: 'Search' },
  showAll: { fr: 'Afficher toute la liste', en: 'Show the whole list' },
  nobody: { fr: 'Aucun inscrit trouvé.', en: 'No registered attendees found.' },
  more: {
    fr: 'Seul le début de la liste est affiché. Recherchez un nom.',
    en: 'Only the start of the list is shown. Search for a name.',
  },
  checkIn: { fr: 'Pointer', en: 'Check in' },
  undo: { fr: 'Annuler', en: 'Undo' },
  walkIn: { fr: 'Ajouter une personne non inscrite', en: 'Add a walk-in' },
  addPresent: { fr: 'Ajouter aux présents', en: 'Add as present' },
  importCount: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'inscription')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'registration')}`,
  },
  notify: {
    fr: 'Donner les places libérées aux personnes en attente, et les prévenir',
    en: 'Give freed seats to those who are waiting, and tell them',
  },
  importAs: { fr: 'Importer ces personnes comme', en: 'Import these people as' },
  importHint: {
    fr: 'Ce choix sert si le fichier ne dit pas qui est venu. Ces personnes ne reçoivent aucun courriel.',
    en: 'Used if the file does not say who came. These people get no e-mail.',
  },
} as const;
