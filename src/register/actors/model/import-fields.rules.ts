import { plainText } from '#kit/base/text.ts';
import type { DateOrder } from '#kit/dates/parse-date.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import type { Kind, RelationType } from '../core/vocabulary.rules.ts';
import type { FigureColumn } from './figure.rules.ts';
import type { FieldType } from './shipped-fields.rules.ts';

/** Columns of a list whose rows each cite their own source, as a team's notes do. */
export const sourceFields = [
  'source_url',
  'source_title',
  'source_publisher',
  'source_published',
  'source_licence',
  'source_mark',
] as const;
export type SourceField = (typeof sourceFields)[number];

export const sourceHeadings: Readonly<Record<SourceField, readonly string[]>> = {
  source_url: ['source', 'url de la source', 'adresse de la source', 'lien de la source', 'source url'],
  source_title: ['titre de la source', 'source title', 'article'],
  source_publisher: ['editeur de la source', 'source publisher', 'media', 'publie par'],
  source_published: ['date de la source', 'source date', 'publie le', 'date de l article'],
  source_licence: ['licence de la source', 'source licence', 'licence', 'license'],
  source_mark: ['fiabilite', 'reliability', 'source mark'],
};

/** Columns of a list that name other actors, by the type of the link, and the dates of the one link that a row gives. */
export const linkFields = [
  'link_member_of',
  'link_became',
  'link_subsidiary_of',
  'link_supervised_by',
  'link_spun_off_from',
  'link_incubated_by',
  'link_accelerated_by',
  'link_funded_by',
  'link_located_in',
  'link_partner_of',
  'link_from',
  'link_until',
  'link_acronym',
] as const;
export type LinkField = (typeof linkFields)[number];

/** The type of link that a column gives; none for its dates. */
export const linkTypes: readonly { readonly field: LinkField; readonly type: RelationType }[] = [
  { field: 'link_member_of', type: 'member_of' },
  { field: 'link_became', type: 'became' },
  { field: 'link_subsidiary_of', type: 'subsidiary_of' },
  { field: 'link_supervised_by', type: 'supervised_by' },
  { field: 'link_spun_off_from', type: 'spun_off_from' },
  { field: 'link_incubated_by', type: 'incubated_by' },
  { field: 'link_accelerated_by', type: 'accelerated_by' },
  { field: 'link_funded_by', type: 'funded_by' },
  { field: 'link_located_in', type: 'located_in' },
  { field: 'link_partner_of', type: 'partner_of' },
];

export const linkHeadings: Readonly<Record<LinkField, readonly string[]>> = {
  link_member_of: [
    'membre de',
    'member of',
    'adherent de',
    'adherente de',
    'lien membre de',
    'link member of',
  ],
  link_became: [
    'est devenu',
    'est devenue',
    'devenu',
    'devenue',
    'became',
    'remplace par',
    'lien est devenu',
    'link became',
  ],
  link_subsidiary_of: [
    'filiale de',
    'subsidiary of',
    'maison mere',
    'groupe',
    'lien filiale de',
    'link subsidiary of',
  ],
  link_supervised_by: [
    'sous la tutelle de',
    'tutelle',
    'tutelles',
    'supervised by',
    'lien sous la tutelle de',
    'link supervised by',
  ],
  link_spun_off_from: [
    'issu de',
    'issue de',
    'spun off from',
    'essaimage',
    'essaime de',
    'lien issu de',
    'link spun off from',
  ],
  link_incubated_by: ['incube par', 'incubee par', 'incubated by', 'lien incube par', 'link incubated by'],
  link_accelerated_by: [
    'accelere par',
    'acceleree par',
    'accelerated by',
    'lien accelere par',
    'link accelerated by',
  ],
  link_funded_by: [
    'finance par',
    'financee par',
    'funded by',
    'financeurs',
    'lien finance par',
    'link funded by',
  ],
  link_located_in: [
    'installe a',
    'installee a',
    'located at',
    'heberge par',
    'hebergee par',
    'lien installe a',
    'link located at',
  ],
  link_partner_of: [
    'partenaire de',
    'partenaires',
    'partner of',
    'partners',
    'lien partenaire de',
    'link partner of',
  ],
  link_from: ['lien depuis', 'membre depuis', 'date d adhesion', 'adhesion', 'link from', 'member since'],
  link_until: ['lien jusqu a', 'membre jusqu a', 'date de depart', 'link until', 'member until'],
  link_acronym: [],
};

/** What a column of an imported list may hold. `siret`, `postcode`, `department` and `address` serve to read and check the others. */
export const importFields = [
  'name',
  'other_names',
  'kind',
  'siren',
  'siret',
  'commune',
  'commune_code',
  'postcode',
  'department',
  'address',
  'city',
  'country',
  'latitude',
  'longitude',
  'position',
  'website',
  'layer',
  'domains',
  'active_from',
  'active_until',
  'summary_fr',
  'summary_en',
  'slug',
  'version',
  'contact_first_name',
  'contact_name',
  'contact_job',
  'contact_email',
  'contact_phone',
  'inclusion',
  ...linkFields,
  ...sourceFields,
] as const;
export type ImportField = (typeof importFields)[number];

