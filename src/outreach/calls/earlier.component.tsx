import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { callCopyPath, type PlaceCall } from './call.rules.ts';
import { callWords } from './messages.ts';

/** Links that fill the form of a new call from one of these. */
export function earlierCalls({ lang, href }: Visit, calls: readonly PlaceCall[]): VNode | null {
  if (calls.length === 0) return null;
  return (
    <details>
      <summary>{callWords.copy[lang]}</summary>
      <ul>
        {calls.map((call) => (
          <li key={call.slug}>
            <a href={href(callCopyPath(call))}>{call.title[lang]}</a>
          </li>
        ))}
      </ul>
    </details>
  );
}
