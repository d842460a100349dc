// Programs read these headings: add to them, and never reword one.
export const summaryHeadings = {
  fr: ['Numéro', 'Objet transmis', 'Matière', 'Fichier', 'Contenu'],
  en: ['Number', 'Subject sent', 'Category', 'File', 'Content'],
} as const;
