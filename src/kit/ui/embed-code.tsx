import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { frameCode } from '../http/embeds.ts';
import type { Visit } from '../http/visit.ts';

const words = {
  embed: { fr: 'Intégrer à un autre site', en: 'Embed in another website' },
  hint: {
    fr: 'Dans WordPress, collez l’adresse de cette page. Ailleurs, collez le code ci-dessous. Le contenu garde les filtres choisis et reste à jour.',
    en: 'In WordPress, paste the address of this page. Elsewhere, paste the code below. The content keeps your filters and stays up to date.',
  },
  code: { fr: 'Code à copier', en: 'Code to copy' },
} as const;

/** `path` is the frame's, with its filters. */
export function EmbedCode({ visit, path, title }: { visit: Visit; path: string; title: string }): VNode {
  const w = inLang(words, visit.lang);
  return (
    <details>
      <summary>{w.embed}</summary>
      <div class="stack" data-gap="small">
        <p>{w.hint}</p>
        <div class="field">
          <label for="embed">{w.code}</label>
          <textarea id="embed" class="frame-code" readonly rows={5}>
            {frameCode({ publicUrl: visit.site.publicUrl, address: visit.href(path), title })}
          </textarea>
        </div>
      </div>
    </details>
  );
}
