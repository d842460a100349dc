/** Words of the frame and of the refusals that belong to no module. */
export const frameWords = {
  skip: { fr: 'Aller au contenu', en: 'Skip to content' },
  mainNav: { fr: 'Navigation principale', en: 'Main navigation' },
  breadcrumb: { fr: 'Fil d’Ariane', en: 'Breadcrumb' },
  moreActions: { fr: 'Autres actions', en: 'More actions' },
  tabs: { fr: 'Onglets', en: 'Tabs' },
  signIn: { fr: 'Se connecter', en: 'Sign in' },
  signOut: { fr: 'Se déconnecter', en: 'Sign out' },
  actingAs: { fr: 'Connecté en tant que', en: 'Signed in as' },
  noMandate: { fr: 'sans rôle actif', en: 'no active role' },
  workspace: { fr: 'Mon espace', en: 'My workspace' },
  settings: { fr: 'Réglages', en: 'Settings' },
  workspaceNav: { fr: 'Menu de travail', en: 'Workspace menu' },
  viewSite: { fr: 'Voir le site', en: 'View site' },
  tools: { fr: 'Outils', en: 'Tools' },
  account: { fr: 'Mon compte', en: 'My account' },
  waiting: { fr: 'en attente', en: 'waiting' },
  demo: {
    fr: 'Données d’exemple : les personnes numérotées et les répétitions sont inventées, même quand un organisme réel y agit. Chaque fait historique a sa source.',
    en: 'Example data: rehearsals and names marked “fictif” or “fictive” are invented, even where a real body acts in them. Each historical fact has a source.',
  },
  mailHeldDetail: {
    fr: 'Seul l’administrateur du site peut rétablir leur envoi.',
    en: 'Only the site’s administrator can turn it back on.',
  },
  mailHeld: { fr: 'Ce site n’envoie pas les e-mails', en: 'This site is not sending email' },
  automaticMailHeld: {
    fr: 'Site restauré : les e-mails antérieurs et automatiques sont en attente',
    en: 'Restored site: earlier and automatic emails are on hold',
  },
  exampleMark: { fr: 'Site d’exemple', en: 'Example site' },
  testCopy: { fr: 'Copie d’essai du site', en: 'Test copy of the site' },
  demoShort: { fr: 'Données d’exemple, en partie fictives', en: 'Example data, partly fictitious' },
  playStory: { fr: 'Suivre une candidature en dix minutes', en: 'Play an application in ten minutes' },
  enterAs: { fr: 'Entrer comme…', en: 'Enter as…' },
  licence: { fr: 'Totem · Logiciel libre, licence EUPL-1.2', en: 'Totem · Free software, EUPL-1.2 licence' },
  socialLinks: { fr: 'Réseaux sociaux', en: 'Social networks' },
  openData: { fr: 'Données ouvertes', en: 'Open data' },
  journal: { fr: 'Journal des actes', en: 'Audit log' },
  credentials: { fr: 'Vérifier une attestation', en: 'Check a credential' },
  accessibility: { fr: 'Accessibilité', en: 'Accessibility' },
  accessibilityIs: { fr: 'Accessibilité :', en: 'Accessibility:' },
  contact: { fr: 'Contact', en: 'Contact' },
  legal: { fr: 'Mentions légales', en: 'Legal notice' },
  privacy: { fr: 'Données personnelles', en: 'Privacy' },
  joinCommunity: { fr: 'Rejoindre la communauté', en: 'Join the community' },
  yourRights: { fr: 'Vos droits', en: 'Your rights' },
  sources: { fr: 'Sources', en: 'Sources' },
  saved: { fr: 'Vos modifications sont enregistrées.', en: 'Your changes have been saved.' },
  answered: { fr: 'Votre réponse est enregistrée.', en: 'Your answer has been saved.' },
  recorded: { fr: 'C’est enregistré.', en: 'Saved.' },
  signedOut: { fr: 'Votre session est fermée.', en: 'You have signed out.' },
  pdfCut: {
    fr: 'Le fichier est enregistré, mais ce PDF est incomplet et risque de ne pas s’ouvrir. Remplacez-le.',
    en: 'The file is saved, but this PDF is incomplete and may not open. Replace it.',
  },
  pdfEncrypted: {
    fr: 'Le fichier est enregistré, mais ce PDF est protégé. S’il demande un mot de passe, remplacez-le.',
    en: 'The file is saved, but this PDF is protected. If it asks for a password, replace it.',
  },
  faultsTitle: { fr: 'À corriger avant de continuer', en: 'There is a problem' },
  errorPrefix: { fr: 'Erreur :', en: 'Error:' },
  NOT_FOUND: {
    fr: 'Cette page n’existe pas, ou vous n’y avez pas accès.',
    en: 'This page does not exist, or you do not have access to it.',
  },
  FORBIDDEN: {
    fr: 'Votre rôle ne permet pas cette action. Retrouvez vos outils dans « Mon espace ».',
    en: 'Your role does not allow this. Your tools are in "My workspace".',
  },
  SIGN_IN_FIRST: { fr: 'Connectez-vous d’abord.', en: 'Sign in first.' },
  METHOD_NOT_ALLOWED: {
    fr: 'Cette action n’est pas possible depuis ce lien.',
    en: 'This action is not available from this link.',
  },
  BODY_TOO_LARGE: {
    fr: 'Votre envoi est trop volumineux. Rien n’a été enregistré. Réduisez sa taille, puis recommencez.',
    en: 'Your submission is too large. Nothing was saved. Reduce its size and try again.',
  },
  BODY_UNREADABLE: {
    fr: 'Le formulaire envoyé est illisible. Rien n’a été enregistré ; revenez en arrière et recommencez.',
    en: 'The form could not be read. Nothing was saved; go back and try again.',
  },
  WRONG_ORIGIN: {
    fr: 'La demande vient d’un autre site : elle a été refusée pour votre sécurité.',
    en: 'This request was blocked for your security because it came from another site.',
  },
  TOO_MANY_REQUESTS: {
    fr: 'Trop de demandes viennent de votre réseau. Rien n’a été enregistré.',
    en: 'Too many requests have been sent from your network. Nothing was saved.',
  },
  MEMORY_SHORT: {
    fr: 'Le serveur manque de mémoire pour cette demande. Aucune donnée n’est perdue. Réessayez dans une minute ; si cela se répète, l’hébergeur du site doit lui donner plus de mémoire.',
    en: 'The server does not have enough memory for this request. No data was lost. Try again in a minute; if it happens again, the site’s host needs to give it more memory.',
  },
  FAILED: {
    fr: 'Une erreur est survenue sur le serveur. Aucune modification partielle n’a été enregistrée.',
    en: 'Something went wrong on the server. No partial changes were saved.',
  },
  reference: { fr: 'Référence à communiquer :', en: 'Reference to quote:' },
  backHome: { fr: 'Revenir à l’accueil', en: 'Back to the home page' },
  REQUIRED: { fr: 'Ce champ est à remplir.', en: 'This field is required.' },
} as const;

