import type { Lang } from '#kit/base/i18n.ts';
import type { ChoiceFilter, DataColumn } from '#kit/lists/list.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { listColumn } from '../columns.rules.ts';
import type { TableYears } from '../years.rules.ts';
import { columnTargets } from './queries.ts';
import { linkColumns, linkedSlugs } from './rules.ts';

const shownKeys = ['link_spun_off_from', 'link_incubated_by', 'link_accelerated_by', 'link_partner_of'];

interface LinkParts {
  readonly columns: DataColumn<StoredActor>[];
  readonly filters: ChoiceFilter<StoredActor>[];
  /** The keys of the columns that no organisation fills. */
  readonly unused: readonly string[];
}

/** A type of link is only offered as a column until the territory has one. It is then exported, and can be filtered. */
export async function linkParts(ctx: Reader, lang: Lang, years: TableYears): Promise<LinkParts> {
  const targets = Map.groupBy(
    (await columnTargets(ctx)).filter(({ isListed }) => isListed),
    ({ key }) => key,
  );
  return {
    columns: linkColumns.map((field) => ({
      ...listColumn(field, lang, years),
      exportOnly: !targets.has(field.key) || !shownKeys.includes(field.key),
      pageOnly: !targets.has(field.key),
    })),
    filters: linkColumns
      .filter(({ key }) => targets.has(key))
      .map((field) => ({
        id: field.key,
        label: field.label[lang],
        filter: false,
        choices: (targets.get(field.key) ?? []).map(({ slug, name }) => ({
          value: slug,
          label: name,
          plain: true,
        })),
        choicesFromRows: true,
        emptyValue: unknownValue,
        values: (actor) => linkedSlugs(field.read(actor)),
      })),
    unused: linkColumns.flatMap(({ key }) => (targets.has(key) ? [] : key)),
  };
}
