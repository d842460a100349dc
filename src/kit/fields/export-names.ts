// What a file calls a column and its choices. Pages have their own labels, so rewording a page changes no file.
import type { Lang, Said } from '../base/i18n.ts';
import { type CellValue, type ExportName, type Field, valueList } from './field.ts';

/** By column id, with `{year}` in place of a year, or by field key. */
export type ExportNames = Readonly<Record<string, ExportName>>;

export const yesNoExportLabels = { yes: { fr: 'Oui', en: 'Yes' }, no: { fr: 'Non', en: 'No' } } as const;

export function exportedChoice(name: ExportName | undefined, code: string): Said | undefined {
  return name?.values && Object.hasOwn(name.values, code) ? name.values[code] : undefined;
}

/** `field.show`, with the names that files give to its choices, and a `date` in digits in both languages. */
export function exportedText(field: Field, value: CellValue, lang: Lang): string {
  if (field.choices.length === 0) return field.show(value, field.type === 'date' ? 'fr' : lang);
  return valueList(value)
    .map(
      (code) => field.choices.find((one) => one.code === code)?.exportLabel?.[lang] ?? field.show(code, lang),
    )
    .join(' ; ');
}
