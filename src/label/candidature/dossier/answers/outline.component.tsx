import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import { taskNames } from '../../../core/messages.ts';
import { shownState, type TaskGroup } from '../tasks.rules.ts';
import { questionAnchor } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly groups: readonly TaskGroup[];
  readonly current: string;
}

/** The call's questions by criterion, each with its state. They lead to their place in the document. */
export function Outline({ visit: { lang }, groups, current }: Props): VNode {
  const w = inLang(dossierWords, lang);
  return (
    <nav class="panel dossier-outline no-print" aria-labelledby="outline">
      <div class="panel-head">
        <h2 id="outline">{w.outline}</h2>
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
                href={`#${questionAnchor(task.key)}`}
                title={task.name[lang]}
                data-state={shownState(task)}
                aria-current={task.key === current ? 'location' : undefined}
              >
                {task.name[lang]}
                <span class="visually-hidden"> ({taskNames[shownState(task)][lang]})</span>
              </a>
            ))}
          </div>
        );
      })}
      {groups.some(({ tasks }) => tasks.some(({ kind }) => kind === 'indicator')) && (
        <div class="side-links">
          <a href="#chiffres">{dossierNavWords.figures[lang]}</a>
        </div>
      )}
    </nav>
  );
}
