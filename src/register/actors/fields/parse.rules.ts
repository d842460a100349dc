import { parseCountry } from '#kit/base/countries.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { readWebsite } from '#kit/base/web-address.ts';
import type { FieldChoice, FieldFault, Parser } from '#kit/fields/field.ts';
import { choiceParser } from '#kit/fields/parse.ts';
import { parser } from '#kit/fields/parse-basic.ts';
import { isNoName } from '#sirene/public.ts';
import { readSiren } from '../actors/identifier.rules.ts';
import { readCommune } from '../actors/read-commune.rules.ts';
import { typedCityAbroad, typedCommune } from '../actors/read-place.rules.ts';
import { holdsContact } from '../core/cells.rules.ts';
import type { CommuneContent } from '../model/actor-fields.rules.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import { readInclusion } from '../model/inclusion.rules.ts';
import { parsePosition } from '../model/position.rules.ts';
import {
  type FormerSector,
  type SectorNames,
  sectorNames,
  typedSector,
} from '../model/sector-names.rules.ts';
import type { ShippedKey } from '../model/shipped-fields.rules.ts';
import { readKind } from '../model/taxonomy.rules.ts';

const faultMessages = {
  REQUIRED: { fr: 'Ce champ est obligatoire.', en: 'This field is required.' },
  TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  DATES_REVERSED: {
    fr: 'La date de fin d’activité précède la date de début.',
    en: 'The closing date is before the start date.',
  },
  NAME_INVALID: { fr: 'Saisissez le nom de l’organisation.', en: 'Enter the organisation’s name.' },
  SIREN_IS_PERSON: {
    fr: 'Ce SIREN est celui d’une personne physique : il ne peut pas être publié.',
    en: 'This SIREN belongs to an individual, so it cannot be published.',
  },
  COMMUNE_UNKNOWN: {
    fr: 'Commune inconnue, ou nom porté par plusieurs communes. Ajoutez le code postal : 34200 Sète.',
    en: 'Unknown town, or several towns have this name. Add the postcode: 34200 Sète.',
  },
  CITY_ABROAD: {
    fr: 'Cette ville est hors de France. Saisissez-la dans « Ville (hors de France) », avec son pays.',
    en: 'This city is outside France. Enter it under “City (outside France)”, with its country.',
  },
  COUNTRY_UNKNOWN: {
    fr: 'Pays inconnu. Saisissez son nom ou son code : Allemagne, DE.',
    en: 'Unknown country. Enter its name or its code: Germany, DE.',
  },
  POSITION_INVALID: {
    fr: 'Saisissez la latitude puis la longitude, par exemple 45.1885, 5.7245.',
    en: 'Enter the latitude then the longitude, for example 45.1885, 5.7245.',
  },
  CONTACT_IN_SUMMARY: {
    fr: 'Le résumé est public : retirez l’adresse e-mail ou le numéro de téléphone.',
    en: 'The summary is public: remove the e-mail address or phone number.',
  },
  INCLUSION_INVALID: {
    fr: 'Commencez par « Membre de », « Lauréat de », « Installé à » ou « Examiné par l’équipe ».',
    en: 'Start with “Member of”, “Laureate of”, “Located at” or “Reviewed by the team”.',
  },
} as const satisfies Record<string, Said>;

export function fieldFault(code: keyof typeof faultMessages): FieldFault {
  return { code, message: faultMessages[code] };
}

/** The territory's own names come first; a shipped sector or kind is also known by other words. */
export function actorChoiceParser(
  choices: readonly FieldChoice[],
  key: string,
  former: readonly FormerSector[] = [],
): Parser {
  const byName = choiceParser(choices, headingKey);
  let names: SectorNames | undefined;
  const readSector = (text: string): string | null => {
    names ??= sectorNames(
      choices.filter(({ parent }) => parent !== null),
      former,
    );
    return typedSector(text, names);
  };
  return (text, notation) => {
    const named = byName(text, notation);
    if (named.ok) return named;
    const code = key === 'kind' ? readKind(text) : key === 'domains' ? readSector(text) : null;
    return code === null ? named : ok(code);
  };
}

export function communeValue({ name, code }: CommuneContent): string {
  return `${name} (${code})`;
}

export function communeContent(value: string): CommuneContent {
  return { name: value.slice(0, -8), code: value.slice(-6, -1) };
}

/** « Sète », « 34200 Sète », « Sète (34) », « Sète (34301) ». Five digits are a postcode or an INSEE code. */
function readTown(text: string, perimeter: readonly string[]): string | null {
  const [number = ''] = /\b(?:\d{5}|2[AB]\d{3})\b|(?<=\()(?:\d{2,3}|2[AB])(?=\))/.exec(text) ?? [];
  const commune = text
    .replace(number, '')
    .replace(/\(\)|,/g, '')
    .trim();
  const cells = { commune, communeCode: '', postcode: '', department: '' };
  const byCode = readCommune({ ...cells, communeCode: number.length === 5 ? number : '' }).commune;
  const byPostcode = readCommune({ ...cells, postcode: number }, number === '' ? perimeter : []).commune;
  const found = text.endsWith(`(${byCode?.code})`)
    ? byCode
    : (byPostcode ?? typedCommune(text, '', perimeter) ?? byCode);
  return found && communeValue(found);
}

export function townParser(perimeter: readonly string[]): Parser {
  const inFrance = parser((text) => readTown(text, perimeter), fieldFault('COMMUNE_UNKNOWN'));
  return (text, notation) =>
    typedCityAbroad(text, '', perimeter) ? refuse(fieldFault('CITY_ABROAD')) : inFrance(text, notation);
}

const name = parser((text) => (isNoName(text) ? null : text), fieldFault('NAME_INVALID'));
const summary = parser((text) => (holdsContact(text) ? null : text), fieldFault('CONTACT_IN_SUMMARY'));

/** The shipped fields that ask for more than their type. */
export const shippedParsers: Readonly<Partial<Record<ShippedKey, Parser>>> = {
  name,
  other_names: name,
  siren: parser((text) => readSiren(text, '').siren, 'SIREN_INVALID'),
  commune: townParser([]),
  country: parser(parseCountry, fieldFault('COUNTRY_UNKNOWN')),
  position: parser(parsePosition, fieldFault('POSITION_INVALID')),
  website: parser(readWebsite, 'WEBSITE_INVALID'),
  summary_fr: summary,
  summary_en: summary,
  inclusion: parser(readInclusion, fieldFault('INCLUSION_INVALID')),
};
