/** The texts that the grid's script shows by itself. The server sends those of the reader's language. */
export const gridWords = {
  label: { fr: 'Tableau des organisations', en: 'Table of organisations' },
  hint: {
    fr: 'Double-cliquez sur une cellule pour la modifier, ou collez des lignes d’un tableur.',
    en: 'Double-click a cell to edit it, or paste rows from a spreadsheet.',
  },
  addRow: { fr: 'Ajouter une ligne', en: 'Add a row' },
  newRow: { fr: 'Nouvelle organisation…', en: 'New organisation…' },
  open: { fr: 'Ouvrir l’organisation', en: 'Open the organisation' },
  private: { fr: 'privé', en: 'private' },
  saving: { fr: 'Enregistrement…', en: 'Saving…' },
  copied: { fr: 'Cellules copiées.', en: 'Cells copied.' },
  undo: { fr: 'Annuler', en: 'Undo' },
  nothingToUndo: {
    fr: 'Rien à annuler sur cette page. Les autres modifications sont dans l’historique.',
    en: 'Nothing to undo on this page. Other changes are in the history.',
  },
  done: { fr: 'Valider', en: 'Done' },
  unsaved: { fr: 'Cellules non enregistrées', en: 'Cells not saved' },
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
  selected: { fr: 'Lignes cochées', en: 'Ticked rows' },
  // The keys below are AG Grid's.
  ariaRowSelect: { fr: 'Espace pour cocher cette ligne', en: 'Press Space to tick this row' },
  ariaRowDeselect: { fr: 'Espace pour décocher cette ligne', en: 'Press Space to untick this row' },
  ariaRowToggleSelection: { fr: 'Cocher la ligne', en: 'Tick the row' },
  ariaRowSelectAll: { fr: 'Cocher toutes les lignes', en: 'Tick all rows' },
  ariaRowSelectionDisabled: { fr: 'Ligne non enregistrée', en: 'Row not saved' },
  ariaHeaderSelection: { fr: 'Sélection', en: 'Selection' },
  ariaChecked: { fr: 'cochée', en: 'ticked' },
  ariaUnchecked: { fr: 'non cochée', en: 'not ticked' },
  ariaIndeterminate: { fr: 'partiellement cochée', en: 'partly ticked' },
  ariaSortableColumn: { fr: 'Entrée pour trier', en: 'Press Enter to sort' },
} as const;

export type GridWords = Readonly<Record<keyof typeof gridWords, string>>;
