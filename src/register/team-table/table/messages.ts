import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import type { Counts, Effect } from '#register/actors/fields/change.rules.ts';

export const tableWords = {
  title: { fr: 'Organisations', en: 'Organisations' },
  id: { fr: 'Identifiant de la fiche', en: 'Profile ID' },
  add: { fr: 'Ajouter', en: 'Add' },
  addColumn: { fr: 'Nouvelle colonne', en: 'New column' },
  profileSaved: { fr: 'L’organisation est enregistrée.', en: 'Organisation saved.' },
  import: { fr: 'Importer', en: 'Import' },
  notProvided: { fr: 'Non renseigné', en: 'Not provided' },
  empty: { fr: 'Aucune organisation pour le moment', en: 'No organisations yet' },
  emptyHint: {
    fr: 'Importez votre tableur, ou ajoutez une première organisation.',
    en: 'Import your spreadsheet, or add a first organisation.',
  },

  nameChampions: { fr: 'Nommer champions', en: 'Name as champions' },
  addToMission: { fr: 'Ajouter à une mission', en: 'Add to a mission' },
  askForLetter: { fr: 'Demander une lettre de soutien', en: 'Ask for a letter of support' },
  setNeeds: { fr: 'Modifier les besoins', en: 'Edit the needs' },
  setVisibility: { fr: 'Changer la visibilité', en: 'Change visibility' },
  setValue: { fr: 'Modifier', en: 'Edit' },
  confirm: { fr: 'Confirmer à jour', en: 'Mark as up to date' },
  archive: { fr: 'Archiver', en: 'Archive' },
  restore: { fr: 'Restaurer', en: 'Restore' },
  save: { fr: 'Enregistrer', en: 'Save' },
  setValueTitle: { fr: 'Modifier la sélection', en: 'Edit the selection' },
  otherColumn: { fr: 'Modifier une autre colonne', en: 'Edit another column' },
  column: { fr: 'Colonne', en: 'Column' },
  chooseColumn: { fr: 'Choisir cette colonne', en: 'Choose this column' },
  newSector: { fr: 'Ou un nouveau domaine', en: 'Or a new sector' },
  sectorNameInvalid: {
    fr: 'Saisissez le nom d’un seul domaine, en 100 caractères au plus, sans « ; » ni « | ».',
    en: 'Enter the name of one sector, in 100 characters at most, without “;” or “|”.',
  },
  sectorExists: {
    fr: 'Un domaine porte déjà ce nom, ou presque. Choisissez-le dans la liste.',
    en: 'A sector already has this name, or nearly. Choose it from the list.',
  },
  emptyClears: { fr: 'Laissez vide pour effacer la valeur.', en: 'Leave empty to clear the value.' },
  mode: { fr: 'Que faire de ce choix ?', en: 'What should be done with this choice?' },
  modeAdd: { fr: 'L’ajouter', en: 'Add it' },
  modeRemove: { fr: 'Le retirer', en: 'Remove it' },
  modeReplace: { fr: 'Remplacer les valeurs actuelles', en: 'Replace the current values' },
  confirmTitle: { fr: 'Confirmer que la sélection est à jour', en: 'Mark the selection as up to date' },
  confirmLead: {
    fr: 'La date de mise à jour de ces organisations devient celle du jour. Elles sont retirées de la liste « À revoir », sous l’onglet « Vérifications ».',
    en: 'These organisations are marked as updated today and removed from “To review”, under the “Checks” tab.',
  },
  lookedAt: { fr: 'Ce que vous avez consulté', en: 'What you checked' },
  checkedByTeam: { fr: 'Vérification de l’équipe', en: 'Checked by the team' },
  archiveTitle: { fr: 'Archiver la sélection', en: 'Archive the selection' },
  archiveLead: {
    fr: 'Ces organisations sont retirées du site, des totaux et des exports. Vous pourrez les restaurer.',
    en: 'These organisations are removed from the site, totals and exports. You can restore them later.',
  },
  restoreLead: {
    fr: 'Ces organisations redeviennent publiques.',
    en: 'These organisations become public again.',
  },

  history: { fr: 'Historique', en: 'History' },
  historyLead: {
    fr: (days: number) =>
      `Les 100 dernières modifications faites dans le tableau ou sur la page d’une organisation. Vous pouvez les annuler pendant ${days} jours, sauf pour les cellules modifiées depuis.`,
    en: (days: number) =>
      `The last 100 changes made in the table or on an organisation’s page. You can undo them for ${days} days, except for cells changed since.`,
  },
  noHistory: {
    fr: 'Les modifications faites dans le tableau ou sur la page d’une organisation apparaîtront ici.',
    en: 'Changes made in the table or on an organisation’s page will appear here.',
  },
  when: { fr: 'Date', en: 'Date' },
  who: { fr: 'Auteur', en: 'Author' },
  what: { fr: 'Modification', en: 'Change' },
  changedColumns: {
    fr: (labels: readonly string[]) =>
      `${labels.length > 1 ? 'Colonnes' : 'Colonne'} : ${labels.join(', ')}.`,
    en: (labels: readonly string[]) => `${labels.length > 1 ? 'Columns' : 'Column'}: ${labels.join(', ')}.`,
  },
  undo: { fr: 'Annuler', en: 'Undo' },
  undone: { fr: 'Modification annulée.', en: 'Change undone.' },
  undoneBy: {
    fr: (name: string, when: string) => `Annulée par ${name}, le ${when}.`,
    en: (name: string, when: string) => `Undone by ${name} on ${when}.`,
  },
  skipped: {
    fr: (cells: string) =>
      `Ces cellules n’ont pas été rétablies, car elles ont été modifiées depuis : ${cells}.`,
    en: (cells: string) => `These cells were not restored because they have since been edited: ${cells}.`,
  },
  andMore: {
    fr: (count: number) => `et ${counted(count, 'fr', 'autre')}`,
    en: (count: number) => `and ${counted(count, 'en', 'other')}`,
  },
  blank: { fr: '(vide)', en: '(empty)' },
  nothingChanged: { fr: 'Rien n’a changé.', en: 'Nothing changed.' },
  notSavedFor: {
    fr: (names: string) => `Non enregistré pour : ${names}.`,
    en: (names: string) => `Not saved for: ${names}.`,
  },
  notSaved: {
    fr: (count: number) => `${counted(count, 'fr', 'cellule non enregistrée', 'cellules non enregistrées')}.`,
    en: (count: number) => `${counted(count, 'en', 'cell')} not saved.`,
  },
} as const;

