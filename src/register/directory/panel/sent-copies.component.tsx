import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { hiddenLink } from '#people/public.ts';
import type { SentCopy } from './history.rules.ts';
import { copyWords } from './sent-copies.messages.ts';

interface Props {
  readonly copies: readonly SentCopy[];
  readonly subject: string | null | undefined;
  readonly lang: Lang;
}

/** Each recipient's copy of a message, and what became of it. */
export function SentCopies({ copies, subject, lang }: Props): VNode {
  const w = inLang(copyWords, lang);
  return (
    <details class="record-mail">
      <summary>
        {w.read}
        {subject && <span class="visually-hidden">, {subject}</span>}
      </summary>
      {copies.map(({ recipient, state, at, text }, rank) => (
        <div key={rank}>
          <p class="record-details">
            <bdi>{recipient}</bdi> · {w.states[state]} {formatInstant(new Date(at), lang)}
          </p>
          {text === null ? <p class="record-details">{w.notKept}</p> : <TypedText text={text} />}
          {text?.includes(hiddenLink) && <p class="record-details">{w.hidden(hiddenLink)}</p>}
        </div>
      ))}
    </details>
  );
}
