import type { VNode } from 'preact';
import { DocumentBlocks } from '#council/parts.tsx';
import type { DocumentContent } from '../model/document.rules.ts';

interface Props {
  readonly title: string;
  readonly letter: DocumentContent | null;
}

export function LetterPreview({ title, letter }: Props): VNode | null {
  if (!letter) return null;
  return (
    <section>
      <h2>{title}</h2>
      <div class="panel" lang={letter.lang}>
        <DocumentBlocks blocks={[{ kind: 'facts', rows: letter.meta }, ...letter.blocks]} />
      </div>
    </section>
  );
}
