import { identifierDigits, isSiren, isSiret } from '../base/siren.ts';
import type { FormReader } from './form-reader.ts';

export const siretRefusals = {
  SIRET_REQUIRED: {
    fr: 'Saisissez le SIRET. Il est obligatoire pour une organisation établie en France.',
    en: 'Enter the SIRET. It is required for an organisation established in France.',
  },
  SIREN_ALONE: {
    fr: 'Ce numéro est un SIREN. Ajoutez les cinq chiffres de l’établissement pour obtenir le SIRET.',
    en: 'This is the SIREN: add the five-digit establishment number to get the SIRET.',
  },
  SIRET_INVALID: {
    fr: 'Ce SIRET n’est pas valide. Vérifiez ses 14 chiffres.',
    en: 'This SIRET is not valid. Check its 14 digits.',
  },
} as const;

/** The essential data of a grant name the establishment, so a SIREN is not enough (décret 2017-779, art. 1). */
export function siretFault(digits: string): 'SIREN_ALONE' | 'SIRET_INVALID' | null {
  if (isSiret(digits)) return null;
  return isSiren(digits) ? 'SIREN_ALONE' : 'SIRET_INVALID';
}

/** The field `siret`. */
export function readSiret(
  read: Pick<FormReader<keyof typeof siretRefusals>, 'text' | 'has' | 'object'>,
): string {
  if (!read.has('siret')) read.object('siret', 'SIRET_REQUIRED');
  const siret = identifierDigits(read.text('siret'));
  const fault = siretFault(siret);
  if (fault) read.object('siret', fault);
  return siret;
}
