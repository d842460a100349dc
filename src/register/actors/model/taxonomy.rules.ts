import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import {
  type Domain,
  domains,
  type Kind,
  kinds,
  type Layer,
  layers,
  startupDomains,
} from '../core/vocabulary.rules.ts';
import { actorExportNames } from './export-names.rules.ts';
import { headingKey } from './import-fields.rules.ts';

/** Other ways of writing the kinds, in lists of real territories; « entreprise » alone tells no kind. */
const otherKinds: Readonly<Record<string, Kind>> = {
  startup: 'startup',
  'start up': 'startup',
  'jeune pousse': 'startup',
  jei: 'startup',
  tpe: 'sme',
  'tpe pme': 'sme',
  'tpe et pme': 'sme',
  sme: 'sme',
  eti: 'large_company',
  ge: 'large_company',
  'grand groupe': 'large_company',
  'grande entreprise': 'large_company',
  laboratoire: 'academic',
  labo: 'academic',
  'unite de recherche': 'academic',
  recherche: 'academic',
  'organisme de recherche': 'academic',
  universite: 'academic',
  ecole: 'academic',
  'ecole d ingenieurs': 'academic',
  'enseignement superieur': 'academic',
  pole: 'cluster',
  'pole de competitivite': 'cluster',
  incubateur: 'accelerator',
  accelerateur: 'accelerator',
  pepiniere: 'accelerator',
  fonds: 'investor',
  'fonds d investissement': 'investor',
  'capital risque': 'investor',
  'tiers lieu': 'place',
  coworking: 'place',
  'espace de coworking': 'place',
  fablab: 'place',
  collectivite: 'public_body',
  'collectivite territoriale': 'public_body',
  'etablissement public': 'public_body',
  administration: 'public_body',
  asso: 'association',
};

export function readKind(cell: string): Kind | null {
  return (
    codeOf(cell, kinds) ?? codeOf(cell, actorExportNames.kind.values) ?? otherKinds[headingKey(cell)] ?? null
  );
}

export function readLayer(cell: string): Layer | null {
  return codeOf(cell, layers) ?? codeOf(cell, actorExportNames.layer.values);
}

const otherDomains: ReadonlyMap<string, Domain> = new Map([
  ['ia', 'ai'],
  ['logiciels', 'software'],
  ['cyber', 'cybersecurity'],
]);

export function readDomain(cell: string): Domain | null {
  return (
    codeOf(cell, domains) ??
    codeOf(cell, actorExportNames.domains.values) ??
    otherDomains.get(headingKey(cell)) ??
    null
  );
}

