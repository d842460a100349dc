import { countryCodes, countryName } from '#kit/base/countries.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatSiren, formatSiret } from '#kit/base/siren.ts';
import { plainWords } from '#kit/base/text.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import { readSiret } from '#kit/forms/read-siret.ts';
import type { Request } from './application.rules.ts';
import type { IdentifierRefusal } from './identifiers.rules.ts';

export type Identity = Pick<Request, 'siret' | 'country' | 'registration'>;
export type IdentityRefusal = IdentifierRefusal | 'SIRET_AND_COUNTRY' | 'REGISTRATION_INVALID';

/** Organisations established there have a SIRET. */
const sireneArea = ['FR', 'GP', 'MQ', 'GF', 'RE', 'YT', 'BL', 'MF', 'PM'];

export function countriesAbroad(): string[] {
  return countryCodes().filter((code) => !sireneArea.includes(code));
}

/** What ceilings and totals count as one beneficiary: a SIREN, or a country and a registration number, as in `US-123456789`. */
export function legalUnitOf(identity: Identity): string {
  const { country, registration } = identity;
  return sirenOf(identity) ?? `${country}-${registration?.replace(/[^A-Za-z0-9]/g, '').toUpperCase()}`;
}

export function sirenOf({ siret, country, registration }: Identity): string | null {
  return siret?.slice(0, 9) ?? (country === 'FR' && registration?.length === 9 ? registration : null);
}

/** For an imported beneficiary whose establishment is not known. */
export function identityBySiren(siren: string): Identity {
  return { siret: null, country: 'FR', registration: siren };
}

/** For an imported beneficiary without a SIREN: ceilings and totals go by its name. No applicant can choose this country. */
export function identityByName(name: string): Identity {
  return { siret: null, country: 'FR', registration: sha256(plainWords(name)).slice(0, 12) };
}

export function isKnownByName({ country }: Pick<Identity, 'country'>): boolean {
  return country === 'FR';
}

/** « SIRET 000 000 109 00017 », or « États-Unis, 12-3456789 ». */
export function formatIdentity({ siret, country, registration }: Identity, lang: Lang): string {
  const siren = sirenOf({ siret, country, registration });
  if (siret === null && siren !== null) return `SIREN ${formatSiren(siren)}`;
  if (isKnownByName({ country })) return lang === 'fr' ? 'SIRET non connu' : 'SIRET not known';
  return siret === null
    ? `${countryName(country ?? '', lang)}, ${registration}`
    : `SIRET ${formatSiret(siret)}`;
}

/** The field `siret`, or else `country` and `registration`. */
export function readIdentity(
  read: Pick<FormReader<IdentityRefusal>, 'text' | 'has' | 'object' | 'choice'>,
): Identity {
  if (!read.has('country') && !read.has('registration'))
    return { siret: readSiret(read), country: null, registration: null };
  if (read.has('siret')) read.object('siret', 'SIRET_AND_COUNTRY');
  const country = read.choice('country', countriesAbroad());
  const registration = read.text('registration', 40);
  if (!/[A-Za-z0-9]/.test(registration)) read.object('registration', 'REGISTRATION_INVALID');
  return { siret: null, country, registration };
}
