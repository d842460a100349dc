import type { VNode } from 'preact';

/** schema.org data for search engines. `<` is escaped, so that no text can close the element. */
export function JsonLd({ data }: { readonly data: object }): VNode {
  const json = JSON.stringify({ '@context': 'https://schema.org', ...data }).replaceAll('<', '\\u003c');
  return <script type="application/ld+json" dangerouslySetInnerHTML={{ __html: json }} />;
}
