import type { Said } from '#kit/base/i18n.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import type { Vocabulary } from '#kit/imports/target.ts';
import { unknownSizeKind, unknownSizeLabel } from '#register/actors/core/unknown-size.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { sectorKey } from '#register/actors/model/sector-labels.rules.ts';
import { noParent } from '#register/actors/model/subdomain.rules.ts';
import { isDomainName, isStartupDomain, readKind } from '#register/actors/model/taxonomy.rules.ts';
import { suggestedKind } from './kinds/words.rules.ts';
import { sectorSuggester } from './sector-suggestions.rules.ts';

const groups: Readonly<Record<'existing' | 'domains' | 'kind', Said>> = {
  existing: { fr: 'Remplacer par', en: 'Replace with' },
  domains: { fr: 'Créer ce domaine', en: 'Create this sector' },
  kind: { fr: 'Créer ce type', en: 'Create this type' },
};

const withoutParent = {
  value: `new:${noParent}`,
  label: { fr: 'Créer, sans domaine parent', en: 'Create without a parent' },
  group: groups.domains,
};

/** An unknown sector or kind is replaced by a known one, or created under a shipped one. A sector may also have no parent. */
export function termVocabulary(field: Field): Vocabulary {
  const isSector = field.key === 'domains';
  const created = field.choices
    .filter(({ parent }) => parent === null)
    .map(({ code, label }) => ({
      value: `new:${code}`,
      label: { fr: `Créer, dans « ${label.fr} »`, en: `Create under “${label.en}”` },
      group: isSector ? groups.domains : groups.kind,
    }));
  const existing = [
    ...field.choices.filter(({ code }) => code !== unknownSizeKind.code),
    ...(isSector ? [] : [{ code: unknownSizeKind.code, label: unknownSizeLabel }]),
  ].map(({ code, label }) => ({ value: code, label, group: groups.existing }));
  // The sectors shipped last are suggested rather than known, so that a program's answer about one of their names still counts.
  const names = new Set(
    field.choices
      .filter(({ code }) => !isStartupDomain(code))
      .flatMap(({ code, label }) => [code, label.fr, label.en].map(headingKey)),
  );
  return {
    options: [...existing, ...(isSector ? [withoutParent] : []), ...created],
    separators: isSector ? /[|;\n]/ : undefined,
    weakSeparators: isSector ? /[,/]/ : undefined,
    knows: (text) =>
      names.has(headingKey(text)) ||
      cleanCell(text).text === '' ||
      (isSector ? isDomainName(text) : readKind(text) !== null),
    ...(isSector ? { suggester: sectorSuggester(field) } : { propose: suggestedKind }),
  };
}

/** A word of a list that the team mapped to a sector or a kind, or asked to create. */
export interface ChosenTerm {
  readonly key: string;
  readonly name: string;
  /** For sectors it may be several codes between spaces, or none. */
  readonly code: string;
  /** The shipped one under which it is to be created; null when it exists. */
  readonly parent: string | null;
}

/** Shortest first. The database does not keep the order of an object's keys, and the preview and the import must agree. */
function valuesOf({ values = {} }: MappedColumn): NonNullable<MappedColumn['values']>[string][] {
  return Object.entries(values)
    .sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1))
    .map(([, value]) => value);
}

export function chosenTerms(columns: readonly MappedColumn[], field: 'domains' | 'kind'): ChosenTerm[] {
  const values = columns.flatMap((one) => (one.field === field ? valuesOf(one) : []));
  const firstSpellings = new Map<string, string>();
  const terms = values
    .filter(({ option }) => option !== '' || field === 'domains')
    .map(({ text, option }) => {
      const parent = /^new:(.+)/.exec(option)?.[1] ?? null;
      const spelling = `${option} ${field === 'domains' ? sectorKey(text) : text}`;
      const name = firstSpellings.get(spelling) ?? text;
      firstSpellings.set(spelling, name);
      const code = parent === null ? option : `${parent}.${headingKey(name).replaceAll(' ', '-')}`;
      return { key: headingKey(text), name, parent, code };
    });
  return [...new Map(terms.map((term) => [term.key, term])).values()];
}
