export const editorWords = {
  toolbar: { fr: 'Mise en forme', en: 'Formatting' },
  heading: { fr: 'Intertitre', en: 'Heading' },
  subheading: { fr: 'Sous-titre', en: 'Subheading' },
  bold: { fr: 'Gras', en: 'Bold' },
  italic: { fr: 'Italique', en: 'Italic' },
  bullets: { fr: 'Puces', en: 'Bullets' },
  numbers: { fr: 'Liste numérotée', en: 'Numbered list' },
  indent: { fr: 'Augmenter le retrait', en: 'Increase indent' },
  outdent: { fr: 'Diminuer le retrait', en: 'Decrease indent' },
  undo: { fr: 'Annuler la frappe', en: 'Undo typing' },
  redo: { fr: 'Rétablir la frappe', en: 'Redo typing' },
  link: { fr: 'Lien', en: 'Link' },
  linkAddress: { fr: 'Adresse du lien', en: 'Link address' },
  linkApply: { fr: 'Appliquer', en: 'Apply' },
  linkRemove: { fr: 'Retirer le lien', en: 'Remove the link' },
  linkInvalid: {
    fr: 'Saisissez une adresse web, comme www.exemple.fr, ou une adresse électronique.',
    en: 'Enter a web address, such as www.example.com, or an email address.',
  },
  close: { fr: 'Fermer', en: 'Close' },
  table: { fr: 'Tableau', en: 'Table' },
  insertTable: { fr: 'Insérer un tableau', en: 'Insert a table' },
  rowBefore: { fr: 'Insérer une ligne au-dessus', en: 'Insert a row above' },
  rowAfter: { fr: 'Insérer une ligne en dessous', en: 'Insert a row below' },
  columnBefore: { fr: 'Insérer une colonne à gauche', en: 'Insert a column to the left' },
  columnAfter: { fr: 'Insérer une colonne à droite', en: 'Insert a column to the right' },
  header: { fr: 'Ligne d’en-tête', en: 'Header row' },
  merge: { fr: 'Fusionner les cellules', en: 'Merge cells' },
  mergeRight: { fr: 'Fusionner avec la cellule de droite', en: 'Merge with the cell to the right' },
  mergeDown: { fr: 'Fusionner avec la cellule du dessous', en: 'Merge with the cell below' },
  split: { fr: 'Scinder la cellule', en: 'Split the cell' },
  deleteRow: { fr: 'Supprimer la ligne', en: 'Delete the row' },
  deleteColumn: { fr: 'Supprimer la colonne', en: 'Delete the column' },
  deleteTable: { fr: 'Supprimer le tableau', en: 'Delete the table' },
  picture: { fr: 'Image', en: 'Picture' },
  description: { fr: 'Légende de l’image', en: 'Picture caption' },
  chooseFile: { fr: 'Choisir le fichier', en: 'Choose the file' },
  replace: { fr: 'Remplacer', en: 'Replace' },
  remove: { fr: 'Retirer', en: 'Remove' },
  moveUp: { fr: 'Monter', en: 'Move up' },
  moveDown: { fr: 'Descendre', en: 'Move down' },
  fileMissing: { fr: 'Le fichier de cette image manque.', en: 'This picture’s file is missing.' },
  sending: { fr: 'Envoi de l’image…', en: 'Uploading the picture…' },
  data: { fr: 'Insérer des données', en: 'Insert data' },
  caption: { fr: 'Légende', en: 'Caption' },
  loading: { fr: 'Chargement…', en: 'Loading…' },
  noPreview: { fr: 'L’aperçu de ces données n’est pas disponible.', en: 'This data cannot be previewed.' },
  docx: { fr: 'Importer un .docx', en: 'Import a .docx' },
  imported: { fr: 'Le document est importé.', en: 'The document was imported.' },
  reading: { fr: 'Lecture du document…', en: 'Reading the document…' },
  fileTooLarge: {
    fr: (size: string, most: string) =>
      `Ce fichier pèse ${size}, pour ${most} au plus. Réduisez-le, puis réessayez.`,
    en: (size: string, most: string) =>
      `This file is ${size}, and the limit is ${most}. Reduce it and try again.`,
  },
} as const;

