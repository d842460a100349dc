// The bar above a demo's pages while its story is being played.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { confirmationOf } from '#kit/http/just-saved.ts';
import type { Route } from '#kit/http/route.ts';
import type { SiteFrame, Visit } from '#kit/http/visit.ts';
import { ActionButton, EndLinks, PageButton } from './controls.component.tsx';
import { actionWords, steps, storyWords } from './messages.ts';
import { hasStory, isStoryBegun, readProgress } from './progress.queries.ts';
import {
  actions,
  applicationSlug,
  mandateOf,
  nextAction,
  type Progress,
  projectPath,
  type StoryAction,
  storyPath,
  talkIn,
  talkPath,
  teamPaths,
} from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly progress: Progress;
}

/** Files, streams, embeds and answers for programs. */
const notPages = /\.|^\/(api|en-direct|logos|integrer)\b/;

export async function storyFrame({ path }: Route, visit: Visit): Promise<SiteFrame['story']> {
  if (!visit.site.demo || !visit.site.example || notPages.test(path)) return undefined;
  // Without the database the screen fails too, and logs it.
  return frameOf(visit).catch(() => undefined);
}

async function frameOf(visit: Visit): Promise<SiteFrame['story']> {
  const { ctx } = visit;
  if (!(await hasStory(ctx))) return undefined;
  const progress = (await isStoryBegun(ctx)) ? await readProgress(ctx) : null;
  if (!progress || !isBarShown(visit, progress)) return { path: storyPath, bar: null };
  const Shown = progress.isStopped ? StoppedBar : Bar;
  return { path: storyPath, bar: <Shown visit={visit} progress={progress} /> };
}

/** Once the story is complete, only its last page has it. Once it is stopped, only the application's do. */
function isBarShown({ path }: Visit, progress: Progress): boolean {
  if (path === storyPath) return false;
  if (progress.isStopped) return path.includes(applicationSlug);
  return nextAction(progress) !== null || path === projectPath;
}

function isLead({ viewer }: Visit): boolean {
  return viewer.acting?.id === mandateOf('territory-lead');
}

function isAtForm(visit: Visit, { states }: Progress, { key }: StoryAction): boolean {
  const { formPath, anchor } = states[key];
  return anchor !== undefined && visit.path === formPath && isLead(visit);
}

function StoppedBar({ visit }: Props): VNode {
  const w = inLang(storyWords, visit.lang);
  return (
    <aside class="story-bar" aria-label={w.bar}>
      <p>{w.stopped}</p>
      <p class="row" data-story-stopped>
        <a href={visit.href(storyPath)}>{w.startAgain}</a>
        <a href={visit.href('/entrer-comme')}>{w.otherRoles}</a>
      </p>
    </aside>
  );
}

function Bar({ visit, progress }: Props): VNode {
  const { lang, path } = visit;
  const w = inLang(storyWords, lang);
  const next = nextAction(progress);
  if (next && isAtForm(visit, progress, next))
    return <FormBar visit={visit} progress={progress} action={next} />;
  const last = actions
    .slice(0, next ? actions.indexOf(next) : undefined)
    .findLast(({ key }) => progress.states[key].outcome !== 'skipped');
  const outcome = last && progress.states[last.key].outcome;
  const isAfterForm = confirmationOf(visit) !== null;
  const result = last && outcome && outcome !== 'skipped' ? outcome : null;
  // The team's form leads to a working page, and the step ends on the page that readers get.
  const isAfterOwnForm = isAfterForm && last?.player === 'territory-lead' && isLead(visit);
  const isAtResult =
    path === result?.path.split('?')[0] &&
    result !== null &&
    (result.reader !== undefined || !isAfterOwnForm);
  const sequel = last && result ? actionWords[last.key].sequel : undefined;
  const isAtSequel = sequel && path === teamPaths.get(sequel.open);
  const shown = last && result && (isAtResult || isAtSequel || isAfterOwnForm) ? last : null;
  const step = (shown ?? next)?.step ?? steps.length;
  const opening = next ? actionWords[next.key].opening : undefined;
  const summary = next ? steps[step - 1]?.summary : storyWords.finished;
  const elsewhere =
    next && path === opening?.path ? opening.text(progress.states[next.key].numbers ?? []) : summary;
  const words = shown && actionWords[shown.key];
  const said = isAtResult ? words?.outcome(result?.numbers ?? []) : isAtSequel ? sequel.text : words?.saved;
  return (
    <aside class="story-bar" aria-label={w.bar} data-sticky={isAfterForm || path === talkPath || undefined}>
      <p data-story-done={shown?.key} data-announced={shown ? '' : undefined}>
        <a href={visit.href(storyPath)}>{w.step(step)}</a> {(said ?? elsewhere)?.[lang]}{' '}
        {path === talkPath && (
          <a href="#diapositive-plan-funders" data-turbo="false">
            {w.toSlide}
          </a>
        )}
        {isAtResult && words?.link && (
          <a href={visit.href(words.link.path)} data-turbo="false">
            {words.link[lang]}
          </a>
        )}
      </p>
      {isAtResult && sequel ? (
        <PageButton visit={visit} {...sequel} />
      ) : shown && !isAtResult && !isAtSequel ? (
        <ActionButton visit={visit} action={shown} isDone />
      ) : next ? (
        <ActionButton visit={visit} action={next} />
      ) : (
        <EndLinks visit={visit} />
      )}
    </aside>
  );
}

function FormBar({ visit, progress, action }: Props & { readonly action: StoryAction }): VNode {
  const w = inLang(storyWords, visit.lang);
  const { anchor, numbers = [] } = progress.states[action.key];
  return (
    <aside class="story-bar" aria-label={w.bar} data-story-form={action.key} data-sticky>
      <p data-announced>
        <a href={visit.href(storyPath)}>{w.step(action.step)}</a>{' '}
        <strong>{actionWords[action.key].instruction?.(numbers)[visit.lang]}</strong>
      </p>
      <a href={`#${anchor}`} data-turbo="false" data-story-jump>
        {w.toForm}
      </a>
      {/* A cell is saved without a new page, and a link waits until it is. */}
      {action.key === 'budget' && (
        <a class="button" href={visit.href(talkIn(visit.lang))}>
          {actionWords.budget.see[visit.lang]}
        </a>
      )}
    </aside>
  );
}
