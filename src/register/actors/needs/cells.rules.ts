// Needs as columns of the team's table, as cells of its history, and as answers to a survey.
import { countryCodes, countryName } from '#kit/base/countries.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type CellValue, type ExportName, type FieldChoice, valueList } from '#kit/fields/field.ts';
import { visibilities } from '../core/visibility.rules.ts';
import { tableField } from '../fields/describe.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { needExportNames } from './export-names.rules.ts';
import { countriesText, type Need, type NeedKind, needKinds, needNames } from './need.rules.ts';

export type NeedValues = Readonly<Record<string, CellValue>>;

export const needsKey = 'needs';
export const needCountriesKey = 'need_countries';
const needsUntilKey = 'needs_until';

export function needKey<Kind extends NeedKind>(kind: Kind): `need_${Kind}` {
  return `need_${kind}`;
}

export function needKindOf(key: string): NeedKind | null {
  return needKinds.find((kind) => needKey(kind) === key) ?? null;
}

export function isNeedKey(key: string): boolean {
  return Object.hasOwn(needExportNames, key);
}

/** One whole need as a text. Two are equal only if the needs are. */
export function needCell(need: Need | null | undefined): CellValue {
  if (!need) return null;
  const { kind, isPublic, endsOn, note, countries } = need;
  return JSON.stringify({ kind, isPublic, endsOn, note, countries });
}

export function needOfCell(value: CellValue | undefined): Need | null {
  return typeof value === 'string' && value.startsWith('{') ? (JSON.parse(value) as Need) : null;
}

export function needCells(needs: readonly Need[]): NeedValues {
  return Object.fromEntries(needs.map((need) => [needKey(need.kind), needCell(need)]));
}

/** The columns that sum up a company's open needs. */
export function openNeedValues(open: readonly Need[]): NeedValues {
  const countries = open.flatMap((need) => need.countries);
  return {
    [needsKey]: open.length > 0 ? open.map((need) => need.kind) : null,
    [needCountriesKey]: countries.length > 0 ? countries : null,
    [needsUntilKey]: open.map((need) => need.endsOn).sort()[0] ?? null,
  };
}

export const needAudiences = {
  team: visibilities.team,
  public: { fr: 'Public', en: 'Public' },
} as const satisfies Record<string, Said>;

export function untilText({ endsOn }: Need, lang: Lang): string {
  return `${lang === 'fr' ? 'jusqu’au' : 'until'} ${formatPartialDate(endsOn, lang)}`;
}

function showNeed(value: CellValue, lang: Lang): string {
  const need = needOfCell(value);
  if (!need) return '';
  const audience = needAudiences[need.isPublic ? 'public' : 'team'][lang];
  const parts = [audience, untilText(need, lang), countriesText(need.countries, lang), need.note];
  return parts.filter(Boolean).join(' · ');
}

/** An export that comes back is matched by these labels, so they are the headings of files. */
function column(key: keyof typeof needExportNames, type: Field['type']): Field {
  const exportName: ExportName = needExportNames[key];
  return { ...tableField(key, { fr: exportName.fr, en: exportName.en }, type), exportName, editable: false };
}

function choicesColumn(key: keyof typeof needExportNames, choices: readonly FieldChoice[]): Field {
  const labels = new Map(choices.map(({ code, label }) => [code, label]));
  return {
    ...column(key, 'choices'),
    choices,
    read: ({ values }) => values[key] ?? null,
    show: (value, lang) =>
      valueList(value)
        .map((code) => labels.get(code)?.[lang] ?? code)
        .join(' ; '),
  };
}

/** One for each kind. It holds the need even after its end. */
export const needFields: readonly Field[] = needKinds.map((kind) => ({
  ...column(needKey(kind), 'text'),
  show: showNeed,
}));

let countries: readonly FieldChoice[] | undefined;

export function countryChoices(): readonly FieldChoice[] {
  countries ??= countryCodes().map((code) => ({
    code,
    label: { fr: countryName(code, 'fr'), en: countryName(code, 'en') },
    parent: null,
  }));
  return countries;
}

const colours = { investors: 'green', customers: 'blue', hiring: 'purple', partners: 'orange' } as const;

let columns: readonly Field[] | undefined;

export function needColumns(): readonly Field[] {
  columns ??= [
    choicesColumn(
      needsKey,
      needKinds.map((code) => ({
        code,
        label: needNames[code],
        exportLabel: needExportNames.needs.values[code],
        parent: null,
        colour: colours[code],
      })),
    ),
    choicesColumn(needCountriesKey, countryChoices()),
    column(needsUntilKey, 'date'),
    ...needFields,
  ];
  return columns;
}
