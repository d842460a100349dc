import type { VNode } from 'preact';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Call } from '../model/call.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callCopyPath } from '../model/paths.rules.ts';
import { earlierCallWords as words } from './earlier.messages.ts';

interface Props {
  readonly visit: Visit;
  /** That of the new call. */
  readonly envelope: Envelope;
}

/** Links that fill the form of a new call from one of these. */
export function EarlierCalls({
  visit: { lang, href },
  envelope,
  calls,
}: Props & { readonly calls: readonly Call[] }): VNode | null {
  if (calls.length === 0) return null;
  return (
    <details>
      <summary>{words.start[lang]}</summary>
      <ul>
        {calls.map((call) => (
          <li key={call.id}>
            <a href={href(callCopyPath(envelope, call))}>{call.title[lang]}</a> ({call.envelope.name[lang]})
          </li>
        ))}
      </ul>
    </details>
  );
}

/** What the new call takes from `source`, and the other envelopes on which it could be published. */
export function CopiedCall({
  visit: { lang, href },
  envelope,
  source,
  others,
}: Props & { readonly source: Call; readonly others: readonly Envelope[] }): VNode {
  return (
    <Notice
      kind="info"
      title={worded(words.copied, { text: source.title[lang] }, lang)}
      text={words.whatIsCopied[lang]}
    >
      <p>{worded(words.budget, { text: envelope.name[lang] }, lang)}</p>
      {others.length > 0 && (
        <details>
          <summary>{words.otherBudget[lang]}</summary>
          <ul>
            {others.map((one) => (
              <li key={one.id}>
                <a href={href(callCopyPath(one, source))}>{one.name[lang]}</a>
              </li>
            ))}
          </ul>
        </details>
      )}
    </Notice>
  );
}
