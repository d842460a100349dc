/** What saved views say. */
export const viewWords = {
  title: { fr: 'Vues enregistrées', en: 'Saved views' },
  lead: {
    fr: 'Les vues de l’annuaire enregistrées par l’équipe. Une vue conserve ses filtres et affiche toujours les données à jour.',
    en: 'Views of the directory saved by the team. A view keeps its filters and always shows current data.',
  },
  none: { fr: 'Aucune vue enregistrée', en: 'No saved views yet' },
  noneHint: {
    fr: 'L’équipe du territoire peut filtrer la liste, la carte, le paysage, le graphe, la chronologie ou le tableau de bord, puis enregistrer la vue et partager son lien.',
    en: 'The territory’s team can filter the list, map, landscape, graph, timeline or dashboard, then save the view and share its link.',
  },
  look: { fr: 'Voir l’annuaire', en: 'See the directory' },
  savedOn: { fr: (date: string) => `enregistrée le ${date}`, en: (date: string) => `saved on ${date}` },
  filters: { fr: (text: string) => `Filtres : ${text}`, en: (text: string) => `Filters: ${text}` },
  noFilter: { fr: 'aucun', en: 'none' },
  blocked: { fr: 'Cette vue n’affiche aucune organisation', en: 'This view shows no organisations' },
  open: { fr: 'Ouvrir cette vue', en: 'Open this view' },
  same: { fr: 'Autres affichages', en: 'Other ways to view' },
  saveTitle: { fr: 'Enregistrer une vue', en: 'Save a view' },
  what: { fr: 'Contenu', en: 'Content' },
  picture: { fr: 'Affichage', en: 'Display' },
  nameFr: { fr: 'Nom en français', en: 'Name in French' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  nameHint: {
    fr: 'Le lien est créé à partir du nom français et ne pourra pas être modifié : « Start-up de la santé » donne /vues/start-up-de-la-sante.',
    en: 'The link is created from the French name and cannot be changed: "Start-up de la santé" gives /vues/start-up-de-la-sante.',
  },
  save: { fr: 'Enregistrer cette vue', en: 'Save this view' },
  withdraw: { fr: 'Retirer cette vue', en: 'Withdraw this view' },
  withdrawHint: {
    fr: 'Sa page indiquera qu’elle a été retirée. Son nom ne pourra pas être réutilisé.',
    en: 'Its page will say that it was withdrawn. Its name cannot be used again.',
  },
  withdrawn: {
    fr: (date: string) => `Cette vue a été retirée le ${date}.`,
    en: (date: string) => `This view was withdrawn on ${date}.`,
  },
} as const;

export const lostFilterWords = {
  column: {
    fr: 'Un de ses filtres porte sur une colonne qui a été supprimée ou qui n’est plus publique.',
    en: 'One of its filters is on a column that was deleted or is no longer public.',
  },
  choice: {
    fr: 'Un de ses filtres porte sur une valeur qui n’est plus proposée dans l’annuaire.',
    en: 'One of its filters is on a value that the directory no longer offers.',
  },
  commune: {
    fr: 'L’annuaire n’a aucune organisation dans les communes choisies.',
    en: 'The directory has no organisations in the chosen towns.',
  },
} as const;

export const viewRefusals = {
  REQUIRED: { fr: 'Ce champ est obligatoire.', en: 'This field is required.' },
  TOO_LONG: { fr: '100 caractères au plus.', en: '100 characters at most.' },
  NO_LETTER: {
    fr: 'Saisissez un nom qui contient des lettres ou des chiffres, autre que « Nouvelle ».',
    en: 'Enter a name that contains letters or digits, other than "Nouvelle".',
  },
  NAME_TAKEN: {
    fr: 'Ce nom a déjà été utilisé pour une vue. Choisissez-en un autre.',
    en: 'This name has already been used for a view. Choose another one.',
  },
} as const;

/** The saved views of a working list. */
export const listViewWords = {
  list: { fr: 'Liste', en: 'List' },
  lead: {
    fr: 'Une vue garde les filtres, le tri, les groupes et les colonnes. Seule l’équipe la voit.',
    en: 'A view saves the filters, sort order, groups and columns. Only the team sees it.',
  },
  updateLead: {
    fr: 'Les filtres, le tri, les groupes et les colonnes affichés remplacent ceux de la vue, pour toute l’équipe.',
    en: 'The current filters, sort order, groups and columns replace those of the view, for the whole team.',
  },
  name: { fr: 'Nom de la vue', en: 'Name of the view' },
  nameHint: {
    fr: 'Si une vue porte déjà ce nom, elle est remplacée.',
    en: 'If a view already has this name, it is replaced.',
  },
  delete: { fr: 'Supprimer la vue', en: 'Delete view' },
} as const;

export const listViewRefusals = {
  VIEW_TOO_LONG: {
    fr: 'Cette vue a trop de filtres ou de colonnes pour être enregistrée.',
    en: 'This view has too many filters or columns to be saved.',
  },
  VIEW_NAME_TAKEN: {
    fr: 'Une autre vue porte ce nom. Choisissez-en un autre.',
    en: 'Another view has this name. Choose a different one.',
  },
} as const;
