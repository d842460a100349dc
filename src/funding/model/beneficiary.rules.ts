import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatRegistration, registrationFaults, registrationKey } from '#kit/base/registration.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatSiren, formatSiret, identifierDigits } from '#kit/base/siren.ts';
import { plainWords } from '#kit/base/text.ts';
import type { FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { siretFault } from '#kit/forms/read-siret.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Request } from './application.rules.ts';
import type { IdentifierRefusal } from './identifiers.rules.ts';

export type Identity = Pick<Request, 'siret' | 'country' | 'registration'>;
export type IdentityRefusal = IdentifierRefusal | 'SIRET_AND_COUNTRY' | 'REGISTRATION_INVALID';

/** What ceilings and totals count as one beneficiary: a SIREN, or a country and a registration number, as in `US-123456789`. */
export function legalUnitOf(identity: Identity): string {
  const { country, registration } = identity;
  return sirenOf(identity) ?? registrationKey({ country: country ?? '', registration: registration ?? '' });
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

const founderPrefix = 'founder';

/** For a founder whose company does not exist yet. It is counted with no other applicant, and is never awarded anything. */
export function founderIdentity(organisationId: string): Identity {
  return { siret: null, country: 'FR', registration: founderPrefix + organisationId.replaceAll('-', '') };
}

export function awaitsSiret({ country, registration }: Partial<Identity>): boolean {
  return country === 'FR' && registration?.startsWith(founderPrefix) === true;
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
    ? formatRegistration({ country: country ?? '', registration: registration ?? '' }, lang)
    : `SIRET ${formatSiret(siret)}`;
}

export type TypedIdentity = Readonly<Record<keyof Identity, string>>;

/** A SIRET, or else a country and a registration number. */
export function identityOf(
  typed: TypedIdentity,
): Result<Identity, Objection<IdentityRefusal | FieldRefusal>> {
  const { country, registration } = typed;
  if (country === '' && registration === '') {
    const siret = identifierDigits(typed.siret.slice(0, 256));
    const code = typed.siret === '' ? 'SIRET_REQUIRED' : siretFault(siret);
    return code ? refuse({ field: 'siret', code }) : ok({ siret, country: null, registration: null });
  }
  const faults = registrationFaults(typed);
  return faults.length > 0 ? refuse(...faults) : ok({ siret: null, country, registration });
}

/** The field `siret`, or else `country` and `registration`. */
export function readIdentity(read: Pick<FormReader<IdentityRefusal>, 'text' | 'has' | 'object'>): Identity {
  const text = (field: string): string => (read.has(field) ? read.text(field, Infinity) : '');
  const typed = { siret: text('siret'), country: text('country'), registration: text('registration') };
  const identity = identityOf(typed);
  if (identity.ok) return identity.value;
  for (const { field, code, ...particulars } of identity.refusals) read.object(field, code, particulars);
  return { siret: '', country: null, registration: null };
}
