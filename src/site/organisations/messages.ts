export const organisationWords = {
  title: { fr: 'Types des organisations', en: 'Organisation types' },
  lead: {
    fr: 'Le type d’une organisation détermine les rôles que ses membres peuvent recevoir.',
    en: 'An organisation’s type determines which roles its members can have.',
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  kind: { fr: 'Type', en: 'Type' },
  actions: { fr: 'Actions', en: 'Actions' },
} as const;

export const organisationRefusals = {
  IS_MAIN: {
    fr: 'Cette organisation est le territoire principal ou l’assemblée principale du site. Renommez-la, ou ajoutez une organisation du bon type.',
    en: 'This organisation is the site’s main territory or main council. Rename it, or add an organisation of the right type.',
  },
  HAS_RECORDS: {
    fr: 'Cette organisation a déjà des données liées à son type : annuaire, assemblée, candidature, chiffres ou pages. Créez un compte d’organisation du bon type.',
    en: 'This organisation already has data that depends on its type: a directory, an assembly, an application, figures or pages. Create an organisation account of the right type.',
  },
  ROLES_DO_NOT_FIT: {
    fr: 'Des membres de cette organisation ont un rôle qui n’existe pas pour ce type. Mettez d’abord fin à ces rôles, dans « Utilisateurs et rôles ».',
    en: 'Some members of this organisation have a role that is not available for this type of organisation. End those roles first, under “Users and roles”.',
  },
  NAME_TAKEN: {
    fr: 'Une organisation de ce type porte déjà ce nom. Renommez d’abord l’une des deux.',
    en: 'An organisation of this type already has this name. Rename one of them first.',
  },
} as const;
