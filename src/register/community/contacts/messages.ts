import { counted } from '#kit/base/grammar.ts';
import { listWords } from '#kit/lists/messages.ts';
import { contactFields } from './fields.rules.ts';

export const contactWords = {
  mailStatus: { fr: 'Refus des envois groupés', en: 'Refusal of mailings' },
  allPersons: { fr: 'Toutes les personnes', en: 'All people' },
  importRefusals: { fr: 'Importer des désabonnements', en: 'Import unsubscriptions' },
  card: { fr: 'Voir la personne', en: 'View the person' },
  title: { fr: 'Contacts', en: 'Contacts' },
  notes: { fr: 'Notes', en: 'Notes' },
  private: { fr: 'Visible par votre équipe seulement.', en: 'Visible to your team only.' },
  add: { fr: 'Ajouter un contact', en: 'Add a contact' },
  newAddress: {
    fr: 'Si l’adresse change, son refus des envois et ses inscriptions la suivent. Pour un successeur, changez aussi le nom. L’ancien téléphone est alors retiré.',
    en: 'If the address changes, their refusal of mailings and their registrations follow. For a successor, change the name too. The former phone number is then removed.',
  },
  editContact: { fr: 'Modifier le contact', en: 'Edit the contact' },
  addNote: { fr: 'Ajouter une note', en: 'Add a note' },
  editNote: { fr: 'Modifier la note', en: 'Edit the note' },
  name: contactFields.name.label,
  jobTitle: contactFields.jobTitle.label,
  email: contactFields.email.label,
  phone: contactFields.phone.label,
  main: contactFields.main.label,
  accessAndMail: { fr: 'Accès et courriels', en: 'Access and mail' },
  introduce: { fr: 'Faire une mise en relation', en: 'Make an introduction' },
  allowIntroductions: {
    fr: 'Autoriser ou refuser les mises en relation',
    en: 'Allow or refuse introductions',
  },
  inviteToPage: { fr: 'Inviter dans leur espace', en: 'Invite to their company page' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  archived: { fr: 'Cette organisation n’est plus dans l’annuaire.', en: 'No longer in the directory.' },
  date: { fr: 'Date', en: 'Date' },
  body: { fr: 'Note', en: 'Note' },
  notesAndFollowUps: { fr: 'Notes et rappels', en: 'Notes and follow-ups' },
  noteOptions: { fr: 'Autres options', en: 'More options' },
  dueOn: { fr: 'Date de rappel', en: 'Follow-up date' },
  owner: { fr: 'Confié à', en: 'Owner' },
  wholeTeam: { fr: 'Toute l’équipe', en: 'The whole team' },
  isDone: { fr: 'Le rappel est fait', en: 'The follow-up is done' },
  followUps: { fr: 'Rappels', en: 'Follow-ups' },
  about: { fr: 'Contact concerné', en: 'Related contact' },
  aboutHint: {
    fr: 'Si ce contact est exporté ou supprimé, la note le sera aussi.',
    en: 'If this contact is exported or deleted, the note will be too.',
  },
  invite: { fr: 'Inviter à une enquête', en: 'Invite to a survey' },
  save: { fr: 'Enregistrer', en: 'Save' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  deleteTitle: { fr: 'Supprimer des contacts', en: 'Delete contacts' },
  deleteLead: {
    fr: 'Ces contacts et les notes qui les concernent seront placés dans la corbeille pendant 30 jours.',
    en: 'These contacts and the notes about them will be kept in the bin for 30 days.',
  },
  empty: { fr: 'Aucun contact', en: 'No contacts yet' },
  emptyHint: {
    fr: 'Les personnes à qui vous écrivez. Importez-les avec leur organisation, ou ouvrez une organisation et cliquez sur « Ajouter un contact ».',
    en: 'The people you write to. Import them with their organisation, or open an organisation and press “Add a contact”.',
  },
  importFirst: { fr: 'Reprendre une liste de contacts', en: 'Start from a list of contacts' },
} as const;

export const deletedWords = {
  title: { fr: 'Corbeille', en: 'Bin' },
  lead: {
    fr: 'Les contacts et les notes supprimés sont conservés ici pendant 30 jours.',
    en: 'Deleted contacts and notes are kept here for 30 days.',
  },
  item: { fr: 'élément', en: 'item' },
  text: { fr: 'Contact ou note', en: 'Contact or note' },
  kind: { fr: 'Type', en: 'Type' },
  contact: { fr: 'Contact', en: 'Contact' },
  note: { fr: 'Note', en: 'Note' },
  deletedOn: { fr: 'Date de suppression', en: 'Deleted on' },
  empty: { fr: 'La corbeille est vide', en: 'The bin is empty' },
  emptyHint: {
    fr: 'Les contacts et les notes que vous supprimez apparaissent ici.',
    en: 'The contacts and notes that you delete appear here.',
  },
  restore: { fr: 'Restaurer', en: 'Restore' },
  restoreLead: {
    fr: 'Ces éléments seront de nouveau affichés sur leur page.',
    en: 'These items will be shown on their page again.',
  },
  purge: { fr: 'Supprimer définitivement', en: 'Delete permanently' },
  purgeLead: {
    fr: 'Ces éléments, et les notes liées à ces contacts, ne pourront plus être restaurés.',
    en: 'You will not be able to restore these items, or the notes about these contacts.',
  },
  undo: { fr: 'Annuler', en: 'Undo' },
  noteDeleted: { fr: 'Note supprimée.', en: 'Note deleted.' },
  contactsDeleted: {
    fr: (count: number) => `${counted(count, 'fr', 'contact supprimé', 'contacts supprimés')}.`,
    en: (count: number) => `${counted(count, 'en', 'contact')} deleted.`,
  },
  restored: { fr: 'La suppression est annulée.', en: 'The deletion was undone.' },
  purged: {
    fr: 'La sélection est supprimée définitivement.',
    en: 'The selected items were permanently deleted.',
  },
} as const;

export const contactRefusals = {
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse comme nom@exemple.fr.',
    en: 'Enter an address such as name@example.com.',
  },
  CONTACT_REMOVED: {
    fr: 'Cette adresse a été remplacée, supprimée ou effacée. Retirez-la de votre outil.',
    en: 'This address was replaced, deleted or erased. Remove it from your tool.',
  },
  ADDRESS_TAKEN: {
    fr: 'Un autre contact de cette organisation a déjà cette adresse.',
    en: 'Another contact of this organisation already has this address.',
  },
  CONTACT_EMPTY: {
    fr: 'Saisissez au moins un nom, une adresse ou un téléphone.',
    en: 'Enter at least a name, an e-mail address or a phone number.',
  },
  NOT_IN_BIN: {
    fr: 'Ces éléments ont déjà été restaurés ou supprimés définitivement.',
    en: 'These items have already been restored or deleted permanently.',
  },
  SELECTION_CHANGED: listWords.selectionChanged,
} as const;
