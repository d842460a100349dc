import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { BlockNotes } from '../../model/block-notes.rules.ts';
import type { Illustrated } from '../../model/rich-answer.rules.ts';
import { blockTitle } from '../../model/rich-answer-text.rules.ts';
import { BlockContent } from '../dossier/embeds/block.component.tsx';
import { overviewWords } from './overview.messages.ts';

interface Props {
  readonly visit: Visit;
  readonly content: Pick<Illustrated, 'overview'>;
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
  /** Without them, each block gives its own source. */
  readonly notes?: BlockNotes | undefined;
  readonly children?: ComponentChildren;
}

/** The findings and champions of a dossier's first page. */
export function DossierOverview({
  visit,
  content: { overview = [] },
  images,
  notes,
  children,
}: Props): VNode {
  if (overview.length === 0) return <>{children}</>;
  return (
    <section aria-labelledby="frozen-overview">
      <h2 id="frozen-overview">{overviewWords.title[visit.lang]}</h2>
      {children}
      <div class="dossier-overview">
        {overview.map((block) => (
          <div key={block.id} class={block.kind === 'chart' ? 'finding' : undefined}>
            <h3 class="finding-sentence">{blockTitle({ label: '' }, block, visit.lang)}</h3>
            <BlockContent visit={visit} block={block} images={images} notes={notes} />
          </div>
        ))}
      </div>
    </section>
  );
}

export function DossierNotes({ lang, notes }: { lang: Lang; notes: BlockNotes | undefined }): VNode | null {
  if (!notes?.texts.length) return null;
  return (
    <section aria-labelledby="frozen-notes">
      <h2 id="frozen-notes">{overviewWords.notes[lang]}</h2>
      <ol class="finding-notes">
        {notes.texts.map((text, rank) => (
          <li key={text} id={`note-${rank + 1}`}>
            {text}
          </li>
        ))}
      </ol>
    </section>
  );
}