export const stopTitles = {
  NOT_FOUND: { fr: 'Page introuvable', en: 'Page not found' },
  FORBIDDEN: { fr: 'Non autorisé', en: 'Not allowed' },
  SIGN_IN_FIRST: { fr: 'Connexion nécessaire', en: 'Sign-in needed' },
  METHOD_NOT_ALLOWED: { fr: 'Demande impossible', en: 'Request not possible' },
  BODY_TOO_LARGE: { fr: 'Envoi trop volumineux', en: 'Submission too large' },
  BODY_UNREADABLE: { fr: 'Envoi illisible', en: 'Unreadable request' },
  WRONG_ORIGIN: { fr: 'Demande refusée', en: 'Request refused' },
  TOO_MANY_REQUESTS: { fr: 'Trop de demandes', en: 'Too many requests' },
  MEMORY_SHORT: { fr: 'Mémoire insuffisante', en: 'Not enough memory' },
  FAILED: { fr: 'Une erreur est survenue', en: 'Something went wrong' },
} as const;

/** The RGAA sets the French words. */
export const accessibilityLevels = {
  none: { fr: 'non conforme', en: 'not compliant' },
  partial: { fr: 'partiellement conforme', en: 'partially compliant' },
  full: { fr: 'totalement conforme', en: 'fully compliant' },
} as const;
