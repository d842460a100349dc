import type { Sequence } from '#kit/base/sequence.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import type { SourceField } from '#register/actors/model/import-fields.rules.ts';

interface Site {
  /** The territory's address, as its public files give it. */
  readonly url: string;
  readonly slugs: ReadonlySet<string>;
}

/** Whether these are the columns of a directory's public file, `acteurs.csv`. */
export function isPublicFile({ columns }: Choices): boolean {
  return ['slug', 'profile'].every((name) => columns.some(({ heading }) => heading === name));
}

/**
 * A public file's slugs identify its rows only on the site that wrote it. Elsewhere they name nobody, or somebody else: the column
 * is then left out, and the rows are found by SIREN and name.
 */
export function withOwnSlugsOnly(choices: Choices, rows: ChosenRows, site: Site): Choices {
  const cells = (name: string): Sequence<string> =>
    rows.filled(choices.columns.findIndex(({ heading }) => heading === name));
  const isOwn =
    cells('profile').some((address) => address.startsWith(`${site.url}/acteurs/`)) &&
    cells('slug').some((slug) => site.slugs.has(slug));
  const columns = choices.columns.map((column) =>
    column.heading === 'slug' ? { ...column, field: isOwn ? 'slug' : null } : column,
  );
  return { ...choices, columns };
}

const sourceColumns: ReadonlyMap<string, SourceField> = new Map([
  ['source', 'source_title'],
  ['source_url', 'source_url'],
  ['mark', 'source_mark'],
]);

/** In a public file, `source` is a title and `source_url` its address. In any other list, « Source » is an address. */
export function withPublicSources(choices: Choices): Choices {
  const { columns } = choices;
  const isMisread =
    ['source_url', 'source_read_on'].every((name) => columns.some(({ heading }) => heading === name)) &&
    columns.some(({ heading, field }) => heading === 'source' && field === 'source_url');
  if (!isMisread) return choices;
  return {
    ...choices,
    columns: columns.map((column) => ({
      ...column,
      field: sourceColumns.get(column.heading) ?? column.field,
    })),
  };
}
