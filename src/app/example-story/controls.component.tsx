// What the story's page and its bar both show.
import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ProgressField } from '#kit/jobs/progress-page.tsx';
import { dossierNavWords } from '#label/core/dossier.messages.ts';
import { actionWords, storyWords } from './messages.ts';
import { applicationPath, type StoryAction, storyPath, tablePath, threadPath } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly action: StoryAction;
  /** The button opens the action's result, in the role that may read it. */
  readonly isDone?: boolean;
  readonly kind?: 'quiet';
}

export function ActionButton({ visit, action: { key, player }, isDone, kind }: Props): VNode {
  const startsAtTable = key === 'finding' && !isDone && visit.path !== tablePath;
  const { button, see } = actionWords[key];
  const label = startsAtTable ? storyWords.toTable : isDone ? see : button;
  return (
    <form method="post" action={visit.href(storyPath)} data-story-next={isDone ? undefined : key}>
      <ProgressField />
      <input type="hidden" name="step" value={key} />
      {startsAtTable && <input type="hidden" name="open" value="table" />}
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
  const isAtThread = visit.path === threadPath;
  const [open, label] = isAtThread ? ['import', storyWords.ownFile] : ['thread', dossierNavWords.thread];
  return (
    <div class="row" data-story-end>
      <PageButton visit={visit} open={open} label={label} />
      {[threadPath, storyPath].includes(visit.path) && (
        <a href={visit.href(`${applicationPath}/suivi`)}>{w.localTeam}</a>
      )}
      <a href={visit.href('/entrer-comme')}>{w.otherRoles}</a>
    </div>
  );
}