/** Only screen readers say these. */
export const spokenWords = {
  keys: {
    fr: 'Alt+F10 mène à la barre d’outils. Dans un tableau, Échap quitte l’éditeur.',
    en: 'Alt+F10 goes to the toolbar. In a table, Escape leaves the editor.',
  },
  data: { fr: 'Bloc de données', en: 'Data block' },
  table: {
    fr: (rows: number, columns: number) =>
      `Tableau de ${rows} ligne${rows > 1 ? 's' : ''} et ${columns} colonne${columns > 1 ? 's' : ''}`,
    en: (rows: number, columns: number) =>
      `Table of ${rows} row${rows > 1 ? 's' : ''} and ${columns} column${columns > 1 ? 's' : ''}`,
  },
  blocks: {
    fr: (count: number) => `${count} tableaux, images ou blocs de données`,
    en: (count: number) => `${count} tables, pictures or data blocks`,
  },
  inserted: { fr: (names: string) => `Insertion : ${names}.`, en: (names: string) => `Inserted: ${names}.` },
  removed: { fr: (names: string) => `Suppression : ${names}.`, en: (names: string) => `Deleted: ${names}.` },
  selected: { fr: (name: string) => `Sélection : ${name}.`, en: (name: string) => `Selected: ${name}.` },
  column: { fr: (rank: number) => `Colonne ${rank}`, en: (rank: number) => `Column ${rank}` },
  row: { fr: (rank: number) => `ligne ${rank}`, en: (rank: number) => `row ${rank}` },
  empty: { fr: 'vide', en: 'empty' },
  lastCell: {
    fr: 'dernière cellule : Tab ajoute une ligne, Échap quitte',
    en: 'last cell: Tab adds a row, Escape leaves',
  },
  on: { fr: (mark: string) => `${mark} activé.`, en: (mark: string) => `${mark} on.` },
  off: { fr: (mark: string) => `${mark} désactivé.`, en: (mark: string) => `${mark} off.` },
  paragraph: { fr: 'Paragraphe', en: 'Paragraph' },
  level: {
    fr: (list: string, level: number) => `${list}, niveau ${level}`,
    en: (list: string, level: number) => `${list}, level ${level}`,
  },
} as const;

/** What a paste or an import could not keep as it was. */
export const pasteNotes = {
  picturesAsked: {
    fr: 'Des images sont arrivées sans leur fichier. Choisissez-le à leur emplacement, ou importez le document Word.',
    en: 'Some pictures came without their file. Choose it where each one stands, or import the Word document.',
  },
  picturesMoved: {
    fr: 'Les images d’un tableau sont placées sous celui-ci.',
    en: 'Pictures in a table were placed below it.',
  },
  noPictures: {
    fr: 'Ce champ ne prend ni image ni fichier : ils n’ont pas été repris.',
    en: 'This field takes no pictures or files, so they were left out.',
  },
  noTables: {
    fr: 'Ce champ ne prend pas de tableau : ses lignes sont devenues une liste.',
    en: 'This field takes no tables, so the rows became a list.',
  },
  header: {
    fr: 'La première ligne du tableau sert d’en-tête. Vous pouvez le changer dans le menu «\u00a0Tableau\u00a0».',
    en: 'The table’s first row is its header. You can change this in the Table menu.',
  },
  cellLines: {
    fr: 'Dans une cellule, les listes et les tableaux sont devenus des lignes de texte.',
    en: 'Lists and tables inside a cell became lines of text.',
  },
  letters: {
    fr: 'Les listes sont numérotées 1, 2, 3 : vérifiez les renvois à leurs numéros.',
    en: 'Lists are numbered 1, 2, 3: check any references to their items.',
  },
  struck: {
    fr: 'Du texte barré a été repris sans sa rature : relisez-le.',
    en: 'Text that was struck through is now ordinary text: check it.',
  },
  decoration: {
    fr: 'Le soulignement et le surlignage ne sont pas repris.',
    en: 'Underlining and highlighting were not kept.',
  },
  links: {
    fr: 'Les liens qui ne mènent pas à une adresse web n’ont gardé que leur texte.',
    en: 'Links that do not lead to a web address kept only their text.',
  },
  objects: {
    fr: 'Les formes, graphiques, équations et vidéos ne sont pas repris.',
    en: 'Shapes, charts, equations and videos were left out.',
  },
  footnotes: {
    fr: 'Les notes de bas de page sont placées à la suite du texte, avec leur numéro.',
    en: 'Footnotes were placed after the text, with their numbers.',
  },
  comments: {
    fr: 'Les commentaires du document ne sont pas repris.',
    en: 'The document’s comments were left out.',
  },
} as const;

export const pasteRefusals = {
  tooLarge: {
    fr: 'Ce contenu est trop volumineux : rien n’a été inséré. Copiez-en une partie.',
    en: 'This content is too large, so nothing was inserted. Copy a part of it.',
  },
  tooDeep: {
    fr: 'Ce contenu a trop de niveaux imbriqués : rien n’a été inséré. Simplifiez-le, ou collez-le sans mise en forme.',
    en: 'This content has too many nested levels, so nothing was inserted. Simplify it, or paste it as plain text.',
  },
  tableTooLarge: {
    fr: 'Ce tableau a trop de colonnes ou de cellules : rien n’a été inséré. Copiez-en une partie.',
    en: 'This table has too many columns or cells, so nothing was inserted. Copy a part of it.',
  },
  noReader: {
    fr: 'L’import n’a pas pu démarrer. Vérifiez votre connexion, puis rechargez la page.',
    en: 'The import could not start. Check your connection, then reload the page.',
  },
} as const;

export type PasteNote = keyof typeof pasteNotes;
export type PasteRefusal = keyof typeof pasteRefusals;
