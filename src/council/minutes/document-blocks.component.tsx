import { markdownHtml } from '#kit/formats/markdown.ts';
import { asFacts, type PdfBlock } from '#kit/pdf/pdf-document.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';

/** The blocks of a document as a page: the same words as its PDF. `top` is the level of its highest headings. */
export function DocumentBlocks({ blocks, top = 3 }: { blocks: readonly PdfBlock[]; top?: 2 | 3 }) {
  return (
    <div class="stack">
      {blocks.map((block, index) => (
        // A block has no other identity than its place, and never moves.
        <Block key={String(index)} block={block} top={top} />
      ))}
    </div>
  );
}

function Block({ block, top }: { block: PdfBlock; top: number }) {
  switch (block.kind) {
    case 'heading':
      return <Title level={top + block.level - 1} text={block.text} />;
    case 'list':
      return (
        <ul>
          {block.items.map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      );
    case 'facts':
      return (
        <dl class="facts">
          {block.rows.map(({ label, value }) => (
            <Fact key={label} term={label}>
              {value}
            </Fact>
          ))}
        </dl>
      );
    case 'figures':
      return <Block block={{ kind: 'facts', rows: asFacts(block) }} top={top} />;
    case 'table':
      return <BlockTable table={block} />;
    case 'quote':
      return <blockquote>{block.text}</blockquote>;
    case 'hash':
      return (
        <p>
          {block.label} <span class="hash">{block.value}</span>
        </p>
      );
    case 'markdown':
      return (
        <div
          class="prose"
          lang={block.lang}
          dangerouslySetInnerHTML={{ __html: markdownHtml(block.text, { topHeading: top + 1 }) }}
        />
      );
    case 'signatures':
      return (
        <TypedText
          text={[block.text, ...block.signers.map((one) => `${one.capacity}\n${one.name}`)].join('\n\n')}
        />
      );
    case 'note':
      return <Notice kind="info" text={block.text} />;
    case 'paragraph':
      return <TypedText text={block.text} lang={block.lang} />;
  }
}

function Title({ level, text }: { level: number; text: string }) {
  const Heading = `h${level}` as 'h2';
  return <Heading>{text}</Heading>;
}

function BlockTable({ table }: { table: Extract<PdfBlock, { kind: 'table' }> }) {
  return (
    <section class="table-scroll" tabindex={0} aria-label={table.caption}>
      <table class="table" data-density="dense">
        <caption>{table.caption}</caption>
        <thead>
          <tr>
            {table.head.map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {table.rows.map((cells, at) => (
            <tr key={String(at)}>
              {cells.map((cell, index) => (
                <td key={table.head[index]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
