import type { Said } from '#kit/base/i18n.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import type { Vocabulary } from '#kit/imports/target.ts';
import type { Field } from '../fields/field.rules.ts';
import { headingKey, type MappedColumn } from '../model/import-fields.rules.ts';
import { readDomain, readKind } from '../model/taxonomy.rules.ts';
import { likelyParent } from './sector-parent.rules.ts';

const groups: Readonly<Record<'existing' | 'domains' | 'kind', Said>> = {
  existing: { fr: 'Remplacer par', en: 'Replace with' },
  domains: { fr: 'Créer ce domaine', en: 'Create this sector' },
  kind: { fr: 'Créer ce type', en: 'Create this type' },
};

/** An unknown sector or kind is replaced by a known one, or created under a shipped one. A sector is created unless the team says otherwise. */
export function termVocabulary(field: Field): Vocabulary {
  const isSector = field.key === 'domains';
  const created = field.choices
    .filter(({ parent }) => parent === null)
    .map(({ code, label }) => ({
      value: `new:${code}`,
      label: { fr: `Créer, dans « ${label.fr} »`, en: `Create under “${label.en}”` },
      group: isSector ? groups.domains : groups.kind,
    }));
  const existing = field.choices.map(({ code, label }) => ({ value: code, label, group: groups.existing }));
  const names = new Set(
    field.choices.flatMap(({ code, label }) => [code, label.fr, label.en].map(headingKey)),
  );
  return {
    options: [...existing, ...created],
    separators: isSector ? /[|;\n]/ : undefined,
    weakSeparators: isSector ? /[,/]/ : undefined,
    knows: (text) =>
      names.has(headingKey(text)) ||
      cleanCell(text).text === '' ||
      (isSector ? readDomain(text) : readKind(text)) !== null,
    propose: (text) => (isSector ? `new:${likelyParent(text)}` : ''),
  };
}

/** A word of a list that the team mapped to a sector or a kind, or asked to create. */
export interface ChosenTerm {
  readonly key: string;
  readonly name: string;
  readonly code: string;
  /** The shipped one under which it is to be created; null when it exists. */
  readonly parent: string | null;
}

export function chosenTerms(columns: readonly MappedColumn[], field: 'domains' | 'kind'): ChosenTerm[] {
  const values = columns.flatMap((one) => (one.field === field ? Object.values(one.values ?? {}) : []));
  const terms = values
    .filter(({ option }) => option !== '')
    .map(({ text, option }) => {
      const key = headingKey(text);
      const parent = /^new:(.+)/.exec(option)?.[1] ?? null;
      return {
        key,
        name: text,
        parent,
        code: parent === null ? option : `${parent}.${key.replaceAll(' ', '-')}`,
      };
    });
  return [...new Map(terms.map((term) => [term.key, term])).values()];
}
