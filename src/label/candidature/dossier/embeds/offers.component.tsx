import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { embedSource } from '#kit/formats/rich-text.ts';
import type { BlockChoice } from '#register/public.ts';
import { embedWords } from './messages.ts';
import { blockEmbed } from './offers.rules.ts';

/** Buttons of an answer's form. `document.island.ts` adds their `data-line` to the text without sending the form. */
export function OfferedBlocks({
  lang,
  blocks,
}: {
  readonly lang: Lang;
  readonly blocks: readonly BlockChoice[];
}): VNode | null {
  if (blocks.length === 0) return null;
  return (
    <fieldset class="answer-offers">
      <legend>{embedWords.offers[lang]}</legend>
      {blocks.map((block) => (
        <button
          key={block.id}
          type="submit"
          name="act"
          value={`block:${block.id}`}
          data-line={embedSource(blockEmbed(block))}
        >
          {block.label}
        </button>
      ))}
    </fieldset>
  );
}
