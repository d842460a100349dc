import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { letterRefusals, placeAwardText, sampleValues } from './messages.ts';

export { letterRefusals, placeAwardText, sampleValues };

interface Props {
  readonly title: string;
  readonly lead?: string;
  readonly text: string;
  readonly lang: Lang;
}

/** A template's text with its fields filled in. */
export function TextPreview({ title, lead, text, lang }: Props): VNode {
  return (
    <section>
      <h2>{title}</h2>
      {lead && <p class="muted">{lead}</p>}
      <div class="panel" lang={lang}>
        <TypedText text={text} />
      </div>
    </section>
  );
}
