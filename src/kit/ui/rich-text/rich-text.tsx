import type { VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { inlineHtml, markdownHtml } from '../../formats/markdown.ts';
import { isArranged, type Pixels, pictureRows, placeRow, widthLimit } from '../../formats/picture-rows.ts';
import { headerRows, type RichTable } from '../../formats/rich-table.ts';
import { type Embed, pictureWidths, type RichPart, richParts } from '../../formats/rich-text.ts';
import { alignedCells, highestHeadingOf } from '../../formats/rich-text-layout.ts';
import type { Visit } from '../../http/visit.ts';
import { richTextWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  /** In syntax 2. */
  readonly text: string;
  readonly pictures: readonly (Pixels & { readonly id: string })[];
  /** The path below which this reader finds each picture, by its id. */
  readonly images: string;
  readonly topHeading: number;
  readonly lang?: Lang | undefined;
  /** Rewrites the address of each link. */
  readonly href?: ((address: string) => string) | undefined;
  /** Draws a data block, or a picture that has no file. Without it they are left out. */
  readonly drawOther?: (embed: Embed) => VNode;
}

type ShownPicture = Embed & { readonly image: Pixels };

/** A text with its tables and pictures. */
export function RichText({ visit, text, pictures, images, topHeading, lang, href, drawOther }: Props): VNode {
  const parts = richParts(text);
  const options = { topHeading, highest: highestHeadingOf(parts), href };
  const tables = parts.filter((part) => part.kind === 'table');
  const pictureOf = (part: RichPart): ShownPicture | null => {
    if (part.kind !== 'image') return null;
    const image = pictures.find((one) => one.id === part.id);
    return image ? { ...part, image } : null;
  };
  return (
    <div class="answer-text" lang={lang}>
      {pictureRows(parts, pictureOf).map((row) => {
        const [part] = row;
        const key = part.source;
        const shown = row.flatMap((one) => pictureOf(one) ?? []);
        if (isArranged(shown)) return <PictureRow key={key} visit={visit} row={shown} images={images} />;
        if (shown[0]) return <Figure key={key} visit={visit} picture={shown[0]} images={images} />;
        if (part.kind === 'text')
          return (
            <div
              key={key}
              class="prose"
              dangerouslySetInnerHTML={{ __html: markdownHtml(part.source, options) }}
            />
          );
        if (part.kind !== 'table') return drawOther?.(part);
        return (
          <Table
            key={key}
            href={href}
            table={part}
            name={richTextWords.table[visit.lang](tables.indexOf(part) + 1)}
          />
        );
      })}
    </div>
  );
}

function Table({
  table,
  name,
  href,
}: Pick<Props, 'href'> & { readonly table: RichTable; readonly name: string }): VNode {
  const header = headerRows(table);
  const rows = alignedCells(table).map((cells, y) => (
    <tr key={y}>
      {cells.map(({ text, column, colspan, rowspan, isNumber }) => {
        const Cell = y < header && text !== '' ? 'th' : 'td';
        return (
          <Cell
            key={column}
            scope={Cell === 'th' ? 'col' : undefined}
            colspan={colspan > 1 ? colspan : undefined}
            rowspan={rowspan > 1 ? rowspan : undefined}
            class={isNumber ? 'num' : undefined}
            dangerouslySetInnerHTML={{ __html: inlineHtml(text, href) }}
          />
        );
      })}
    </tr>
  ));
  return (
    <figure class="table-scroll" aria-label={name} tabindex={0}>
      <table class="answer-table">
        {header > 0 && <thead>{rows.slice(0, header)}</thead>}
        <tbody>{rows.slice(header)}</tbody>
      </table>
    </figure>
  );
}

interface RowProps extends Pick<Props, 'visit' | 'images'> {
  readonly row: readonly ShownPicture[];
}

function PictureRow({ visit, row, images }: RowProps): VNode {
  const share = (part: number, whole: number): string => `${Math.floor((10_000 * part) / whole) / 100}%`;
  return (
    <div class="answer-picture-row">
      {placeRow(row).map(({ picture, cell, width }) => {
        const drawn = Math.min(width, widthLimit(picture, picture.image));
        const style = { '--cell': share(cell, pictureWidths.max), '--width': share(drawn, cell) };
        return <Figure key={picture.id} visit={visit} picture={picture} images={images} style={style} />;
      })}
    </div>
  );
}

interface FigureProps extends Pick<Props, 'visit' | 'images'> {
  readonly picture: ShownPicture;
  readonly style?: Record<string, string>;
}

function Figure({ visit, picture: { id, label, image }, images, style }: FigureProps): VNode {
  return (
    <figure class="answer-picture" style={style}>
      <img
        src={visit.href(`${images}/${id}`)}
        alt={label || richTextWords.picture[visit.lang]}
        width={image.width}
        height={image.height}
      />
      {label && (
        <figcaption class="answer-note" aria-hidden="true">
          {label}
        </figcaption>
      )}
    </figure>
  );
}
