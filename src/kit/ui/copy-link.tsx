import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import { copyLinkWords as w } from './copy-link.messages.ts';

interface Props {
  readonly lang: Lang;
  /** With its scheme and host. */
  readonly address: string;
  readonly id?: string;
  readonly label?: string;
  readonly hint?: string;
}

/** An address in a field, with a button that copies it where the browser can. */
export function CopyLink({ lang, address, id = 'share-link', label = w.share[lang], hint }: Props): VNode {
  return (
    <div class="field no-print">
      <label for={id}>{label}</label>
      {hint && (
        <p class="field-hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      <div class="copy-link">
        <input id={id} type="text" readonly value={address} aria-describedby={hint && `${id}-hint`} />
        <button
          class="button"
          data-kind="secondary"
          type="button"
          data-copy={id}
          data-copied={w.copied[lang]}
          hidden
        >
          {w.copy[lang]}
        </button>
      </div>
    </div>
  );
}
