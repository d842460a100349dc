import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Application, presentName } from '../model/application.rules.ts';
import { exchangesPath } from '../model/paths.rules.ts';

export const unansweredWords = {
  unanswered: { fr: 'Demande de complément sans réponse', en: 'Unanswered request for information' },
  unansweredText: {
    fr: 'Vous attendez encore un document ou une réponse du demandeur. Vous pouvez attendre, ou décider quand même.',
    en: 'You are still waiting for a document or a reply from the applicant. You can wait, or decide anyway.',
  },
} as const;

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
      title={unansweredWords.unanswered[visit.lang]}
      text={unansweredWords.unansweredText[visit.lang]}
    >
      <ul>
        {waiting.map(({ id, title, ...named }) => (
          <li key={id}>
            <a href={visit.href(exchangesPath(id))}>
              {title} ({presentName(named)})
            </a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
