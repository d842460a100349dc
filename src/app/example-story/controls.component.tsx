// What the story's page and its bar both show.
import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ProgressField } from '#kit/jobs/progress-page.tsx';
import { actionWords, storyWords } from './messages.ts';
import { type StoryAction, storyPath } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly action: StoryAction;
  /** The button opens the action's result, in the role that may read it. */
  readonly isDone?: boolean;
  readonly kind?: 'quiet';
}

export function ActionButton({ visit, action: { key, player }, isDone, kind }: Props): VNode {
  const { button, see, opening } = actionWords[key];
  const first = !isDone && visit.path !== opening?.path ? opening : undefined;
  const label = first?.label ?? (isDone ? see : button);
  return (
    <form method="post" action={visit.href(storyPath)} data-story-next={isDone ? undefined : key}>
      <ProgressField />
      <input type="hidden" name="step" value={key} />
      {first && <input type="hidden" name="open" value="opening" />}
      {(isDone || player !== 'territory-lead') && <input type="hidden" name="open" value="result" />}
      <button
        type="submit"
        class="button"
        data-kind={kind}
        data-turbo-submits-with={storyWords.preparing[visit.lang]}
      >
        {label[visit.lang]}
      </button>
    </form>
  );
}

/** Opens one of `teamPaths`. */
export function PageButton({ visit, open, label }: { visit: Visit; open: string; label: Said }): VNode {
  return (
    <form method="post" action={visit.href(storyPath)}>
      <input type="hidden" name="open" value={open} />
      <button type="submit" class="button">
        {label[visit.lang]}
      </button>
    </form>
  );
}

export function EndLinks({ visit }: Pick<Props, 'visit'>): VNode {
  const w = inLang(storyWords, visit.lang);
  return (
    <div class="row" data-story-end>
      <PageButton visit={visit} open="import" label={storyWords.ownFile} />
      <a href={visit.href('/entrer-comme')}>{w.otherRoles}</a>
    </div>
  );
}
