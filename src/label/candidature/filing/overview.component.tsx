import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { NoteList } from '#kit/ui/block.tsx';
import type { BlockNotes } from '../../model/block-notes.rules.ts';
import type { Illustrated } from '../../model/rich-answer.rules.ts';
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
          <BlockContent
            key={block.id}
            {...{ visit, block, images, notes }}
            level={3}
            isCard={block.kind === 'chart'}
          />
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
      <NoteList notes={notes.texts} />
    </section>
  );
}
