import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ActionButton, DeclinedLine, EndLinks, OutcomeLine } from './controls.component.tsx';
import { actionWords, stepTitles, storyWords } from './messages.ts';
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
    heading: { lead: progress && w.lead },
    status: notice ? 409 : 200,
    notice,
    body: (
      <>
        {!progress && <Notice kind="info" text={w.absent} />}
        {progress?.isStopped && <Notice kind="warning" text={w.stopped} />}
        {progress && isOver && !progress.isStopped && <EndLinks visit={visit} />}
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

function Steps({ visit, progress }: Props): VNode {
  const next = nextAction(progress);
  return (
    <ol class="story-steps">
      {stepTitles.map((title, index) => {
        const own = actions.filter(({ step }) => step === index + 1);
        return (
          <li key={title.fr} aria-current={next?.step === index + 1 ? 'step' : undefined}>
            <h2>{title[visit.lang]}</h2>
            {own.map((action) => (
              <ActionLine key={action.key} visit={visit} progress={progress} action={action} />
            ))}
          </li>
        );
      })}
    </ol>
  );
}

function ActionLine({ visit, progress, action }: Props & { readonly action: StoryAction }): VNode | null {
  const { lang } = visit;
  const { outcome } = progress.states[action.key];
  if (outcome === 'skipped') return <p class="muted">{storyWords.skipped[lang]}</p>;
  if (outcome) return <OutcomeLine visit={visit} action={action.key} outcome={outcome} />;
  if (progress.isStopped) return null;
  const { role, prepares, button } = actionWords[action.key];
  const next = nextAction(progress);
  if (action.step === next?.step && action !== next) return <p class="muted">{button[lang]}</p>;
  if (action !== next) {
    const isFirst = action === actions.find(({ step }) => step === action.step);
    return isFirst ? <p class="muted">{storyWords.afterStep[lang](action.step - 1)}</p> : null;
  }
  return (
    <div class="stack" data-gap="small" data-story-next={action.key}>
      {progress.states[action.key].isDeclined && <DeclinedLine visit={visit} action={action.key} />}
      <p>{role[lang]}</p>
      {prepares && (
        <p class="story-prepares">
          {storyWords.willPrepare[lang]} {prepares[lang]}
        </p>
      )}
      <ActionButton visit={visit} action={action.key} />
    </div>
  );
}
