import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { taskNames } from '../../core/messages.ts';
import { readDraft } from '../draft.queries.ts';
import { shownState, tasksOf } from '../tasks.rules.ts';

/** The call's questions by criterion, each with its state, beside the one that is being written. */
export async function questionOutline(
  visit: Visit,
  candidature: Candidature,
  current: string,
): Promise<VNode> {
  const { ctx, lang, href } = visit;
  const w = inLang(dossierWords, lang);
  const groups = tasksOf(candidature.call.content, await readDraft(ctx, candidature.id));
  return (
    <nav class="panel dossier-outline no-print" aria-labelledby="outline">
      <div class="panel-head">
        <h2 id="outline">{w.outline}</h2>
        <a href={href(`/candidatures/${candidature.slug}/dossier`)}>{dossierNavWords.tasks[lang]}</a>
      </div>
      {groups.map(({ criterion, name, tasks }) => {
        const questions = tasks.filter(({ kind }) => kind === 'question');
        if (criterion === null || name === null || questions.length === 0) return null;
        const title = w.groupOf(criterion, name[lang]);
        return (
          <div key={criterion} class="side-links">
            <p title={title}>{title}</p>
            {questions.map((task) => (
              <a
                key={task.key}
                href={href(`/candidatures/${candidature.slug}${task.path}`)}
                title={task.name[lang]}
                data-state={shownState(task)}
                aria-current={task.key === current ? 'page' : undefined}
              >
                {task.name[lang]}
                <span class="visually-hidden"> ({taskNames[shownState(task)][lang]})</span>
              </a>
            ))}
          </div>
        );
      })}
    </nav>
  );
}
