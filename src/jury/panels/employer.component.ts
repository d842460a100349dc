import { ask } from '#kit/fields/ask.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { JurorDetails } from '../model/jury.rules.ts';
import { juryWords } from './messages.ts';

/** The SIREN also takes a SIRET. */
export function employerFields(autocomplete?: string): FormFields<Omit<JurorDetails, 'name'>> {
  return {
    organisation: ask.text(juryWords.organisation, { autocomplete }).optional(),
    siren: ask.siren(juryWords.siren, { width: 'medium' }).optional(),
  };
}
