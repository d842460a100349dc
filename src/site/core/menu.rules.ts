import type { Said } from '#kit/base/i18n.ts';
import type { InArea } from '#kit/context/areas.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Activity } from './settings.rules.ts';

export interface MenuEntry extends InArea {
  readonly path: string;
  readonly label: Said;
  /** Its line in the home page's table of contents. */
  readonly about?: Said;
  /** Other paths that belong to its section. */
  readonly also?: readonly string[];
  /** The section whose page links to this one, and stands for it when the menu is full. */
  readonly parent?: string;
}

/** Where the site links to a page that the team added. The footer also lists those of the menu. */
export const placements = ['menu', 'footer', 'none'] as const;
export type Placement = (typeof placements)[number];

/** Where the team arranges each menu, and the home page that these pages show. */
export const menuPaths = {
  header: '/territoire/menu',
  footer: '/territoire/pied-de-page',
  preview: '/territoire/menu/apercu',
} as const;

/** Nothing else is served under `/pages/`, so the team's addresses cannot collide with Totem's. */
export function ownPagePath(address: string): string {
  return `/pages/${address}`;
}

const reportsSection: MenuEntry = {
  path: '/rapports-annuels',
  label: { fr: 'Rapports annuels', en: 'Annual reports' },
  about: {
    fr: 'Le bilan de chaque année, avec ses sources.',
    en: 'Each year’s results, with their sources.',
  },
  parent: '/territoire',
};

const pressSection: MenuEntry = {
  path: '/territoire/presse',
  label: { fr: 'Presse', en: 'Press' },
  about: {
    fr: 'Chiffres clés, logos et contact pour les journalistes.',
    en: 'Key figures, logos and a contact for journalists.',
  },
};

const agendaSection: MenuEntry = {
  path: '/agenda',
  label: { fr: 'Agenda', en: 'Events' },
  about: { fr: 'Les prochains événements et les inscriptions.', en: 'Upcoming events and registration.' },
};

const callsSection: MenuEntry = {
  path: '/appels',
  label: { fr: 'Appels', en: 'Calls' },
  about: {
    fr: 'Candidater à un financement, à un salon, à un palmarès ou à un prix.',
    en: 'Apply for funding, a trade show, a cohort or a prize.',
  },
  also: ['/places'],
  parent: '/programme',
};

const networkSection: MenuEntry = {
  path: '/reseau',
  label: { fr: 'Le réseau', en: 'Network' },
  about: {
    fr: 'Tous les territoires, leurs entreprises et leurs champions.',
    en: 'Every territory, with its companies and its champions.',
  },
};

/** Every section of a site: only those of what is run. */
export function sectionsOf(
  runs: readonly Activity[],
  listsTerritories: boolean,
  homeLabel?: Said,
  hasAgenda = false,
  hasReports = false,
  hasCalls = false,
): MenuEntry[] {
  const territory = runs.includes('territory');
  const programme = runs.includes('programme');
  const entries: (MenuEntry | false)[] = [
    { path: '/', label: homeLabel ?? { fr: 'Accueil', en: 'Home' } },
    (territory || programme) && {
      path: '/champions',
      label: { fr: 'Les champions', en: 'Champions' },
      about: {
        fr: 'Les entreprises sélectionnées, leur croissance et leurs levées de fonds.',
        en: 'The selected companies, their growth and their funding.',
      },
    },
    programme && {
      path: '/programme',
      label: { fr: 'Le programme', en: 'Programme' },
      about: {
        fr: 'Les appels, les critères et les responsables du programme.',
        en: 'The programme’s calls, criteria and team.',
      },
      also: [...(hasCalls ? [] : ['/appels']), '/labels', '/international'],
    },
    programme && networkSection,
    territory && {
      path: '/territoire',
      label: { fr: 'Le territoire', en: 'Territory' },
      about: { fr: 'Le périmètre et l’écosystème du territoire.', en: 'The territory’s area and ecosystem.' },
    },
    territory && {
      path: '/acteurs',
      label: { fr: 'Annuaire', en: 'Directory' },
      about: {
        fr: 'Entreprises, laboratoires et réseaux, en liste et sur la carte.',
        en: 'Companies, laboratories and networks, listed and mapped.',
      },
    },
    programme && {
      path: '/candidatures',
      area: 'labels',
      label: territory
        ? { fr: 'La candidature', en: 'Application' }
        : { fr: 'Les candidatures', en: 'Applications' },
      about: { fr: 'Du dépôt du dossier à la décision.', en: 'From submission to decision.' },
      parent: '/programme',
    },
    runs.includes('council') && {
      path: '/conseil',
      label: { fr: 'Le conseil', en: 'Council' },
      about: {
        fr: 'Les membres, les séances et les délibérations du conseil.',
        en: 'The council’s members, meetings and resolutions.',
      },
    },
    programme && {
      path: '/financements',
      label: { fr: 'Les financements', en: 'Funding' },
      about: {
        fr: 'Les fonds, les aides attribuées et les paiements.',
        en: 'Funds, awards and payments.',
      },
      parent: '/programme',
    },
    territory && {
      path: '/chiffres',
      label: { fr: 'Les chiffres', en: 'Figures' },
      about: {
        fr: 'Les chiffres, avec leur définition, leur source et leur date.',
        en: 'Figures with their definitions, sources and dates.',
      },
      parent: '/territoire',
    },
    hasReports && reportsSection,
    hasCalls && callsSection,
    hasAgenda && agendaSection,
    {
      path: '/actualites',
      label: { fr: 'Actualités', en: 'News' },
      about: { fr: 'Les annonces de l’équipe.', en: 'News from the team.' },
    },
    territory && pressSection,
    listsTerritories && {
      path: '/territoires',
      label: { fr: 'Les territoires', en: 'Territories' },
      about: { fr: 'Le site de chaque territoire.', en: 'The site of each territory.' },
    },
  ];
  return entries.filter((entry) => entry !== false);
}

const menuSize = 6;

/** The sections that leave a full menu, first to last. The site's name always leads home. */
const leaveFirst = [
  '/territoire/presse',
  '/',
  '/appels',
  '/candidatures',
  '/chiffres',
  '/reseau',
  '/financements',
  '/rapports-annuels',
  '/territoires',
  '/actualites',
];

/** The paths of the sections that the main menu leaves out by default, so that it has six at most. */
export function leftOutOfMenu(sections: readonly MenuEntry[], emptyPaths: readonly string[] = []): string[] {
  const left = leaveFirst
    .filter((path) => sections.some((section) => section.path === path))
    .slice(0, Math.max(0, sections.length - menuSize));
  const shown = sections.filter(({ path }) => !left.includes(path) && !emptyPaths.includes(path));
  // The home page does not give its place to sections that are still empty.
  return shown.length < menuSize ? left.filter((path) => path !== '/') : left;
}

/** What the footer offers after the sections and the team's pages. */
export const footerPages: readonly MenuEntry[] = [
  { path: '/contact', label: frameWords.contact },
  { path: '/donnees', label: frameWords.openData },
  { path: '/sources', label: frameWords.sources },
];

/** The footer of a new site leaves these out. */
export const proofPages: readonly MenuEntry[] = [
  { path: '/journal', label: frameWords.journal },
  { path: '/attestations', label: frameWords.credentials },
];
