import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';

const where = {
  fr: 'À lancer dans le dossier où Totem est installé. Dans une copie de ses sources, commencez la commande par',
  en: 'Run it in the folder where Totem is installed. In a checkout of its source, start the command with',
} as const;

/** Names the program by its path: on the npm registry, `totem` is an unrelated package. */
export function TotemCommand({ lang, command }: { readonly lang: Lang; readonly command: string }): VNode {
  return (
    <>
      <pre class="code-block">
        <code>{`node_modules/.bin/totem ${command}`}</code>
      </pre>
      <p class="muted">
        {where[lang]} <code>node bin/totem.mjs</code>.
      </p>
    </>
  );
}
