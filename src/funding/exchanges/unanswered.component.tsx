import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Application } from '../model/application.rules.ts';
import { exchangesPath } from '../model/paths.rules.ts';
import { exchangeWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly applications: readonly Application[];
}

/** Before a decision, lists the applications whose applicant has not answered the manager's request. */
export function UnansweredNotice({ visit, applications }: Props): VNode | null {
  const waiting = applications.filter((one) => one.openRequests.some(({ state }) => state === 'asked'));
  if (waiting.length === 0) return null;
  return (
    <Notice
      kind="warning"
      title={exchangeWords.unanswered[visit.lang]}
      text={exchangeWords.unansweredText[visit.lang]}
    >
      <ul>
        {waiting.map(({ id, title, beneficiary }) => (
          <li key={id}>
            <a href={visit.href(exchangesPath(id))}>
              {title} ({beneficiary})
            </a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
