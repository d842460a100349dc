export const workspaceWords = {
  firstSteps: { fr: 'Pour commencer', en: 'Getting started' },
  stepsDone: {
    fr: (done: number, all: number) => `Étapes terminées : ${done} sur ${all}`,
    en: (done: number, all: number) => `${done} of ${all} steps done`,
  },
  figures: { fr: 'En chiffres', en: 'At a glance' },
  create: { fr: 'Créer', en: 'Create' },
  start: { fr: 'Commencer', en: 'Start' },
  today: { fr: 'Aujourd’hui', en: 'Today' },
  yesterday: { fr: 'Hier', en: 'Yesterday' },
  received: { fr: 'Derniers dépôts', en: 'Latest submissions' },
  community: { fr: 'Dans la communauté', en: 'In the community' },
  decisions: { fr: 'Décisions récentes', en: 'Recent decisions' },
  changes: { fr: 'Activité récente', en: 'Recent activity' },
  noChange: {
    fr: 'Les dernières modifications de votre équipe s’afficheront ici.',
    en: 'Your team’s latest changes will appear here.',
  },
  allSettings: { fr: 'Afficher tous les réglages', en: 'Show all settings' },
  showDescriptions: { fr: 'Afficher les descriptions', en: 'Show descriptions' },
  accountAbout: {
    fr: 'Votre nom, votre adresse électronique, vos connexions et vos clés d’accès.',
    en: 'Your name, email address, sessions and passkeys.',
  },
  journalAbout: {
    fr: 'Qui a fait quoi sur ce site, et la preuve que rien n’a été réécrit.',
    en: 'Who did what on this site, and the proof that nothing was rewritten.',
  },
  users: { fr: 'Utilisateurs et rôles', en: 'Users and roles' },
  usersAbout: {
    fr: 'Invitez un collègue, voyez qui a accès, retirez un accès.',
    en: 'Invite a colleague, see who has access, remove access.',
  },
  addOrganisationAbout: {
    fr: 'Créez un territoire ou une autre organisation sur ce site.',
    en: 'Add a territory or another organisation to this site.',
  },
  correctKindAbout: {
    fr: 'Corrigez une erreur faite à l’ajout d’une organisation.',
    en: 'Correct a mistake made when an organisation was added.',
  },
  renameAbout: {
    fr: 'Changez le nom affiché d’une organisation.',
    en: 'Change the name shown for an organisation.',
  },
  passkeysAbout: {
    fr: 'Validez les clés d’accès, et exigez-en une pour payer ou signer.',
    en: 'Approve passkeys, and require one to pay or sign.',
  },
  functionsAbout: {
    fr: 'Indiquez au public qui fait quoi dans le programme.',
    en: 'Tell the public who does what in the programme.',
  },
} as const;

export const taskVerbs = {
  open: { fr: 'Ouvrir', en: 'Open' },
  review: { fr: 'Examiner', en: 'Review' },
  reply: { fr: 'Répondre', en: 'Reply' },
  write: { fr: 'Rédiger', en: 'Write' },
} as const;

/** The settings that a team needs for its application. It also sees those of the areas that it has switched on. */
export const applicationSettings =
  /^\/(mon-compte|mandats$|site\/(reglages|etat|coordonnees|pages)|territoire\/(perimetre|donnees))/;

/** The groups of the settings page. A setting goes in the first whose pattern matches its path. */
export const settingGroups = [
  {
    paths: /^\/(mon-compte|expertise)/,
    title: { fr: 'Mes informations', en: 'My details' },
  },
  {
    paths: /^\/(site|territoire\/identite)/,
    title: { fr: 'Site et mentions légales', en: 'Site and legal pages' },
  },
  {
    paths: /^\/territoire\/espace-entreprises/,
    title: { fr: 'Adhérents et entreprises', en: 'Members and companies' },
  },
  {
    paths: /^\/(acteurs|territoire|donnees\/)/,
    title: { fr: 'Annuaire et carte', en: 'Directory and map' },
  },
  { paths: /^\/conseil/, title: { fr: 'Assemblée', en: 'Council' } },
  {
    paths: /^\/(mandats|reglages\/en-tete)/,
    title: { fr: 'Utilisateurs et organisations', en: 'Users and organisations' },
  },
  { paths: /^/, title: { fr: 'Administration', en: 'Administration' } },
] as const;
