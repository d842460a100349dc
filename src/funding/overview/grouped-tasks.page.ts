// Several files that wait for the same step are one task, which opens their list.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Task } from '#kit/http/workspace.ts';
import { actTitles } from '../core/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { awardsPath, inBooks, paymentsPath } from '../model/paths.rules.ts';
import type { AwardAct } from '../model/selection.rules.ts';
import { selectionPath } from '../model/selection.rules.ts';
import type { Payment } from '../payments/list.page.tsx';

/** The task of one file, with the list that shows all the files at that step. */
export interface FileTask extends Task {
  readonly list?: { readonly path: string; readonly label: Said };
}

export function inAwardList(task: Task, act: AwardAct): FileTask {
  return { ...task, list: { path: `${awardsPath}?etape=${act}`, label: actTitles[act] } };
}

export function inReopeningList(task: Task): FileTask {
  return {
    ...task,
    list: { path: `${selectionPath}?act=reouverture&selection=tout`, label: actTitles.reouverture },
  };
}

export function inPaymentList(
  task: Task,
  { call }: Application,
  state: Payment['state'],
  label: Said,
): FileTask {
  return { ...task, list: { path: `${inBooks(paymentsPath, call.envelope.standing)}&etat=${state}`, label } };
}

/** Fewer keep a task each, which names its file. */
export const groupedMin = 3;

export function groupTasks(tasks: readonly FileTask[]): Task[] {
  const groups = Map.groupBy(tasks, (one) => (one.list ? `${one.list.path} ${one.list.label.fr}` : one));
  return [...groups.values()].flatMap((own): Task[] => {
    const list = own[0]?.list;
    if (!list || own.length < groupedMin) return own.map(({ list: _, ...task }) => task);
    const [due = null] = own.flatMap((one) => one.due ?? []).sort();
    const label = {
      fr: `${list.label.fr} : ${counted(own.length, 'fr', 'dossier')}`,
      en: `${list.label.en}: ${counted(own.length, 'en', 'application')}`,
    };
    return [{ path: list.path, label, due, count: own.length }];
  });
}
