// The bar above a demo's pages while its story is being played.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { confirmationOf } from '#kit/http/just-saved.ts';
import type { Route } from '#kit/http/route.ts';
import type { SiteFrame, Visit } from '#kit/http/visit.ts';
import { ActionButton, DeclinedLine, EndLinks, OutcomeLine } from './controls.component.tsx';
import { actionWords, storyWords } from './messages.ts';
import { hasStory, isStoryBegun, readProgress } from './progress.queries.ts';
import {
  actions,
  applicationPath,
  applicationSlug,
  formAnchors,
  mandateOf,
  nextAction,
  type Progress,
  type StoryAction,
  storyPath,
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

/** Once the story is complete, only its last pages have it. Once it is stopped, only the application's do. */
function isBarShown({ path }: Visit, progress: Progress): boolean {
  if (path === storyPath) return false;
  if (progress.isStopped) return path.includes(applicationSlug);
  if (nextAction(progress)) return true;
  const { outcome } = progress.states.abroad;
  const last = typeof outcome === 'object' ? outcome?.path : null;
  return [last, `${applicationPath}/fil`, `${applicationPath}/suivi`].includes(path);
}

function isAtForm({ path, viewer }: Visit, { states }: Progress, { key, player }: StoryAction): boolean {
  const { formPath, isDeclined } = states[key];
  if (formPath === null || isDeclined || (player && viewer.acting?.id !== mandateOf(player))) return false;
  // The ballot links to the item's texts.
  return path.startsWith(formPath) || path.startsWith(formPath.replace(/\/ma-place$/, '/points/'));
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
  const w = inLang(storyWords, visit.lang);
  const next = nextAction(progress);
  const isInstructing = next !== null && isAtForm(visit, progress, next);
  const last = actions[(next ? actions.indexOf(next) : actions.length) - 1];
  const outcome = last && progress.states[last.key].outcome;
  const isAfterForm = !isInstructing && confirmationOf(visit) !== null;
  const isLongForm = isInstructing && (next.key === 'champions' || next.key === 'dossier');
  const isDeclined = next !== null && progress.states[next.key].isDeclined;
  const showsOutcome = !isDeclined && (!isInstructing || next.key === 'filing');
  // A ballot has its own receipt, and the council's result comes with the next form.
  const isNews = last?.key === 'vote' ? isInstructing : isAfterForm;
  return (
    <aside
      class="story-bar"
      aria-label={w.bar}
      data-after-form={isAfterForm || undefined}
      data-long-form={isLongForm || undefined}
    >
      {showsOutcome && last && outcome && outcome !== 'skipped' && (
        <OutcomeLine visit={visit} action={last.key} outcome={outcome} isAnnounced={isNews} />
      )}
      {isDeclined && <DeclinedLine visit={visit} action={next.key} />}
      {!next && <EndLinks visit={visit} />}
      {isAfterForm && (
        <p hidden data-announced>
          {next ? w.nextAbove(actionWords[next.key].button[visit.lang]) : w.finished}
        </p>
      )}
      {next && isInstructing && <Instruction visit={visit} progress={progress} action={next} />}
      {next && !isInstructing && (
        <div class="row" data-story-next={next.key}>
          <a href={visit.href(storyPath)}>{w.step(next.step)}</a>
          <ActionButton visit={visit} action={next.key} />
        </div>
      )}
    </aside>
  );
}

function Instruction({ visit, progress, action }: Props & { readonly action: StoryAction }): VNode {
  const { lang } = visit;
  const { role, instruction, prepares } = actionWords[action.key];
  const { formPath, anchor = formAnchors[action.key] } = progress.states[action.key];
  const page = formPath === null || visit.path.startsWith(formPath) ? '' : visit.href(formPath);
  return (
    <div data-story-form={action.key}>
      <p data-announced>
        <a href={visit.href(storyPath)}>{storyWords.step[lang](action.step)}</a> · {role[lang]}{' '}
        <span class="story-instruction">
          <strong>{instruction[lang]}</strong>{' '}
          <a href={`${page}#${anchor}`} data-turbo="false" data-story-jump>
            {storyWords.toForm[lang]}
          </a>
        </span>
        {action.key === 'support' && (
          <span class="story-preview">
            <strong>{storyWords.signPreview[lang]}</strong>{' '}
            <a href="#preview-title" data-turbo="false">
              {storyWords.toLetter[lang]}
            </a>
          </span>
        )}
      </p>
      {prepares && (
        <p class="story-prepares">
          {storyWords.doneForYou[lang]} {prepares[lang]}
        </p>
      )}
    </div>
  );
}
