// The checkboxes for the answers that an application offers to a profile. `id` is the application's.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { companyFieldNames } from '#kit/questionnaire/messages.ts';
import { domains, factTypes, type ProfileOffer } from '#register/public.ts';
import { profileWords } from './profiles.messages.ts';

type Changes = ProfileOffer['changes'];
type Figures = ProfileOffer['figures'];

/** A form sends it back, so that a changed offer is read again. */
export function offerHash(offer: unknown): string {
  return sha256(JSON.stringify(offer, (_, value) => (typeof value === 'bigint' ? String(value) : value)));
}

export function answerLabel(field: string, lang: Lang): string {
  const names: Partial<Record<string, Said>> = companyFieldNames;
  return names[field]?.[lang] ?? field;
}

export function textBoxes(id: string, changes: Changes, lang: Lang): FormField<Changes> {
  return ask.ticked(changes, ({ field, after }) => {
    const sector = Object.entries(domains).find(([code]) => field === 'domains' && code === after);
    const hint = typeof after === 'string' ? (sector?.[1][lang] ?? after) : 'name' in after ? after.name : '';
    return ask.tick(answerLabel(field, lang), { hint }).named(`${field}-${id}`);
  });
}

export function figureBoxes(id: string, figures: Figures, lang: Lang): FormField<Figures> {
  return ask.ticked(figures, ({ type, date, number, euroCents }) => {
    const label = `${factTypes[type][lang]} ${date} (${profileWords.confidential[lang]})`;
    const hint = number === null ? formatAmount(euroCents, lang) : formatNumber(number, lang);
    return ask.tick(label, { hint }).named(`${type}-${date}-${id}`);
  });
}
