export const contactWords = {
  title: { fr: 'Contacts', en: 'Contacts' },
  notes: { fr: 'Notes', en: 'Notes' },
  section: { fr: 'Contacts et notes', en: 'Contacts and notes' },
  private: { fr: 'Visible par votre équipe seulement.', en: 'Visible to your team only.' },
  add: { fr: 'Ajouter un contact', en: 'Add a contact' },
  editContact: { fr: 'Modifier le contact', en: 'Edit the contact' },
  addNote: { fr: 'Ajouter une note', en: 'Add a note' },
  editNote: { fr: 'Modifier la note', en: 'Edit the note' },
  name: { fr: 'Nom', en: 'Name' },
  jobTitle: { fr: 'Fonction', en: 'Job title' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  main: { fr: 'Contact principal', en: 'Main contact' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  archived: { fr: 'Cette organisation n’est plus dans l’annuaire.', en: 'No longer in the directory.' },
  date: { fr: 'Date', en: 'Date' },
  body: { fr: 'Note', en: 'Note' },
  about: { fr: 'Contact concerné', en: 'Related contact' },
  aboutHint: {
    fr: 'La note sera exportée et supprimée avec ce contact.',
    en: 'The note will be exported and deleted with this contact.',
  },
  invite: { fr: 'Inviter à une enquête', en: 'Invite to a survey' },
  save: { fr: 'Enregistrer', en: 'Save' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  deleteTitle: { fr: 'Supprimer des contacts', en: 'Delete contacts' },
  deleteLead: {
    fr: 'Ces contacts et les notes qui les concernent seront supprimés définitivement.',
    en: 'These contacts and the notes about them will be deleted permanently.',
  },
  empty: { fr: 'Aucun contact', en: 'No contacts yet' },
  emptyHint: {
    fr: 'Ouvrez la fiche d’une organisation, puis cliquez sur « Ajouter un contact ».',
    en: 'Open an organisation’s profile, then press “Add a contact”.',
  },
} as const;

export const contactRefusals = {
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse comme nom@exemple.fr.',
    en: 'Enter an address such as name@example.com.',
  },
  ADDRESS_TAKEN: {
    fr: 'Un autre contact de cette organisation a déjà cette adresse.',
    en: 'Another contact of this organisation already has this address.',
  },
  CONTACT_EMPTY: {
    fr: 'Saisissez au moins un nom, une adresse ou un téléphone.',
    en: 'Enter at least a name, an address or a phone number.',
  },
  SELECTION_CHANGED: {
    fr: 'La sélection a changé. Vérifiez-la, puis confirmez de nouveau.',
    en: 'The selection has changed. Check it, then confirm again.',
  },
} as const;
