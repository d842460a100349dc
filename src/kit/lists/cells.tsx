import type { ComponentChildren, VNode } from 'preact';
import type { ChoiceColour } from '../base/colours.ts';
import { contactHref } from '../base/contact-link.ts';
import type { Lang } from '../base/i18n.ts';
import { type DataColumn, valueSeparator } from './list.ts';
import { colourOf, writtenValue } from './values.ts';

export function ChoiceTag({ label, colour }: { label: string; colour: ChoiceColour | null }): VNode {
  if (colour === null) return <span>{label}</span>;
  return (
    <span class="choice-tag" data-colour={colour}>
      {label}
    </span>
  );
}

/** What the table shows for a column that has no `cell` of its own. */
export function defaultCell<Row>(column: DataColumn<Row>, lang: Lang): (row: Row) => ComponentChildren {
  if (column.type === 'choice' || column.type === 'choices') {
    const ranks = new Map(column.choices.map((one, rank) => [one.value, rank]));
    return (row) =>
      [column.value(row) ?? []].flat().map((value, place, values) => {
        const rank = ranks.get(value) ?? -1;
        const colour = colourOf(column, rank);
        // Coloured tags stand apart without it.
        const isBetweenTags =
          colour !== null && colourOf(column, ranks.get(values[place - 1] ?? '') ?? -1) !== null;
        return [
          place > 0 && <span class={isBetweenTags ? 'visually-hidden' : undefined}>{valueSeparator}</span>,
          <ChoiceTag label={column.choices[rank]?.label ?? value} colour={colour} />,
        ];
      });
  }
  if (column.type !== 'text' || !column.link) return writtenValue(column, lang);
  return (row) => {
    const text = column.value(row);
    const href = text && column.link && contactHref(column.link, text);
    return href ? <a href={href}>{text}</a> : text;
  };
}
