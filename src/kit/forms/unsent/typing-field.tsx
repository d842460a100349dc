import type { VNode } from 'preact';
import { typingField } from '../../http/unsent/names.ts';
import { authorOf, postedTypingId } from '../../http/unsent/typing.ts';
import type { Visit } from '../../http/visit.ts';

interface Props {
  readonly visit: Visit;
  /** By default, the form continues the post that its page answers. */
  readonly id?: string | undefined;
}

/** Says whose form this is, which the session no longer does once it has ended. */
export function TypingField({ visit, id = postedTypingId(visit) }: Props): VNode | null {
  const author = authorOf(visit);
  if (author === '' && id === '') return null;
  const isReceived = id !== '' && visit.request.method === 'POST';
  return (
    <input
      type="hidden"
      name={typingField}
      value={`${author}.${id}`}
      data-received={isReceived ? '' : undefined}
    />
  );
}