/** The values of one cell: separated by a bar, a semicolon or a line; by commas or slashes too where they are words alone. */
export function partsOf(cell: string, also: 'commas' | 'bars only' = 'commas'): string[] {
  return cell
    .split(also === 'commas' ? /[|;,\n/]/ : /[|;\n]/)
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

/** The code of a vocabulary that a text is, by itself, or by its name in either language. */
function codeOf<T extends Readonly<Record<string, { fr: string; en: string }>>>(
  text: string,
  vocabulary: T,
): (keyof T & string) | null {
  return codesByName(vocabulary).get(headingKey(text)) ?? null;
}

/** Reversed, so that of two codes with one name the first is kept. */
const codesByName = memoize(
  (vocabulary: Readonly<Record<string, Said>>) =>
    new Map(
      Object.entries(vocabulary)
        .flatMap(([code, { fr, en }]) => [code, fr, en].map((name) => [headingKey(name), code] as const))
        .reverse(),
    ),
);

/** What each layer holds: from the matter to the use (F0.9, the « ville complète »). */
export const layerDefinitions: Readonly<Record<Layer, Said>> = {
  hardware: {
    fr: 'Produits physiques : puces, capteurs, machines, objets.',
    en: 'Physical products: chips, sensors, machines, objects.',
  },
  software: {
    fr: 'Logiciels, services numériques et recherche associée.',
    en: 'Software, digital services and related research.',
  },
  domain: {
    fr: 'Produits et services qui appliquent la technologie à un secteur : soins, biotechnologies, alimentation, commerce.',
    en: 'Products and services that apply technology to one industry: care, biotechnology, food, retail.',
  },
  transversal: {
    fr: 'Services communs à tous les types de produit : accompagnement, financement, lieux, formation, institutions.',
    en: 'Services shared by all product types: support, funding, places, training, institutions.',
  },
};

/** Under the question that asks a company for its layer. */
export const layerHint: Said = {
  fr: 'Ce que vous vendez : du matériel, du logiciel, un produit ou un service qui les applique à un secteur (« Usages »), ou des services à tous (« Transversal »).',
  en: 'What you sell: hardware, software, a product or service that applies them to one industry (“Applications”), or services to all (“Cross-cutting”).',
};

/** What each field of use takes in. */
export const domainDefinitions: Readonly<Record<Domain, Said>> = {
  energy: {
    fr: 'Produire, stocker, distribuer, économiser l’énergie.',
    en: 'Producing, storing, distributing and saving energy.',
  },
  health: {
    fr: 'Soigner, diagnostiquer, opérer, prévenir.',
    en: 'Treatment, diagnosis, surgery and prevention.',
  },
  connected_objects: {
    fr: 'Appareils connectés et capteurs.',
    en: 'Connected devices and sensors.',
  },
  microelectronics: { fr: 'Concevoir et fabriquer des circuits.', en: 'Designing and making circuits.' },
  imaging: {
    fr: 'Capter, afficher et traiter des images.',
    en: 'Capturing, displaying and processing images.',
  },
  industry: {
    fr: 'Outils et services pour la production industrielle.',
    en: 'Tools and services for manufacturing.',
  },
  research: {
    fr: 'Recherche publique et privée, et sa valorisation.',
    en: 'Public and private research, and technology transfer.',
  },
  education: { fr: 'Enseigner et former.', en: 'Teaching and training.' },
  finance: { fr: 'Financer entreprises et projets.', en: 'Funding companies and projects.' },
  territory: {
    fr: 'Animer, aménager et promouvoir le territoire.',
    en: 'Local development, planning and promotion.',
  },
  commerce: { fr: 'Vendre, acheter, livrer.', en: 'Selling, buying, delivering.' },
  media: { fr: 'Son, image, information, jeu.', en: 'Sound, image, information, games.' },
  security: { fr: 'Protéger données, biens et personnes.', en: 'Protecting data, goods and people.' },
  environment: {
    fr: 'Mesurer et préserver l’air, l’eau, les sols.',
    en: 'Measuring and preserving air, water and soil.',
  },
  mobility: { fr: 'Déplacements et transports.', en: 'Travel and transport.' },
  sport: { fr: 'Pratique sportive et loisirs de plein air.', en: 'Sport and outdoor leisure.' },
  software: {
    fr: 'Éditer des logiciels et des services en ligne.',
    en: 'Publishing software and online services.',
  },
  ai: { fr: 'Apprentissage automatique et analyse de données.', en: 'Machine learning and data analysis.' },
  cybersecurity: { fr: 'Protéger les systèmes informatiques.', en: 'Protecting computer systems.' },
  agriculture: { fr: 'Cultures, élevage et alimentation.', en: 'Crops, livestock and food.' },
  real_estate: {
    fr: 'Acheter, louer et gérer logements et bureaux.',
    en: 'Buying, renting and managing homes and offices.',
  },
  construction: {
    fr: 'Bâtiment, rénovation et travaux publics.',
    en: 'Building, renovation and civil engineering.',
  },
  travel: { fr: 'Voyages, séjours et hôtellerie.', en: 'Trips, holidays and hotels.' },
  hr: { fr: 'Recrutement, paie et vie au travail.', en: 'Recruitment, payroll and working life.' },
  legal: { fr: 'Droit, contrats et conformité.', en: 'Law, contracts and compliance.' },
  marketing: {
    fr: 'Publicité, communication et relation client.',
    en: 'Advertising, communications and customer relations.',
  },
  fashion: { fr: 'Vêtements, luxe et cosmétiques.', en: 'Clothing, luxury goods and cosmetics.' },
  food: { fr: 'Aliments, boissons et restauration.', en: 'Food, drink and catering.' },
  logistics: { fr: 'Stocker et acheminer des marchandises.', en: 'Storing and shipping goods.' },
  aerospace: { fr: 'Avions, drones et satellites.', en: 'Aircraft, drones and satellites.' },
  robotics: { fr: 'Robots et machines autonomes.', en: 'Robots and autonomous machines.' },
  telecom: {
    fr: 'Réseaux et services de télécommunication.',
    en: 'Telecommunication networks and services.',
  },
  materials: { fr: 'Chimie, matériaux et emballages.', en: 'Chemicals, materials and packaging.' },
  gaming: { fr: 'Jeux vidéo et e-sport.', en: 'Video games and esports.' },
  virtual_reality: {
    fr: 'Réalité virtuelle ou augmentée, contenus en 3D.',
    en: 'Virtual and augmented reality, 3D content.',
  },
  blockchain: { fr: 'Registres distribués et cryptoactifs.', en: 'Distributed ledgers and crypto-assets.' },
  culture: { fr: 'Arts, spectacles, sorties et événements.', en: 'Arts, entertainment, outings and events.' },
  home: {
    fr: 'Équipement de la maison et services aux particuliers.',
    en: 'Household goods and personal services.',
  },
  consulting: { fr: 'Conseil et services aux entreprises.', en: 'Consulting and business services.' },
  social_impact: {
    fr: 'Inclusion, accessibilité et solidarité.',
    en: 'Inclusion, accessibility and mutual aid.',
  },
};

/** Whether this names a shipped sector that no own one may be named after. An own sector may be older than a start-up sector of the same name. */
export function isDomainName(name: string): boolean {
  const code = readDomain(name);
  return code !== null && !isStartupDomain(code);
}

export function isStartupDomain(code: string): boolean {
  return Object.hasOwn(startupDomains, code);
}

export function isDomain(code: string): code is Domain {
  return Object.hasOwn(domains, code);
}
