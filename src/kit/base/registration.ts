// The number of an organisation that has no SIRET: a n° TAHITI, a RIDET, or that of another country's register.
import { countryCodes, countryName } from './countries.ts';
import type { Lang } from './i18n.ts';

export interface Registration {
  readonly country: string;
  readonly registration: string;
}

/** Organisations established there have a SIRET. */
const sireneArea = ['FR', 'GP', 'MQ', 'GF', 'RE', 'YT', 'BL', 'MF', 'PM'];

export function countriesAbroad(): string[] {
  return countryCodes().filter((code) => !sireneArea.includes(code));
}

/** Of a stored row. */
export function registrationOf({
  country,
  registration,
}: {
  readonly country?: string | null;
  readonly registration?: string | null;
}): Registration | null {
  return country && registration ? { country, registration } : null;
}

/** The same however it was typed, as in `US-123456789`. */
export function registrationKey({ country, registration }: Registration): string {
  return `${country}-${registration.replace(/[^A-Za-z0-9]/g, '').toUpperCase()}`;
}

/** « États-Unis, 12-3456789 » */
export function formatRegistration({ country, registration }: Registration, lang: Lang): string {
  return `${countryName(country, lang)}, ${registration}`;
}

interface RegistrationFault {
  readonly field: string;
  readonly code: 'SIRET_AND_COUNTRY' | 'REGISTRATION_INVALID' | 'REQUIRED' | 'NOT_OFFERED' | 'TOO_LONG';
  readonly text?: string;
}

export function registrationFaults({
  siret,
  country,
  registration,
}: Registration & { readonly siret: string }): RegistrationFault[] {
  const faults: RegistrationFault[] = [];
  if (siret !== '') faults.push({ field: 'siret', code: 'SIRET_AND_COUNTRY' });
  if (!countriesAbroad().includes(country))
    faults.push({ field: 'country', code: country === '' ? 'REQUIRED' : 'NOT_OFFERED' });
  if (registration === '') faults.push({ field: 'registration', code: 'REQUIRED' });
  else if (registration.length > 40) faults.push({ field: 'registration', code: 'TOO_LONG', text: '40' });
  else if (!/[A-Za-z0-9]/.test(registration))
    faults.push({ field: 'registration', code: 'REGISTRATION_INVALID' });
  return faults;
}