/** Fields that several columns may fill together. */
export const gatheredFields: readonly ImportField[] = [
  'other_names',
  'domains',
  'address',
  'inclusion',
  ...linkFields,
];

/** How each column may be headed, once accents, case and signs are dropped; the first are the plainest. */
export const fieldHeadings: Readonly<Record<ImportField, readonly string[]>> = {
  name: [
    'nom',
    'name',
    'raison sociale',
    'denomination',
    'nom de l entreprise',
    'entreprise',
    'libelle entreprise',
    'nom de la structure',
    'structure',
    'etablissement',
    'libelle',
    'organisation',
    'organisme',
    'societe',
    'adherent',
    'membre',
    'acteur',
    'company',
    'company name',
    'nom usuel',
    'organization name',
    'organisation name',
    'organization',
    'account name',
    'denomination sociale',
    'nom de la societe',
    'startup',
  ],
  other_names: [
    'autres noms',
    'other names',
    'sigle',
    'acronyme',
    'nom court',
    'nom commercial',
    'enseigne',
    'marque',
    'nom anglais',
    'alias',
    'acronym',
    'brand',
    'ancien nom',
    'anciens noms',
    'former name',
  ],
  kind: [
    'type',
    'kind',
    'type d acteur',
    'type d organisation',
    'categorie',
    'type de structure',
    'category',
    'nature',
    'type of organisation',
  ],
  siren: ['siren', 'n siren', 'numero siren', 'no siren', 'num siren', 'siren number'],
  siret: ['siret', 'n siret', 'numero siret', 'no siret', 'siret siege', 'num siret'],
  commune: [
    'commune',
    'ville',
    'localite',
    'town',
    'city',
    'ville siege',
    'municipality',
    'headquarters location',
    'hq city',
  ],
  commune_code: [
    'code commune',
    'commune code',
    'code insee',
    'insee',
    'code insee commune',
    'codgeo',
    'insee code',
  ],
  postcode: ['code postal', 'cp', 'postcode', 'zip', 'zip code', 'postal code', 'codepostal'],
  department: ['departement', 'code departement', 'dept', 'dep', 'department', 'n departement'],
  address: ['adresse', 'address', 'rue', 'voie', 'adresse postale', 'adresse siege'],
  city: ['ville hors de france', 'city outside france', 'city abroad'],
  country: ['pays', 'country', 'pays hors de france', 'country outside france'],
  latitude: ['latitude', 'lat', 'latitude wgs84'],
  longitude: ['longitude', 'lon', 'lng', 'long', 'longitude wgs84'],
  position: [
    'coordonnees gps',
    'position gps',
    'gps',
    'geolocalisation',
    'coordinates',
    'lat long',
    'lat lon',
    'position latitude longitude',
  ],
  website: [
    'site',
    'site web',
    'site internet',
    'website',
    'url',
    'web',
    'site web entreprise',
    'lien',
    'website url',
    'url du site web',
    'company domain name',
    'nom de domaine de l entreprise',
  ],
  layer: ['couche', 'layer', 'famille technologique', 'technology group', 'type de produit', 'product type'],
  domains: [
    'domaines',
    'domaine',
    'domains',
    'fields',
    'secteur',
    'secteurs',
    'thematique',
    'thematiques',
    'domaine technologique',
    'domaine d activite',
    'secteur d activite',
    'secteurs d activite',
    'filiere',
    'sector',
    'sectors',
    'industry',
    'industries',
    // The territory’s own, as our files name them: read beside the others.
    'subdomains',
    'sous domaines',
    'sous domaine',
  ],
  active_from: [
    'active from',
    'date de creation',
    'date creation',
    'annee de creation',
    'creation',
    'debut d activite',
    'creee en',
    'founded',
    'founded date',
    'founded on',
    'year founded',
    'launch date',
    'launch year',
    'annee de fondation',
    'date immatriculation',
    'date d immatriculation',
    'date creation structure',
  ],
  active_until: [
    'active until',
    'date de fermeture',
    'date fermeture',
    'fin d activite',
    'fermeture',
    'closed',
    'closed date',
  ],
  summary_fr: [
    'summary fr',
    'resume',
    'description',
    'presentation',
    'activite',
    'resume fr',
    'resume en francais',
    'summary in french',
  ],
  summary_en: [
    'summary en',
    'summary',
    'resume en anglais',
    'english description',
    'description en',
    'summary in english',
  ],
  slug: ['slug', 'identifiant de la fiche', 'profile id'],
  version: ['version ne pas modifier', 'version do not edit', 'row version'],
  contact_first_name: ['prenom', 'prenom du contact', 'prenom contact', 'first name', 'contact first name'],
  contact_name: [
    'contact',
    'nom du contact',
    'nom contact',
    'contact principal',
    'interlocuteur',
    'referent',
    'contact name',
    'main contact',
    'last name',
  ],
  contact_job: ['fonction', 'fonction du contact', 'job title'],
  contact_email: [
    'e mail',
    'email',
    'courriel',
    'mail',
    'adresse e mail',
    'adresse email',
    'adresse mail',
    'e mail du contact',
    'email du contact',
    'email contact',
    'e mail contact',
    'mail contact',
    'mail du contact',
    'courriel contact',
    'courriel du contact',
    'contact e mail',
    'contact email',
    'email address',
  ],
  contact_phone: [
    'telephone',
    'tel',
    'portable',
    'mobile',
    'telephone du contact',
    'numero de telephone',
    'phone',
    'phone number',
    'contact phone',
  ],
  // « Motif » alone is the column of the file of refused rows.
  inclusion: ['motif d inclusion', 'pourquoi ici', 'inclusion', 'reason for inclusion', 'perimetre'],
  ...linkHeadings,
  ...sourceHeadings,
};

