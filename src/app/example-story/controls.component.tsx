// What the story's page and its bar both show.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ProgressField } from '#kit/jobs/progress-page.tsx';
import { dossierNavWords } from '#label/core/dossier.messages.ts';
import { actionWords, storyWords } from './messages.ts';
import { type ActionKey, applicationPath, mandateOf, type Outcome, storyPath } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly action: ActionKey;
}

/** With `isDone`, it opens the action's result in the role that may read it. */
export function ActionButton({ visit, action, isDone }: Props & { readonly isDone?: boolean }): VNode {
  return (
    <form method="post" action={visit.href(storyPath)}>
      <ProgressField />
      <input type="hidden" name="step" value={action} />
      <button
        type="submit"
        class="button"
        data-kind={isDone ? 'quiet' : undefined}
        data-turbo-submits-with={storyWords.preparing[visit.lang]}
      >
        {(isDone ? storyWords.see : actionWords[action].button)[visit.lang]}
      </button>
    </form>
  );
}

interface OutcomeProps extends Props {
  readonly outcome: Outcome;
  /** A screen reader says it when the page opens. */
  readonly isAnnounced?: boolean;
}

/** What an action changed, and the way to it. */
export function OutcomeLine({ visit, action, outcome, isAnnounced }: OutcomeProps): VNode {
  const { reader, path, numbers } = outcome;
  const announced = isAnnounced ? '' : undefined;
  const words = actionWords[action];
  const text = ((outcome.isDeclined && words.declined) || words.outcome(numbers))[visit.lang];
  const needsRole = reader !== undefined && visit.viewer.acting?.id !== mandateOf(reader);
  return (
    <div class="story-outcome" data-story-done={action}>
      {needsRole || visit.path === path ? (
        <p data-announced={announced}>{text}</p>
      ) : (
        <a href={visit.href(path)} data-announced={announced}>
          {text}
        </a>
      )}
      {needsRole && <ActionButton visit={visit} action={action} isDone />}
    </div>
  );
}

/** What the visitor's refusal did, and what the action's button does next. */
export function DeclinedLine({ visit, action }: Props): VNode {
  return (
    <p data-story-declined={action} data-announced={visit.path === storyPath ? undefined : ''}>
      {actionWords[action].declined?.[visit.lang]}
    </p>
  );
}

export function EndLinks({ visit }: Pick<Props, 'visit'>): VNode {
  const w = inLang(storyWords, visit.lang);
  const thread = `${applicationPath}/fil`;
  return (
    <p class="row" data-story-end>
      <strong>{w.finished}</strong>
      {visit.path !== thread && (
        <a class="button" href={visit.href(thread)}>
          {dossierNavWords.thread[visit.lang]}
        </a>
      )}
      <a href={visit.href(`${applicationPath}/suivi`)}>{w.localTeam}</a>
      <a href={visit.href('/entrer-comme')}>{w.otherRoles}</a>
    </p>
  );
}
