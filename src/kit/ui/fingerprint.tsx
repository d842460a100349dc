import type { VNode } from 'preact';
import type { Lang, Said } from '../base/i18n.ts';

const summary: Said = { fr: 'Détails techniques', en: 'Technical details' };

/** A hash, folded: few readers check one. It cannot stand inside a paragraph. */
export function Fingerprint({ lang, sha256 }: { lang: Lang; sha256: string }): VNode {
  return (
    <details class="fingerprint">
      <summary>{summary[lang]}</summary>
      <code class="hash">sha256:{sha256}</code>
    </details>
  );
}
