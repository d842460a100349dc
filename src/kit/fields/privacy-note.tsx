import type { VNode } from 'preact';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';

/** What a public form says of the data that it asks for, with a link to the site's privacy notice (GDPR, article 13). */
export function privacyNote(visit: Visit, text: string): VNode {
  return (
    <p class="muted">
      {text} <a href={visit.href('/confidentialite')}>{frameWords.yourRights[visit.lang]}</a>
    </p>
  );
}
