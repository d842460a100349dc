export const organisationWords = {
  title: { fr: 'Types des structures', en: 'Entity types' },
  lead: {
    fr: 'Le type d’une structure détermine les rôles que ses membres peuvent recevoir.',
    en: 'An entity’s type determines which roles its members can have.',
  },
  organisation: { fr: 'Structure', en: 'Entity' },
  kind: { fr: 'Type', en: 'Type' },
  actions: { fr: 'Actions', en: 'Actions' },
} as const;

export const organisationRefusals = {
  IS_MAIN: {
    fr: 'Cette structure est le territoire principal ou l’assemblée principale du site. Renommez-la, ou ajoutez une structure du bon type.',
    en: 'This entity is the site’s main territory or main council. Rename it, or add an entity of the right type.',
  },
  HAS_RECORDS: {
    fr: 'Cette structure a déjà des données liées à son type : annuaire, assemblée, candidature, chiffres ou pages. Ajoutez une structure du bon type.',
    en: 'This entity already has data that depends on its type: a directory, an assembly, an application, figures or pages. Add an entity of the right type.',
  },
  ROLES_DO_NOT_FIT: {
    fr: 'Des membres de cette structure ont un rôle qui n’existe pas pour ce type. Mettez d’abord fin à ces rôles, dans « Utilisateurs et rôles ».',
    en: 'Some members of this entity have a role that is not available for this type of entity. End those roles first, under “Users and roles”.',
  },
  NAME_TAKEN: {
    fr: 'Une structure de ce type porte déjà ce nom. Renommez d’abord l’une des deux.',
    en: 'An entity of this type already has this name. Rename one of them first.',
  },
} as const;
