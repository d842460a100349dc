import { de } from '#kit/base/grammar.ts';

/** Words of the set-up, identity and settings forms. */
export const settingsWords = {
  setUp: { fr: 'Installer votre site', en: 'Set up your site' },
  setUpLead: { fr: 'Vous pourrez tout modifier ensuite.', en: 'You can change all of this later.' },
  moreOptions: { fr: 'Logo, couleur et autres options', en: 'Logo, colour and other options' },
  otherTexts: { fr: 'Slogan et libellé de l’accueil', en: 'Tagline and home page label' },
  create: { fr: 'Créer le site', en: 'Create the site' },
  linkClosed: { fr: 'Ce lien d’installation n’est plus valable', en: 'This set-up link is no longer valid' },
  home: { fr: 'Accueil', en: 'Home' },
  personName: { fr: 'Votre nom', en: 'Your name' },
  email: { fr: 'Votre adresse électronique', en: 'Your e-mail address' },
  emailHint: {
    fr: 'Cette adresse sert à vous connecter. Si le site n’envoie pas de courriel, la page de connexion dit comment obtenir votre lien.',
    en: 'You will use this address to sign in. If the site sends no mail, the sign-in page says how to get your link.',
  },
  runs: { fr: 'Sur quoi venez-vous travailler ?', en: 'What have you come to work on?' },
  application: { fr: 'Une candidature à un label', en: 'An application for a label' },
  applicationHint: {
    fr: 'Le dossier, le projet, les soutiens et la présentation. L’annuaire et le site sont compris.',
    en: 'The answers, the project, the supporters and the talk. The directory and the site are included.',
  },
  territory: { fr: 'Un territoire : annuaire et adhérents', en: 'A territory: directory and members' },
  territoryHint: {
    fr: 'Le quotidien d’une association : cotisations, événements, envois.',
    en: 'An association’s daily work: dues, events, mailings.',
  },
  programme: { fr: 'Un programme : labels et financements', en: 'A programme: labels and funding' },
  programmeHint: {
    fr: 'Vous publiez les appels et instruisez les dossiers des candidats.',
    en: 'You publish the calls and review the applications.',
  },
  council: { fr: 'Un conseil : séances et votes', en: 'A council: meetings and votes' },
  councilHint: {
    fr: 'Vous tenez le secrétariat de l’assemblée d’une collectivité.',
    en: 'You are the clerk of a local authority’s council.',
  },
  programmeAreas: { fr: 'Que fait votre programme ?', en: 'What does your programme do?' },
  areas: { fr: 'De quoi avez-vous besoin ?', en: 'What do you need?' },
  areasHint: {
    fr: 'Décochez ce que vous n’utilisez pas. Ce choix vaut pour tous les territoires du site.',
    en: 'Untick what you do not use. This applies to every territory on the site.',
  },
  names: { fr: 'Vos organisations', en: 'Your organisations' },
  namesHint: {
    fr: 'Une organisation est créée pour chaque case cochée, avec un rôle pour vous. Si vous laissez son nom vide, le nom du site est utilisé.',
    en: 'An organisation is created for each box you tick, and you are given a role in it. If you leave its name blank, the site’s name is used.',
  },
  partners: { fr: 'Nommer les partenaires du programme', en: 'Name the programme’s partners' },
  territoryName: { fr: 'Nom du territoire', en: 'Name of the territory' },
  programmeName: { fr: 'Nom du programme', en: 'Name of the programme' },
  councilName: { fr: 'Nom du conseil', en: 'Name of the council' },
  authorityName: { fr: 'Autorité qui décide du label', en: 'Authority that awards the label' },
  operatorName: { fr: 'Opérateur des financements', en: 'Funding operator' },
  fundManagerName: { fr: 'Gestionnaire de fonds', en: 'Fund manager' },
  perimeter: { fr: 'Périmètre du territoire', en: 'Area covered by the territory' },
  perimeterHint: {
    fr: 'Le plus souvent votre métropole ou votre agglomération, comme « Brest Métropole ». Totem y compte les entreprises, et le compare aux autres. Vous pouvez nommer plusieurs intercommunalités, communes ou départements, un par ligne.',
    en: 'Usually your urban area, such as “Brest Métropole”. Totem counts its companies, and compares it with the others. You can name several groups of towns, towns or départements, one per line.',
  },
  abroad: { fr: 'Votre communauté est hors de France', en: 'Your community is outside France' },
  timeZone: { fr: 'Fuseau horaire', en: 'Time zone' },
  timeZoneHint: {
    fr: 'Utilisé sur tout le site pour les heures de séance et les échéances.',
    en: 'Used across the site for meeting times and deadlines.',
  },
  zoneChange: {
    fr: 'Si vous changez de fuseau, les événements sur la journée gardent leur date, et les appels leur jour et leur heure de clôture. Les heures des séances et de l’historique sont converties. Aucun courriel n’est envoyé.',
    en: 'If you change the time zone, all-day events keep their dates, and calls keep their closing day and time. The times of meetings and of past actions are converted. No e-mail is sent.',
  },
  keepEventHours: {
    fr: 'En changeant de fuseau, garder les heures des événements',
    en: 'When the zone changes, keep the times of events',
  },
  keepEventHoursHint: {
    fr: 'Un événement à 18:00 reste à 18:00. Sinon, son heure est convertie.',
    en: 'An event at 18:00 stays at 18:00. Otherwise its time is converted.',
  },
  name: { fr: 'Nom du site', en: 'Name of the site' },
  hidesName: { fr: 'Masquer le nom à côté du logo', en: 'Hide the name beside the logo' },
  hidesNameHint: { fr: 'Si le logo contient déjà le nom.', en: 'If the logo already has the name in it.' },
  inFooter: { fr: 'Adresse et réseaux sociaux', en: 'Address and social networks' },
  address: { fr: 'Adresse postale', en: 'Postal address' },
  addressHint: {
    fr: 'Elle figure au bas de chaque page. À défaut, le site principal affiche celle de ses coordonnées.',
    en: 'It appears at the bottom of every page. Without it, the main site shows the one in its contact details.',
  },
  signature: { fr: 'Slogan', en: 'Tagline' },
  signatureHint: {
    fr: 'Une devise ou un hashtag, affiché sous le nom du site.',
    en: 'A motto or hashtag, shown under the site name.',
  },
  colour: { fr: 'Couleur', en: 'Colour' },
  colourHint: { fr: 'Par exemple #0b5c8a.', en: 'For example #0b5c8a.' },
  pickColour: { fr: 'Choisir dans la palette', en: 'Pick from the palette' },
  useShade: { fr: 'Utiliser cette teinte plus foncée', en: 'Use this darker shade' },
  linksHint: {
    fr: 'LinkedIn, Instagram, WhatsApp… Une adresse par ligne. Elles figurent au bas de chaque page.',
    en: 'LinkedIn, Instagram, WhatsApp… One address per line. They appear at the bottom of every page.',
  },
  logo: { fr: 'Logo', en: 'Logo' },
  logoHint: {
    fr: 'PNG ou JPEG de 40 Mo au plus, ou SVG de 500 ko.',
    en: 'PNG or JPEG up to 40 MB, or SVG up to 500 kB.',
  },
  removeLogo: { fr: 'Retirer le logo actuel', en: 'Remove the current logo' },
  homeLabel: { fr: 'Libellé de l’accueil dans le menu', en: 'Home page label in the menu' },
  identity: { fr: 'Couleur et logo', en: 'Colour and logo' },
  settings: { fr: 'Activités et fuseau horaire', en: 'Activities and time zone' },
  settingsLead: {
    fr: 'Ce que vous décochez disparaît des menus et du site public. Aucune donnée n’est effacée : tout revient quand vous recochez la case. Les fichiers déjà publiés restent accessibles à leur adresse.',
    en: 'What you untick leaves the menus and the public site. Nothing is deleted: it all comes back when you tick the box again. Files already published stay available at their address.',
  },
  becomesRoot: {
    fr: (name: string) => `La page d’accueil du site sera celle ${de(name)}.`,
    en: (name: string) => `The site will use the home page of ${name}.`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

/** The box of each area, and its hint. */
export const areaWords = {
  labels: {
    fr: ['Labels', 'Appels à candidatures, instruction, jury et décisions.'],
    en: ['Labels', 'Calls for applications, review, jury and decisions.'],
  },
  funding: {
    fr: ['Financements', 'Fonds, appels à projets, aides et paiements.'],
    en: ['Funding', 'Funds, funding calls, awards and payments.'],
  },
  international: {
    fr: ['International', 'Hubs, concours et missions à l’étranger.'],
    en: ['International', 'Hubs, competitions and missions abroad.'],
  },
  members: {
    fr: ['Adhérents', 'Adhésions, cotisations et relances.'],
    en: ['Members', 'Memberships, dues and reminders.'],
  },
  surveys: {
    fr: ['Enquête annuelle', 'Un questionnaire envoyé chaque année aux entreprises.'],
    en: ['Annual survey', 'A questionnaire sent to companies each year.'],
  },
  events: {
    fr: ['Événements', 'Agenda public, inscriptions et présences.'],
    en: ['Events', 'Public calendar, registration and attendance.'],
  },
  champions: {
    fr: ['Champions', 'Sélections d’entreprises et leur vitrine.'],
    en: ['Champions', 'Selections of companies and their showcase.'],
  },
  places: {
    fr: [
      'Appels et missions',
      'Vos appels pour un salon, un palmarès ou un prix, et vos missions à l’étranger.',
    ],
    en: ['Calls and missions', 'Your calls for a trade show, a cohort or a prize, and your missions abroad.'],
  },
  reports: {
    fr: ['Rapports annuels', 'Le bilan de l’année, sur le site et en PDF.'],
    en: ['Annual reports', 'The year’s results, on the site and as a PDF.'],
  },
  applying: {
    fr: ['Vos candidatures', 'Vos dossiers pour un appel organisé ailleurs.'],
    en: ['Your applications', 'Your applications to a call that is run elsewhere.'],
  },
  posts: {
    fr: ['Actualités', 'Les annonces de l’équipe sur le site public.'],
    en: ['News', 'The team’s announcements on the public site.'],
  },
} as const;

/** The checklist that follows the set-up. */
export const checklistWords = {
  setUp: {
    fr: 'Configurer le site et créer votre territoire',
    en: 'Set up the site and create your territory',
  },
  perimeter: { fr: 'Indiquer le périmètre du territoire', en: 'Set the area that the territory covers' },
  actors: { fr: 'Importer vos premières organisations', en: 'Import your first organisations' },
  figure: { fr: 'Publier un premier chiffre', en: 'Publish your first figure' },
  home: { fr: 'Vous présenter sur la page d’accueil', en: 'Introduce yourselves on the home page' },
  post: { fr: 'Publier une première actualité', en: 'Publish your first post' },
  call: { fr: 'Publier un premier appel', en: 'Publish your first call' },
  past: { fr: 'Importer vos labels passés, s’il y en a', en: 'Import your past labels, if any' },
  programme: { fr: 'Présenter le programme', en: 'Introduce the programme' },
  invite: { fr: 'Inviter vos collègues', en: 'Invite your colleagues' },
  legal: { fr: 'Compléter les mentions légales', en: 'Complete the legal notice' },
  contacts: {
    fr: 'Publier vos coordonnées et celles du DPO',
    en: 'Publish your contact details and your DPO’s',
  },
} as const;