/** « N° SIREN » is « n siren »: how a heading is compared, and remembered. */
export function headingKey(heading: string): string {
  return plainText(heading)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}

/** The field that a heading names, as far as it says so. */
export function fieldOfHeading(heading: string): ImportField | null {
  const key = headingKey(heading);
  return importFields.find((field) => fieldHeadings[field].includes(key)) ?? null;
}

/** A column of the file, as chosen: the field it fills, or none. */
export interface MappedColumn {
  /** 0 for the first. */
  readonly index: number;
  readonly heading: string;
  readonly field: ImportField | null;
  /** Set where it holds a figure of a year; its field is then null. */
  readonly figure?: FigureColumn;
  /** Set where only some rows are imported: the values to keep in this column, separated by semicolons. */
  readonly keep?: string;
  /** The order of day and month that a program gave for this column. */
  readonly dateOrder?: DateOrder;
  readonly values?: ColumnChoice['values'];
  readonly refusals?: ColumnChoice['refusals'];
  /**
   * How it helps to place a row, besides filling its field: its towns are in several countries, it names the row's region or country,
   * or it gives the town where no other column does.
   */
  readonly placeRole?: 'international' | 'area' | 'country' | 'fallback' | undefined;
  /** Set where it fills one of the territory's own columns. The key is null until the import creates it, private unless `isPublic`. */
  readonly own?: {
    readonly type: FieldType;
    readonly key: string | null;
    readonly isPublic?: boolean;
    /** The column exists, and the import makes it public. */
    readonly becomesPublic?: boolean;
  };
  /** Set where it gives the row's membership, as this field of the import of members. Its own field is then null. */
  readonly dues?: string | undefined;
  /** The currency sign or percent sign of an own column of numbers. A new column has it in its name. */
  readonly unit?: string;
  /** Its descriptions are in French or in English. Its field takes those that show no language. */
  readonly isBilingual?: boolean;
  /** For websites: the hosts of the fair or directory that the list comes from, whose pages are nobody's website. */
  readonly listingHosts?: readonly string[];
  /** Set on one column at most: a new organisation is public only if its cell has one of these values, by `statusKey`. */
  readonly publicValues?: readonly string[];
  readonly isLeftOver?: ColumnChoice['isLeftOver'];
  /** Set on the column of names: a new organisation without a kind is a company of unknown size. */
  readonly defaultsToUnknownSize?: boolean;
  /** Set on the column of names. Absent from a draft of an earlier release. */
  readonly localRows?: LocalRows;
  /** Set on the column of names: a new organisation without a kind is a school or a laboratory if its name says so. */
  readonly findsAcademics?: boolean;
  /** Set on the columns of headcounts: such an organisation is a large company if they all say so. */
  readonly findsLarge?: boolean;
  /** Set on the column of founding dates: such an organisation is no startup if it is too old. */
  readonly findsOld?: boolean;
  /** Set on a column of links if it was asked: the kind of the unlisted organisations to create, if any, and the columns of their acronyms and identifiers. */
  readonly linkTargets?: {
    readonly kind: Kind | null;
    readonly acronymsAt?: number | undefined;
    readonly identifiersAt?: number | undefined;
  };
  /** The values, in plain words, which say that an organisation has closed, or was bought and no longer counts. */
  readonly closedValues?: readonly string[];
  /** Set on the column of names if it was asked: the ids of this list's earlier versions, the last first. */
  readonly replaces?: readonly string[];
  /** Set there too: the ids of the imports of which it replaces only figures. */
  readonly corrects?: readonly string[];
}

/** What becomes of the new organisations that are not known to be in the perimeter. */
export interface LocalRows {
  readonly outside: 'keep' | 'leave';
  /** `unknown`: public, and not counted. `team`: only the team sees them. */
  readonly noTown: 'local' | 'unknown' | 'team' | 'leave';
}
