import { visibilities } from '#register/actors/core/visibility.rules.ts';

/** The texts that the grid's script shows by itself. The server sends those of the reader's language. */
export const gridWords = {
  label: { fr: 'Tableau des organisations', en: 'Table of organisations' },
  hint: {
    fr: 'Entrée ou un double-clic modifie une cellule. Vous pouvez coller des lignes d’un tableur.',
    en: 'Press Enter or double-click to edit a cell, or paste rows from a spreadsheet.',
  },
  keys: {
    fr: 'Les flèches changent de cellule, Entrée la modifie, Espace sélectionne la ligne, Maj+Espace ouvre sa fiche.',
    en: 'Arrows move between cells, Enter edits one, Space selects the row, and Shift+Space opens its record.',
  },
  cellSaved: { fr: '{name}, {column} : {value}.', en: '{name}, {column}: {value}.' },
  emptyCell: { fr: 'vide', en: 'empty' },
  nowOn: { fr: 'Ligne actuelle : {name}.', en: 'Current row: {name}.' },
  addRow: { fr: 'Ajouter une ligne', en: 'Add a row' },
  newRow: { fr: 'Nouvelle organisation…', en: 'New organisation…' },
  open: { fr: 'Ouvrir {name}', en: 'Open {name}' },
  private: { fr: 'privé', en: 'private' },
  teamOnly: visibilities.team,
  confidential: { fr: 'confidentiel', en: 'confidential' },
  public: { fr: 'public', en: 'public' },
  mixed: { fr: 'en partie confidentiel', en: 'partly confidential' },
  publicColumns: { fr: 'Colonnes publiques : {names}.', en: 'Public columns: {names}.' },
  mixedColumns: { fr: 'En partie confidentielles : {names}.', en: 'Partly confidential: {names}.' },
  teamColumns: { fr: 'Visibles par l’équipe seulement : {names}.', en: 'Visible to the team only: {names}.' },
  saving: { fr: 'Enregistrement…', en: 'Saving…' },
  loading: { fr: 'Chargement des lignes…', en: 'Loading rows…' },
  copied: { fr: 'Cellules copiées.', en: 'Cells copied.' },
  undo: { fr: 'Annuler', en: 'Undo' },
  nothingToUndo: {
    fr: 'Rien à annuler sur cette page. Les autres modifications sont dans l’historique.',
    en: 'Nothing to undo on this page. Other changes are in the history.',
  },
  done: { fr: 'Valider', en: 'Done' },
  unsaved: { fr: 'Cellules non enregistrées', en: 'Cells not saved' },
  recovered: { fr: 'Saisie conservée par ce navigateur.', en: 'This browser kept what you typed.' },
  retry: { fr: 'Enregistrer mes saisies', en: 'Save my entries' },
  discard: { fr: 'Abandonner mes saisies', en: 'Discard my entries' },
  leave: {
    fr: 'Des cellules ne sont pas enregistrées. Quitter cette page ?',
    en: 'Some cells are not saved. Leave this page?',
  },
  tooWide: {
    fr: 'Les cellules copiées dépassent la dernière colonne : rien n’a été collé. Affichez d’autres colonnes, ou copiez-en moins.',
    en: 'The copied cells go past the last column, so nothing was pasted. Show more columns, or copy fewer.',
  },
  tooLong: {
    fr: 'Les cellules copiées dépassent la dernière ligne : rien n’a été collé.',
    en: 'The copied cells go past the last row, so nothing was pasted.',
  },
  tooLarge: {
    fr: 'Il y a trop de cellules à coller. Collez-les en plusieurs fois, ou importez le fichier.',
    en: 'There are too many cells to paste at once. Paste them in smaller batches, or import the file.',
  },
  signedOut: {
    fr: 'Votre session a expiré. Reconnectez-vous dans un autre onglet, puis réessayez.',
    en: 'Your session has expired. Sign in again in another tab, then try again.',
  },
  failed: {
    fr: 'Le serveur n’a pas répondu. Vérifiez votre connexion, puis réessayez.',
    en: 'The server did not answer. Check your connection, then try again.',
  },
  tick: { fr: 'Sélectionner {name}', en: 'Select {name}' },
  tickAll: { fr: 'Sélectionner toutes les lignes', en: 'Select all rows' },
  ticked: { fr: '{name} : ligne sélectionnée.', en: '{name}: row selected.' },
  unticked: { fr: '{name} : ligne désélectionnée.', en: '{name}: row no longer selected.' },
  folded: { fr: '{name} : groupe replié.', en: '{name}: group collapsed.' },
  unfolded: { fr: '{name} : groupe déplié.', en: '{name}: group expanded.' },
  selection: { fr: 'Sélection', en: 'Selection' },
  range: {
    fr: '{cells} cellules sélectionnées ({rows} × {columns}), de {from} à {to}.',
    en: '{cells} cells selected ({rows} × {columns}), from {from} to {to}.',
  },
  sum: { fr: 'Total', en: 'Total' },
  readOnly: { fr: 'lecture seule', en: 'read-only' },
  cannotEdit: { fr: 'Cette cellule est en lecture seule.', en: 'This cell is read-only.' },
  alreadyEmpty: { fr: 'Il n’y a rien à effacer.', en: 'There is nothing to clear.' },
  link: { fr: 'Ouvrir {name}', en: 'Open {name}' },
  email: { fr: 'Écrire à {name}', en: 'Write to {name}' },
  phone: { fr: 'Appeler le {name}', en: 'Call {name}' },
  findChoice: { fr: 'Chercher un choix', en: 'Find a choice' },
  findOrAddChoice: { fr: 'Chercher ou créer un choix', en: 'Find or create a choice' },
  createChoice: { fr: 'Créer « {name} »', en: 'Create “{name}”' },
  noChoice: { fr: 'Aucun choix ne correspond.', en: 'No choice matches.' },
  clear: { fr: 'Vider la cellule', en: 'Clear the cell' },
  addColumn: { fr: 'Ajouter une colonne', en: 'Add a column' },
  columnMenu: { fr: 'Menu de la colonne {name}', en: 'Menu of column {name}' },
  sortUp: { fr: 'Trier par ordre croissant', en: 'Sort ascending' },
  sortDown: { fr: 'Trier par ordre décroissant', en: 'Sort descending' },
  rename: { fr: 'Renommer', en: 'Rename' },
  editChoices: { fr: 'Renommer, modifier les choix', en: 'Rename, edit the choices' },
  moveLeft: { fr: 'Déplacer à gauche', en: 'Move left' },
  moveRight: { fr: 'Déplacer à droite', en: 'Move right' },
  widen: { fr: 'Élargir', en: 'Widen' },
  narrow: { fr: 'Rétrécir', en: 'Narrow' },
  hide: { fr: 'Masquer la colonne', en: 'Hide the column' },
  cancel: { fr: 'Fermer', en: 'Close' },
  // AG Grid's keys.
  ariaInputEditor: { fr: 'Valeur', en: 'Value' },
  ariaSortableColumn: {
    fr: 'Entrée pour trier, Alt et flèche bas pour le menu',
    en: 'Press Enter to sort, Alt and Down for the menu',
  },
} as const;

export type GridWords = Readonly<Record<keyof typeof gridWords, string>>;

/** A text with its `{placeholders}` filled. */
export function fill(text: string, values: Readonly<Record<string, string | number>>): string {
  return text.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}
