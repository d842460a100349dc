import { counted } from '#kit/base/grammar.ts';

export const campaignWords = {
  announce: { fr: 'Annoncer la candidature', en: 'Announce the application' },
  edit: { fr: 'Modifier la page', en: 'Edit the page' },
  editLead: {
    fr: 'Une page à partager pour rassembler des soutiens. Vous la verrez avant de la publier.',
    en: 'A page to share, to gather support. You will see it before you publish it.',
  },
  pitch: { fr: 'La candidature en une ou deux phrases', en: 'The application in a sentence or two' },
  why: { fr: 'Pourquoi ce territoire', en: 'Why this territory' },
  whyHint: {
    fr: 'Deux ou trois paragraphes courts, un par atout.',
    en: 'Two or three short paragraphs, one for each strength.',
  },
  hashtag: { fr: 'Hashtag', en: 'Hashtag' },
  showsPlan: { fr: 'Montrer le projet', en: 'Show the project' },
  showsPlanHint: {
    fr: 'L’ambition, les actions, l’équipe, le lieu et qui paie. La page d’accueil reprend l’ambition et les actions. Un financeur qui n’a rien promis n’est pas nommé, sauf si vous l’avez choisi dans le plan.',
    en: 'The ambition, the actions, the team, the building and who pays. The home page repeats the ambition and the actions. A funder who has pledged nothing is not named, unless you chose so in the plan.',
  },
  blocks: { fr: 'À reprendre de l’annuaire public', en: 'From the public directory' },
  indicators: { fr: 'Chiffres du dossier à publier', en: 'Figures from the application to publish' },
  indicatorsHint: {
    fr: 'Chacun est publié avec sa source et sa date.',
    en: 'Each is published with its source and date.',
  },
  takesOffers: {
    fr: 'Afficher le bouton « Soutenir la candidature »',
    en: 'Show the “Support this application” button',
  },
  takesOffersHint: {
    fr: 'Toute organisation pourra proposer sa lettre. Vous l’acceptez ou la refusez.',
    en: 'Any organisation can then offer a letter, which you accept or decline.',
  },
  takesPersonal: {
    fr: 'Recueillir aussi les soutiens à titre personnel',
    en: 'Also let people support it in their own name',
  },
  takesPersonalHint: {
    fr: 'Chacun confirme son adresse par courriel. Ils sont comptés à part, et jamais nommés.',
    en: 'Each confirms their address by email. They are counted apart, and never named.',
  },
  more: { fr: 'Version anglaise et crédit de l’image', en: 'English version and picture credit' },
  pitchEn: {
    fr: 'La candidature en une ou deux phrases, en anglais',
    en: 'The application in a sentence or two, in English',
  },
  whyEn: { fr: 'Pourquoi ce territoire, en anglais', en: 'Why this territory, in English' },
  removePicture: { fr: 'Retirer l’image actuelle', en: 'Remove the current picture' },
  showPreview: { fr: 'Voir l’aperçu', en: 'Preview' },
  isPrivate: {
    fr: 'Cette page n’est pas publiée. Seul ce que vous voyez ci-dessous le sera : le reste du dossier reste privé.',
    en: 'This page is not published. Only what you see below will be: the rest of the application stays private.',
  },
  hasChanges: {
    fr: 'L’aperçu ci-dessous contient des modifications qui ne sont pas encore publiées.',
    en: 'The preview below has changes that are not published yet.',
  },
  isPublic: {
    fr: 'Cette page est publiée. Les soutiens qui ont donné leur accord s’y ajoutent à mesure.',
    en: 'This page is published. Supporters who agree are added as they come.',
  },
  leadPublishes: {
    fr: 'Demandez à la personne responsable du territoire de la publier.',
    en: 'Ask the territory’s lead to publish it.',
  },
  publish: { fr: 'Publier la page', en: 'Publish the page' },
  unpublish: { fr: 'Dépublier la page', en: 'Unpublish the page' },
  view: { fr: 'Voir la page publique', en: 'View the public page' },
  publicModel: { fr: 'Modèle de lettre proposé aux visiteurs', en: 'Model letter offered to visitors' },
  labelled: { fr: 'Label obtenu', en: 'Label granted' },
  kicker: { fr: (call: string) => `Candidature · ${call}`, en: (call: string) => `Application · ${call}` },
  carrier: { fr: (name: string) => `Portée par ${name}`, en: (name: string) => `Led by ${name}` },
  figures: { fr: 'Chiffres clés', en: 'Key figures' },
  champions: { fr: 'Nos champions', en: 'Our champions' },
  map: { fr: 'Carte des entreprises', en: 'Map of companies' },
  allChampions: { fr: 'Tous les champions', en: 'All the champions' },
  sources: { fr: 'Définitions et sources', en: 'Definitions and sources' },
  supporters: { fr: 'Ils soutiennent la candidature', en: 'Our supporters' },
  supporterCount: {
    fr: (count: number) => counted(count, 'fr', 'soutien'),
    en: (count: number) => counted(count, 'en', 'supporter'),
  },
  join: { fr: 'Ajoutez votre soutien', en: 'Add your support' },
  joinText: {
    fr: 'Entreprise, école, laboratoire, collectivité : votre lettre compte. Le modèle est prêt, et aucun compte n’est nécessaire.',
    en: 'Company, school, laboratory or council: your letter counts. A template is ready, and you need no account.',
  },
  share: { fr: 'Faites connaître la candidature', en: 'Spread the word' },
} as const;

export const campaignRefusals = {
  HASHTAG_INVALID: {
    fr: 'Saisissez un seul mot, sans espace ni ponctuation, par exemple #ArmorTech.',
    en: 'Enter one word without spaces or punctuation, for example #ArmorTech.',
  },
  PREVIEW_STALE: {
    fr: 'La page a changé depuis votre aperçu. Relisez-la, puis publiez.',
    en: 'The page has changed since your preview. Check it, then publish.',
  },
} as const;
