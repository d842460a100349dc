import type { Said } from '#kit/base/i18n.ts';
import { declaredPlainFields } from '../core/plain-fields.rules.ts';
import { codesOf, domains, kinds, layers } from '../core/vocabulary.rules.ts';

export const fieldTypes = [
  'text',
  'number',
  'date',
  'boolean',
  'choice',
  'choices',
  'link',
  'email',
  'phone',
] as const;
export type FieldType = (typeof fieldTypes)[number];

export interface ShippedField {
  readonly label: Said;
  readonly type: FieldType;
  /** The column of `register.actor` that has the field's name. Absent when only the values hold the field. */
  readonly column?: 'text' | 'text[]';
  /** Several values that add up, instead of one that is picked. */
  readonly many?: true;
  readonly required?: true;
  /** A text of several lines. */
  readonly long?: true;
  readonly vocabulary?: Readonly<Record<string, Said>>;
  /** Its name in `/api/v1`, where that is not its key. False for one that the resource gives in its own way. */
  readonly property?: string | false;
  /** Its description in the OpenAPI document. */
  readonly apiNote?: string;
}

const declared = {
  name: { label: { fr: 'Nom', en: 'Name' }, type: 'text', column: 'text', required: true },
  other_names: {
    label: { fr: 'Autres noms', en: 'Other names' },
    type: 'text',
    column: 'text[]',
    many: true,
    property: 'otherNames',
  },
  kind: {
    label: { fr: 'Type d’organisation', en: 'Type of organisation' },
    type: 'choice',
    column: 'text',
    required: true,
    vocabulary: kinds,
  },
  siren: { label: { fr: 'SIREN', en: 'SIREN' }, type: 'text', column: 'text' },
  commune: { label: { fr: 'Commune', en: 'Town' }, type: 'text', column: 'text' },
  position: {
    label: { fr: 'Position (latitude, longitude)', en: 'Position (latitude, longitude)' },
    type: 'text',
    apiNote: 'Latitude and longitude: "45.1885, 5.7245"',
  },
  layer: {
    label: { fr: 'Type de produit', en: 'Product type' },
    type: 'choice',
    column: 'text',
    vocabulary: layers,
  },
  domains: {
    label: { fr: 'Domaines', en: 'Sectors' },
    type: 'choices',
    column: 'text[]',
    many: true,
    vocabulary: domains,
    property: 'sectors',
    apiNote: `Codes: ${codesOf(domains).join(', ')}, or the territory’s own`,
  },
  ...declaredPlainFields,
  summary_fr: {
    label: { fr: 'Résumé en français', en: 'Summary in French' },
    type: 'text',
    column: 'text',
    long: true,
    property: false,
  },
  summary_en: {
    label: { fr: 'Résumé en anglais', en: 'Summary in English' },
    type: 'text',
    column: 'text',
    long: true,
    property: false,
  },
  inclusion: {
    label: { fr: 'Motif d’inclusion', en: 'Reason for inclusion' },
    type: 'text',
    many: true,
    property: 'inclusionReasons',
    apiNote: 'The stated reasons for being listed: "member_of: " and the name of a network',
  },
  city: {
    label: { fr: 'Ville (hors de France)', en: 'City (outside France)' },
    type: 'text',
    column: 'text',
    apiNote: 'For an actor abroad, which has no commune',
  },
  country: {
    label: { fr: 'Pays (hors de France)', en: 'Country (outside France)' },
    type: 'text',
    column: 'text',
    apiNote: 'For an actor abroad: an ISO 3166 code such as "DE". A French or English name is also accepted',
  },
} as const satisfies Record<string, ShippedField>;

export type ShippedKey = keyof typeof declared;

/** The fields that every actor has, in the order in which pages list them. */
export const shippedFields: Readonly<Record<ShippedKey, ShippedField>> = declared;

export function isShippedKey(key: string): key is ShippedKey {
  return Object.hasOwn(declared, key);
}
