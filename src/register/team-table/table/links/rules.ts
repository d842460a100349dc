// Links as columns of the team's table, one for each type. A cell holds the slug and the name of each linked organisation.
import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { type CellValue, type FieldFault, valueList } from '#kit/fields/field.ts';
import { splitNames } from '#kit/imports/rows.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { linkTypes } from '#register/actors/model/import-fields.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';
import { linkExportNames } from './export-names.rules.ts';

const typesByKey = new Map<string, RelationType>(linkTypes.map(({ field, type }) => [field, type]));

export function linkKeyType(key: string): RelationType | undefined {
  return typesByKey.get(key);
}

export function linkItem({ slug, name }: ActorName): string {
  return `${slug} ${name}`;
}

export function linkedSlugs(value: CellValue): string[] {
  return valueList(value).map((item) => item.slice(0, item.indexOf(' ')));
}

/** They read a text only through `withLinkParser`. */
export const linkColumns: readonly Field[] = Object.entries(linkExportNames).map(
  ([key, label]): Field => ({
    ...tableField(key, label, 'text'),
    many: true,
    public: true,
    exportName: { ...label, isLast: true },
    read: ({ values }) => (values[key] ? valueList(values[key]).toSorted() : null),
    show: (value) =>
      valueList(value)
        .map((item) => item.slice(item.indexOf(' ') + 1))
        .join(' ; '),
  }),
);

function nameFault(name: string, found: readonly ActorName[]): FieldFault {
  const paths = found
    .slice(0, 5)
    .map(({ slug }) => `/acteurs/${slug}`)
    .join(', ');
  const unknown: Said = {
    fr: `« ${name} » n’est pas dans l’annuaire. Vérifiez le nom, ou ajoutez d’abord cette organisation.`,
    en: `“${name}” is not in the directory. Check the name, or add this organisation first.`,
  };
  const ambiguous: Said = {
    fr: `Plusieurs organisations s’appellent « ${name} ». Saisissez l’un de ces liens : ${paths}.`,
    en: `Several organisations are called “${name}”. Enter one of these links: ${paths}.`,
  };
  return found.length === 0
    ? { code: 'OTHER_UNKNOWN', message: unknown }
    : { code: 'OTHER_AMBIGUOUS', message: ambiguous };
}

function parseLinks(text: string, index: ActorIndex): Result<CellValue, FieldFault> {
  const named = (name: string): ActorName[] => index.named(name).filter(({ state }) => state === 'listed');
  const items = new Set<string>();
  for (const part of partsOf(cleanCell(text).text, 'bars only'))
    for (const name of named(part).length > 0 ? [part] : splitNames(part)) {
      const found = named(name);
      if (!found[0] || found.length > 1) return refuse(nameFault(name.slice(0, 100), found));
      items.add(linkItem(found[0]));
    }
  return ok(items.size > 0 ? [...items].sort() : null);
}

/** A column of links that finds names, acronyms and links to pages in this directory. Any other field is left as it is. */
export function withLinkParser(field: Field, index: ActorIndex | null): Field {
  return index && linkKeyType(field.key) ? { ...field, parse: (text) => parseLinks(text, index) } : field;
}
