import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { callDraftPath } from '../model/paths.rules.ts';
import { callDraftWords } from './drafts.messages.ts';
import type { CallDraft } from './drafts.queries.ts';

export function CallDrafts({
  visit,
  drafts,
}: {
  readonly visit: Visit;
  readonly drafts: readonly CallDraft[];
}): VNode | null {
  if (drafts.length === 0) return null;
  return (
    <Notice kind="info" title={callDraftWords.drafts[visit.lang]}>
      <ul>
        {drafts.map((draft) => (
          <li key={draft.id}>
            <a href={visit.href(callDraftPath(draft))}>{draft.call.title[visit.lang]}</a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
