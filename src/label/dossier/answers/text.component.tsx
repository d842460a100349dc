import type { VNode } from 'preact';
import { inlineHtml, markdownHtml } from '#kit/formats/markdown.ts';
import { isArranged, pictureRows, placeRow, widthLimit } from '#kit/formats/picture-rows.ts';
import { headerRows, type RichTable } from '#kit/formats/rich-table.ts';
import { type Embed, pictureWidths, type RichPart, richParts } from '#kit/formats/rich-text.ts';
import { alignedCells, highestHeadingOf } from '#kit/formats/rich-text-layout.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { AnswerImage, RichAnswer } from '../../model/rich-answer.rules.ts';
import { blockTitle } from '../../model/rich-answer-text.rules.ts';
import { BlockContent } from '../embeds/block.component.tsx';
import { embedWords } from '../embeds/messages.ts';

/** A draft's text gets `rich` from `withEmbeds`. Without it, `text` is in syntax 1. */
export interface ShownText {
  readonly text: string;
  readonly rich?: RichAnswer | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly answer: ShownText;
  /** The path below which this reader finds the dossier's pictures, such as `draftImages`. */
  readonly images: string;
  readonly topHeading: number;
}

/** An answer with its tables, pictures and data. */
export function AnswerText({ visit, answer: { text, rich }, images, topHeading }: Props): VNode {
  if (!rich)
    return <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(text, { topHeading }) }} />;
  const parts = richParts(rich.text);
  const options = { topHeading, highest: highestHeadingOf(parts) };
  const tables = parts.filter((part) => part.kind === 'table');
  return (
    <div class="answer-text">
      {pictureRows(parts, (part) => shownPicture(part, rich)).map((row) => {
        const [part] = row;
        const key = part.source;
        const pictures = row.flatMap((one) => shownPicture(one, rich) ?? []);
        if (isArranged(pictures))
          return <PictureRow key={key} visit={visit} row={pictures} images={images} />;
        if (part.kind === 'text')
          return (
            <div
              key={key}
              class="prose"
              dangerouslySetInnerHTML={{ __html: markdownHtml(part.source, options) }}
            />
          );
        if (part.kind === 'table')
          return (
            <Table key={key} table={part} name={embedWords.table[visit.lang](tables.indexOf(part) + 1)} />
          );
        return <Embedded key={key} visit={visit} embed={part} rich={rich} images={images} />;
      })}
    </div>
  );
}

function Table({ table, name }: { readonly table: RichTable; readonly name: string }): VNode {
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
            dangerouslySetInnerHTML={{ __html: inlineHtml(text) }}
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

/** Says that a picture has no file, or that a block has no data. */
export function missingText({ kind, label }: Embed, lang: Visit['lang']): string {
  return embedWords[kind === 'image' ? 'missingImage' : 'missingBlock'][lang] + (label && ` (${label})`);
}

interface EmbeddedProps extends Pick<Props, 'visit' | 'images'> {
  readonly embed: Embed;
  readonly rich: RichAnswer;
}

function Embedded({ visit, embed, rich, images }: EmbeddedProps): VNode {
  const { kind, id } = embed;
  const block = kind === 'block' && rich.blocks.find((one) => one.id === id);
  if (block)
    return (
      <figure class="answer-data">
        <figcaption>{blockTitle(embed, block, visit.lang)}</figcaption>
        <BlockContent visit={visit} block={block} images={images} />
      </figure>
    );
  const picture = shownPicture(embed, rich);
  if (!picture) return <p class="muted">{missingText(embed, visit.lang)}</p>;
  return <Figure visit={visit} picture={picture} images={images} />;
}

type ShownPicture = Embed & { readonly image: AnswerImage };

/** Null for another part, and for a picture without its file. */
function shownPicture(part: RichPart | Embed, rich: RichAnswer): ShownPicture | null {
  if (part.kind !== 'image') return null;
  const image = rich.images.find((one) => one.id === part.id);
  return image ? { ...part, image } : null;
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
        alt={label || embedWords.picture[visit.lang]}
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
