import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { differenceWords } from './difference.messages.ts';
import type { TextPart } from './text-difference.rules.ts';

type WordDifferenceProps = { readonly visit: Visit; readonly parts: readonly TextPart[] };

/** A text with its added and removed words marked by element, by sign and by word, never by colour alone. */
export function WordDifference({ visit, parts }: WordDifferenceProps) {
  const w = inLang(differenceWords, visit.lang);
  const count = (kind: TextPart['kind']) =>
    parts
      .filter((one) => one.kind === kind)
      .reduce((sum, one) => sum + one.text.trim().split(/\s+/).length, 0);
  if (parts.every((one) => one.kind === 'same')) return null;
  return (
    <>
      <p class="muted">{w.counts(count('added'), count('removed'))}</p>
      <p>
        {parts.map((part) => {
          if (part.kind === 'same') return <>{lines(part.text)}</>;
          const Mark = part.kind === 'added' ? 'ins' : 'del';
          return (
            <>
              <span aria-hidden="true">{part.kind === 'added' ? '+' : '−'}</span>
              <Mark>
                <span class="visually-hidden">[{w[part.kind]}] </span>
                {lines(part.text.trimEnd())}
                <span class="visually-hidden"> [{w.endOf}]</span>
              </Mark>
              {lines(part.text.slice(part.text.trimEnd().length) || ' ')}
            </>
          );
        })}
      </p>
    </>
  );
}

/** Line ends as they were typed. */
function lines(text: string) {
  return text.split('\n').map((line, at) => (
    <>
      {at > 0 && <br />}
      {line}
    </>
  ));
}
