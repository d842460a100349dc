import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import type { ChoiceColour } from '../fields/colours.ts';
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
      [column.value(row) ?? []].flat().map((value, place) => {
        const rank = ranks.get(value) ?? -1;
        return [
          place > 0 && <span class="visually-hidden">{valueSeparator}</span>,
          <ChoiceTag label={column.choices[rank]?.label ?? value} colour={colourOf(column, rank)} />,
        ];
      });
  }
  if (column.type !== 'text' || !column.link) return writtenValue(column, lang);
  return (row) => {
    const text = column.value(row);
    const href = text && (column.link === 'email' ? mailAddress(text) : phoneAddress(text));
    return href ? <a href={href}>{text}</a> : text;
  };
}

function mailAddress(text: string): string | null {
  return /^[^\s@]+@[^\s@]+$/.test(text)
    ? `mailto:${text.toWellFormed().split('@').map(encodeURIComponent).join('@')}`
    : null;
}

/** Null for a text that is more than one number, such as a number and its extension. */
function phoneAddress(text: string): string | null {
  const number = text.replace(/\(0\)|[\s.()-]/g, '');
  return /^\+?\d{4,15}$/.test(number) ? `tel:${number}` : null;
}
