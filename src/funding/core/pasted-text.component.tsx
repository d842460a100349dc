import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { headsOf, isFigure, textParts } from './pasted-tables.rules.ts';

interface Props {
  readonly lang: Lang;
  readonly text: string;
  /** Names its tables for screen readers. */
  readonly name: string;
}

/** A text as somebody typed it, with the cells that they pasted as tables. */
export function PastedText({ lang, text, name }: Props): VNode {
  const parts = textParts(text);
  const tables = parts.filter((part) => typeof part !== 'string');
  return (
    <>
      {parts.map((part, rank) =>
        typeof part === 'string' ? (
          <TypedText key={rank} text={part} />
        ) : (
          <DataTable
            key={rank}
            caption={tables.length > 1 ? `${name} (${tables.indexOf(part) + 1})` : name}
            hideCaption
            dense
            scroll
            rows={part.rows}
            columns={headsOf(part, lang).map((head, column) => ({
              head,
              num: column > 0 && part.rows.every((row) => !row[column] || isFigure(row[column])),
              cell: (row: readonly string[]) => row[column],
            }))}
          />
        ),
      )}
    </>
  );
}
