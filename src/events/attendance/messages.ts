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
  importAs: { fr: 'Importer ces personnes comme', en: 'Import these people as' },
  importHint: {
    fr: 'Si le fichier a une colonne « Présence », ses valeurs remplacent ce choix. Aucun courriel n’est envoyé.',
    en: 'If the file has an “Attendance” column, its values override this choice. No e-mail is sent.',
  },
} as const;
