import type { Said } from '../base/i18n.ts';
import { valueRefusals } from '../forms/messages.ts';
import { type Particulars, worded } from '../http/objection.ts';
import type { FieldFault } from './field.ts';

export type FaultCode = keyof typeof valueRefusals;

export function faultOf(code: FaultCode, particulars: Said<Particulars> | Particulars = {}): FieldFault {
  const { fr, en } = 'fr' in particulars ? particulars : { fr: particulars, en: particulars };
  return {
    code,
    message: { fr: worded(valueRefusals[code], fr, 'fr'), en: worded(valueRefusals[code], en, 'en') },
  };
}

export function unknownChoices(unknown: readonly string[]): FieldFault {
  const words = unknown.join(', ').slice(0, 100);
  const message = {
    fr: `« ${words} » n’est pas dans la liste des choix.`,
    en: `“${words}” is not in the list of choices.`,
  };
  return { code: 'CHOICE_UNKNOWN', message, unknown };
}
