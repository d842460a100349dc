import type { JSX } from 'preact';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { NamedSource } from './deliberation.rules.ts';

export interface SourceWords {
  readonly sourceTitle: Label;
  readonly sourceTitleHint?: Label;
  readonly sourceUrl: Label;
}

/** The document that a fact comes from. Its address is optional: an internal document has none. */
export function namedSourceField(w: SourceWords): FormField<NamedSource> {
  return ask.group<NamedSource>({
    title: ask
      .text(w.sourceTitle, { hint: w.sourceTitleHint, max: 200 })
      .codes({ REQUIRED: 'SOURCE_TITLE_REQUIRED' })
      .named('sourceTitle'),
    url: ask
      .text(w.sourceUrl, { max: 4000 })
      .check((url) => !(/^https?:\/\//i.test(url) && URL.canParse(url)) && 'URL_INVALID')
      .or('')
      .named('sourceUrl'),
  });
}

/** The title of a source, as a link where the document is online. */
export function SourceTitle({ source }: { readonly source: NamedSource }): JSX.Element {
  if (source.url === '') return <span>{source.title}</span>;
  return (
    <a href={source.url} rel="external">
      {source.title}
    </a>
  );
}