const effectNouns: Readonly<Record<Effect, Said<readonly [string, string]>>> = {
  edited: { fr: ['cellule modifiée', 'cellules modifiées'], en: ['cell changed', 'cells changed'] },
  added: {
    fr: ['organisation ajoutée', 'organisations ajoutées'],
    en: ['organisation added', 'organisations added'],
  },
  archived: {
    fr: ['organisation archivée', 'organisations archivées'],
    en: ['organisation archived', 'organisations archived'],
  },
  restored: {
    fr: ['organisation restaurée', 'organisations restaurées'],
    en: ['organisation restored', 'organisations restored'],
  },
  confirmed: {
    fr: ['organisation confirmée à jour', 'organisations confirmées à jour'],
    en: ['organisation marked as up to date', 'organisations marked as up to date'],
  },
  contactAdded: { fr: ['contact ajouté', 'contacts ajoutés'], en: ['contact added', 'contacts added'] },
  noteAdded: { fr: ['note ajoutée', 'notes ajoutées'], en: ['note added', 'notes added'] },
  contactEdited: { fr: ['contact modifié', 'contacts modifiés'], en: ['contact edited', 'contacts edited'] },
  noteEdited: { fr: ['note modifiée', 'notes modifiées'], en: ['note edited', 'notes edited'] },
  contactDeleted: {
    fr: ['contact supprimé', 'contacts supprimés'],
    en: ['contact deleted', 'contacts deleted'],
  },
  noteDeleted: { fr: ['note supprimée', 'notes supprimées'], en: ['note deleted', 'notes deleted'] },
  membershipChanged: {
    fr: ['adhésion d’organisation modifiée', 'adhésions d’organisations modifiées'],
    en: ['organisation membership changed', 'organisation memberships changed'],
  },
};

/** « 3 cellules modifiées, 1 organisation ajoutée. » */
export function countsText(counts: Counts, lang: Lang): string {
  const parts = Object.entries(effectNouns).flatMap(([effect, nouns]) => {
    const count = counts[effect as Effect];
    return count ? [counted(count, lang, ...nouns[lang])] : [];
  });
  return parts.length === 0 ? tableWords.nothingChanged[lang] : `${parts.join(', ')}.`;
}

export const cellFaults = {
  CHANGED: {
    fr: (name: string | null, value: string) =>
      `${name ?? 'Quelqu’un'} a ${value ? `saisi « ${value} » dans` : 'vidé'} cette cellule entre-temps.`,
    en: (name: string | null, value: string) =>
      `${name ?? 'Someone'} ${value ? `changed this cell to “${value}”` : 'emptied this cell'} in the meantime.`,
  },
  NO_VALUE: editWords.noValue,
  AMBIGUOUS: { fr: 'Cette valeur peut se lire de deux façons.', en: 'This value can be read in two ways.' },
  ROW_GONE: {
    fr: 'Cette organisation a été archivée ou fusionnée entre-temps.',
    en: 'This organisation was archived or merged in the meantime.',
  },
  COLUMN_GONE: {
    fr: 'Cette colonne a été supprimée ou n’est pas modifiable.',
    en: 'This column was removed or cannot be edited.',
  },
  REPEATED: { fr: 'Cette cellule figure deux fois dans la saisie.', en: 'This cell was entered twice.' },
  NAME_REQUIRED: {
    fr: 'Saisissez un nom pour ajouter cette organisation.',
    en: 'Enter a name to add this organisation.',
  },
  KIND_REQUIRED: {
    fr: 'Choisissez un type pour ajouter cette organisation.',
    en: 'Choose a type to add this organisation.',
  },
  known: (state: 'listed' | 'archived' | 'left', name: string): Said =>
    ({
      listed: {
        fr: `« ${name} » a déjà ce nom ou ce SIREN. S’il s’agit d’une autre organisation, utilisez le bouton « Ajouter ».`,
        en: `An existing organisation, “${name}”, has the same name or SIREN. If this is a different organisation, use the “Add” button.`,
      },
      archived: {
        fr: `« ${name} » est dans les archives : restaurez cette organisation.`,
        en: `“${name}” is in the archive: restore it.`,
      },
      left: {
        fr: `« ${name} » a demandé à ne plus figurer dans l’annuaire.`,
        en: `“${name}” asked to be removed from the directory.`,
      },
    })[state],
} as const;

export const tableRefusals = {
  SELECTION_CHANGED: {
    fr: 'La sélection a été modifiée entre-temps. Vérifiez-la, puis validez à nouveau.',
    en: 'The selection was changed in the meantime. Check it, then submit again.',
  },
} as const;
