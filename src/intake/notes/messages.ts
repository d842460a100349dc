export const noteWords = {
  notes: { fr: 'Notes internes', en: 'Internal notes' },
  hint: {
    fr: 'Ni les candidats ni le jury ne les voient.',
    en: 'Neither applicants nor those who score can see them.',
  },
  erased: { fr: 'compte supprimé', en: 'deleted account' },
  write: { fr: 'Écrire une note', en: 'Write a note' },
  newNote: { fr: 'Nouvelle note', en: 'New note' },
  add: { fr: 'Ajouter la note', en: 'Add the note' },
  note: { fr: 'Note interne', en: 'Internal note' },
  text: { fr: 'Texte', en: 'Text' },
} as const;

export const noteRefusals = {
  NOTE_REQUIRED: { fr: 'La note est vide.', en: 'The note is empty.' },
} as const;
