export const actorWords = {
  title: { fr: 'Acteurs', en: 'Organisations' },
  description: {
    fr: 'L’annuaire, dans l’ordre d’ajout. L’équipe du territoire voit aussi ses colonnes privées et les acteurs archivés.',
    en: 'The directory, in the order organisations were added. The territory’s team also sees its private columns and archived organisations.',
  },
  removal: {
    fr: 'Archive l’acteur. Pour le restaurer, envoyez {"archived": false} par PATCH.',
    en: 'Archives the organisation. To restore it, send {"archived": false} with PATCH.',
  },
  reference: { fr: 'Id ou slug d’un acteur', en: 'Id or slug of an organisation' },
  q: { fr: 'Recherche, comme dans l’annuaire', en: 'Search, as in the directory' },
  kind: { fr: 'Type d’acteur', en: 'Type of organisation' },
  layer: { fr: 'Couche', en: 'Layer' },
  sector: { fr: 'Code d’un domaine', en: 'Code of a sector' },
  commune: { fr: 'Code INSEE de la commune', en: 'INSEE code of the town' },
  need: {
    fr: 'Un besoin en cours. Pour l’équipe, ceux qui lui sont réservés comptent aussi',
    en: 'A current need. For the team, team-only needs count too',
  },
  country: {
    fr: 'Code ISO d’un pays où il cherche des partenaires, comme DE',
    en: 'ISO code of a country in which it seeks partners, such as DE',
  },
  stage: { fr: 'Stade de financement, déclaré ou atteint', en: 'Funding stage, declared or reached' },
  siren: { fr: 'Numéro SIREN', en: 'SIREN number' },
  visibility: {
    fr: 'public : exactement ce que reçoit un visiteur ; team : ceux que seule l’équipe voit. Sans ce filtre, l’équipe reçoit les deux',
    en: 'public: exactly what a visitor gets; team: those that only the team sees. Without it, the team gets both',
  },
  archived: {
    fr: 'true : les acteurs archivés, pour l’équipe',
    en: 'true: returns archived organisations (team only)',
  },
} as const;

/** These replace the form's sentences where those speak of its controls. */
export const actorRefusals = {
  CODE_UNKNOWN: { fr: 'Ce code n’existe pas.', en: 'There is no such code.' },
  ACTOR_UNKNOWN: {
    fr: 'Aucun acteur de l’annuaire de ce territoire n’a cet id ou ce slug.',
    en: 'No organisation listed in this territory has this id or slug.',
  },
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

export const factWords = {
  title: { fr: 'Levées de fonds et chiffres', en: 'Funding and figures' },
  description: {
    fr: 'Chaque donnée a sa source et sa date. Seule l’équipe du territoire voit les données confidentielles. Une donnée corrigée reçoit un nouvel id, et l’ancien id renvoie vers le nouveau.',
    en: 'Each entry has a source and a date. Only the territory’s team can see confidential entries. A corrected entry gets a new id, and the old id points to it.',
  },
  removal: { fr: 'Retire la donnée.', en: 'Withdraws the entry.' },
  type: { fr: 'Type de donnée', en: 'Type of entry' },
  year: { fr: 'Année', en: 'Year' },
} as const;

export const factRefusals = {
  ALREADY_DONE: {
    fr: 'Ce chiffre est déjà enregistré, avec la même source.',
    en: 'This figure is already stored, with the same source.',
  },
  NOT_FOR_TYPE: {
    fr: 'Ce champ ne s’applique pas à ce type de donnée.',
    en: 'This field does not apply to this type of entry.',
  },
} as const;

export const contactWords = {
  title: { fr: 'Contacts', en: 'Contacts' },
  description: { fr: 'Réservé à l’équipe du territoire.', en: 'For the territory’s team only.' },
  removal: { fr: 'Supprime le contact et ses notes.', en: 'Deletes the contact and the notes about them.' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
} as const;

export const membershipWords = {
  title: { fr: 'Adhésions', en: 'Memberships' },
  description: contactWords.description,
  removal: { fr: 'Supprime l’adhésion.', en: 'Deletes the membership.' },
  year: factWords.year,
  member: { fr: 'Nom ou SIREN de l’adhérent', en: 'The member’s name or SIREN' },
  paid: { fr: 'Cotisation payée : true ou false', en: 'Dues paid: true or false' },
} as const;
