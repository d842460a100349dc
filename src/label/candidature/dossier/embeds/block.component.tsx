import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import type { BlockNotes } from '../../../model/block-notes.rules.ts';
import { type AnswerBlock, fileId } from '../../../model/rich-answer.rules.ts';
import { perimeterLine } from '../../../model/rich-answer-text.rules.ts';
import { embedWords } from './messages.ts';
import { storedBlock } from './stored-block.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly block: AnswerBlock;
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
  /** Of the page, which then prints its source and method. */
  readonly notes?: BlockNotes | undefined;
  /** Without it, the title is left to the caller. */
  readonly level?: 3;
  readonly isCard?: boolean;
}

/** A block's values, with their source in a note or under them. */
export function BlockContent({ visit, block, images, notes, level, isCard = false }: Props): VNode {
  const { lang } = visit;
  const shown = storedBlock(block, lang, { colour: visit.site.identity.colour });
  return (
    <BlockView
      block={{ ...shown, note: notes ? '' : perimeterLine(block, lang) }}
      lang={lang}
      level={level ?? null}
      isCard={isCard}
      noteNumber={notes?.numberOf(block)}
      imageAddress={(image) => visit.href(`${images}/${fileId(image)}`)}
    >
      {!notes && (
        <details class="answer-note">
          <summary>{embedWords.definition[lang]}</summary>
          <p>{block[lang].definition}</p>
        </details>
      )}
    </BlockView>
  );
}
