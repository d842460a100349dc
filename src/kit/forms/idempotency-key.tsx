import type { JSX } from 'preact';
import { newId } from '../base/ids.ts';
import type { FormState } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { TypingField } from './unsent/typing-field.tsx';

/** The key that came with a form. A missing or malformed one is replaced, which only loses the protection it gave. */
export function idempotencyKey(visit: Visit, sent: string | null | undefined, maxLength = 200): string {
  return sent && sent.length >= 8 && sent.length <= maxLength ? sent : newId(visit.ctx.now());
}

interface Props {
  readonly visit: Visit;
  readonly state?: FormState | undefined;
  /** For the `TypingField` that goes with the key. */
  readonly typingId?: string | undefined;
}

/** The hidden field that makes a form sent twice act once. With `state`, a refused form keeps its key. */
export function IdempotencyKey({ visit, state, typingId }: Props): JSX.Element {
  return (
    <>
      <input type="hidden" name="once" value={idempotencyKey(visit, state?.values['once'])} />
      <TypingField visit={visit} id={typingId} />
    </>
  );
}
