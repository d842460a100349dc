export const actorWords = {
  title: { fr: 'Acteurs', en: 'Organisations' },
  description: {
    fr: 'L’annuaire, dans l’ordre d’ajout. L’équipe du territoire voit aussi ses colonnes privées et les acteurs archivés.',
    en: 'The directory, in order of entry. The territory’s team also sees its private columns and archived organisations.',
  },
  removal: {
    fr: 'Archive l’acteur. Pour le restaurer, envoyez {"archived": false} par PATCH.',
    en: 'Archives the organisation. To restore it, send {"archived": false} with PATCH.',
  },
  q: { fr: 'Recherche, comme dans l’annuaire', en: 'Search, as in the directory' },
  kind: { fr: 'Type d’acteur', en: 'Type of organisation' },
  layer: { fr: 'Couche', en: 'Layer' },
  sector: { fr: 'Code d’un domaine', en: 'Code of a sector' },
  commune: { fr: 'Code INSEE de la commune', en: 'INSEE code of the town' },
  siren: { fr: 'Numéro SIREN', en: 'SIREN number' },
  archived: {
    fr: 'true : les acteurs archivés, pour l’équipe',
    en: 'true: the archived organisations, for the team',
  },
} as const;

/** These replace the form's sentences where those speak of its controls. */
export const actorRefusals = {
  CODE_UNKNOWN: { fr: 'Ce code n’existe pas.', en: 'There is no such code.' },
  ARCHIVED_ALONE: {
    fr: 'Les acteurs archivés ne se filtrent que par SIREN.',
    en: 'Archived organisations can only be filtered by SIREN.',
  },
  RESTORE_FIRST: {
    fr: 'Cet acteur est archivé. Ajoutez "archived": false pour le restaurer.',
    en: 'This organisation is archived. Add "archived": false to restore it.',
  },
  ALREADY_LISTED: {
    fr: '« {text} » a déjà ce nom ou ce SIREN. Modifiez sa fiche, ou ajoutez "distinct": true.',
    en: '“{text}” already has this name or SIREN. Edit it, or add "distinct": true.',
  },
  ALREADY_ARCHIVED: {
    fr: '« {text} » a ce nom ou ce SIREN et est archivé. Restaurez sa fiche, ou ajoutez "distinct": true.',
    en: '“{text}” has this name or SIREN and is archived. Restore it, or add "distinct": true.',
  },
} as const;

export const columnWords = {
  title: { fr: 'Colonnes', en: 'Columns' },
  description: {
    fr: 'Les colonnes ajoutées par le territoire, avec leur clé. Seule son équipe voit les colonnes privées.',
    en: 'The columns that the territory added, with their keys. Only its team sees the private ones.',
  },
} as const;
