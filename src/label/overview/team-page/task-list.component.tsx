import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card } from '#kit/ui/record/card.tsx';
import { WaiverNote } from '../../candidature/candidatures/waiver.component.tsx';
import type { Waiver } from '../../candidature/candidatures/waivers.queries.ts';
import { progressOf, type Task, type TaskGroup, writingPath } from '../../candidature/dossier/tasks.rules.ts';
import type { Teamwork } from '../../candidature/dossier/writing/rules.ts';
import { TeamworkSummary } from '../../candidature/dossier/writing/summary.component.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { taskNames, taskTones } from '../../core/messages.ts';

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly waivers: readonly Waiver[];
  readonly work: Teamwork;
}

/** One criterion, with all that it asks. */
export function TaskSection({ group, ...props }: Props & { readonly group: TaskGroup }): VNode {
  const { lang } = props.visit;
  const w = inLang(dossierWords, lang);
  const id = `group-${group.criterion ?? (group.name ? 'questionnaire' : 'pieces')}`;
  const { done, blank, all } = progressOf(group.tasks);
  const title =
    group.criterion === null || group.name === null
      ? (group.name?.[lang] ?? w.pieces)
      : w.groupOf(group.criterion, group.name[lang]);
  return (
    <Card id={id} title={title}>
      <p class="field-hint">{w.progressText(done, blank, all)}</p>
      <ol class="dossier-tasks">
        {group.tasks.map((task) => (
          <TaskLine key={task.key} {...props} task={task} />
        ))}
      </ol>
    </Card>
  );
}

function TaskLine({ visit, slug, task, waivers, work }: Props & { readonly task: Task }): VNode {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const waiver = waivers.find((one) => one.item === task.key);
  const idle = task.state === 'to-do' && waiver !== undefined;
  return (
    <li class="task" data-state={idle ? 'blank' : task.state}>
      <a class="task-name" href={visit.href(`/candidatures/${slug}${writingPath(task)}`)}>
        {task.name[lang]}
      </a>
      <span class="badge" data-tone={idle ? 'blank' : taskTones[task.state]}>
        {idle ? w.waivedTask : taskNames[task.state][lang]}
      </span>
      {task.reason !== null && task.state === 'blank' && <p class="task-reason">{w.reason(task.reason)}</p>}
      {task.kind === 'question' && (
        <TeamworkSummary visit={visit} slug={slug} question={task.key} work={work} />
      )}
      {waiver && <WaiverNote visit={visit} waiver={waiver} />}
    </li>
  );
}
