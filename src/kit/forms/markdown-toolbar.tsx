import { h, type VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { markdownWords } from './messages.ts';

const styles = ['header-2', 'bold', 'italic', 'unordered-list', 'ordered-list', 'link'] as const;

interface Props {
  readonly lang: Lang;
  readonly field: string;
  readonly hasOwnPreview?: boolean | undefined;
}

/** Hidden until `markdown-editor.island.ts` has loaded. Without scripts, the marks are typed by hand. */
export function MarkdownToolbar({ lang, field, hasOwnPreview }: Props): VNode {
  const w = inLang(markdownWords, lang);
  const buttons = styles.map((style) => (
    <button key={style} type="button" data-md-button={style}>
      {w[style]}
    </button>
  ));
  return (
    <>
      <noscript>
        <p class="field-hint">{w.hint}</p>
      </noscript>
      <div class="markdown-tools">
        {h('markdown-toolbar', { for: field, 'aria-label': w.toolbar }, buttons)}
        {!hasOwnPreview && (
          <button type="button" aria-pressed="false" data-preview={field}>
            {w.preview}
          </button>
        )}
      </div>
    </>
  );
}
