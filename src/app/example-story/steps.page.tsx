import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ActionButton, EndLinks } from './controls.component.tsx';
import { recap, steps, storyWords } from './messages.ts';
import { readProgress } from './progress.queries.ts';
import { actions, nextAction, type Progress, type StoryAction } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly progress: Progress;
}

/** GET /parcours. Only in a demonstration. */
export const showStory: Screen = async (visit) => {
  if (!visit.site.demo) throw new Stop('NOT_FOUND');
  return storyPage(visit, null);
};

/** `notice` says why a button was refused. */
export async function storyPage(visit: Visit, notice: NoticeProps | null): Promise<Response> {
  const w = inLang(storyWords, visit.lang);
  const progress = await readProgress(visit.ctx);
  const isOver = !progress || !nextAction(progress);
  return page(visit, {
    title: w.title,
    heading: { lead: !isOver && w.lead },
    status: notice ? 409 : 200,
    notice,
    body: (
      <>
        {!progress && <Notice kind="info" text={w.absent} />}
        {progress?.isStopped && <Notice kind="warning" text={w.stopped} />}
        {progress && isOver && !progress.isStopped && <Notice kind="info" text={w.finished} />}
        {progress && isOver && !progress.isStopped && <EndLinks visit={visit} />}
        {progress && <Recap visit={visit} progress={progress} />}
        {progress && <Steps visit={visit} progress={progress} />}
        {(isOver || notice?.kind === 'error') && (
          <p>
            {w.again} <code>npm start -- --data data-2</code>
          </p>
        )}
      </>
    ),
  });
}

function Recap({ visit: { lang }, progress }: Props): VNode | null {
  const { outcome } = progress.states.budget;
  return outcome && outcome !== 'skipped' ? <p class="lead">{recap(outcome.numbers)[lang]}</p> : null;
}

function Steps({ visit, progress }: Props): VNode {
  const next = nextAction(progress);
  return (
    <ol class="story-steps">
      {steps.map(({ title, summary }, index) => (
        <li key={title.fr} aria-current={next?.step === index + 1 ? 'step' : undefined}>
          <h2>{title[visit.lang]}</h2>
          <p>{summary[visit.lang]}</p>
          <div class="row">
            {actions
              .filter(({ step }) => step === index + 1)
              .map((action) => (
                <ActionControl key={action.key} visit={visit} progress={progress} action={action} />
              ))}
          </div>
        </li>
      ))}
    </ol>
  );
}

function ActionControl({ visit, progress, action }: Props & { readonly action: StoryAction }): VNode | null {
  const { outcome } = progress.states[action.key];
  if (outcome === 'skipped') return <p class="muted">{storyWords.skipped[visit.lang]}</p>;
  if (outcome) return <ActionButton visit={visit} action={action} isDone kind="quiet" />;
  return action === nextAction(progress) ? <ActionButton visit={visit} action={action} /> : null;
}
