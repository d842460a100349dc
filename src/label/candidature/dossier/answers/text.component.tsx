import type { VNode } from 'preact';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Embed } from '#kit/formats/rich-text.ts';
import type { Visit } from '#kit/http/visit.ts';
import { RichText } from '#kit/ui/rich-text/rich-text.tsx';
import { findingPrefix } from '#register/public.ts';
import type { BlockNotes } from '../../../model/block-notes.rules.ts';
import type { RichAnswer } from '../../../model/rich-answer.rules.ts';
import { blockTitle } from '../../../model/rich-answer-text.rules.ts';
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
  /** Without them, each data block gives its own source. */
  readonly notes?: BlockNotes | undefined;
}

/** An answer with its tables, pictures and data. */
export function AnswerText({ visit, answer: { text, rich }, images, topHeading, notes }: Props): VNode {
  if (!rich)
    return <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(text, { topHeading }) }} />;
  const drawOther = (embed: Embed): VNode => {
    const block = embed.kind === 'block' && rich.blocks.find((one) => one.id === embed.id);
    if (!block) return <p class="muted">{missingText(embed, visit.lang)}</p>;
    return (
      <figure class="answer-data">
        <figcaption>{blockTitle(embed, block, visit.lang)}</figcaption>
        <BlockContent visit={visit} block={block} images={images} notes={notes} />
      </figure>
    );
  };
  return (
    <RichText
      visit={visit}
      text={rich.text}
      pictures={rich.images}
      images={images}
      topHeading={topHeading}
      drawOther={drawOther}
    />
  );
}

/** Says that a picture has no file, or that a block has no data. */
export function missingText({ kind, id, label }: Embed, lang: Visit['lang']): string {
  if (kind === 'block' && id.startsWith(findingPrefix)) return embedWords.keepFinding[lang];
  return embedWords[kind === 'image' ? 'missingImage' : 'missingBlock'][lang] + (label && ` (${label})`);
}
