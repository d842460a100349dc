import type { Link, MandateWorkspace, Task } from '#kit/http/workspace.ts';

export interface ListedTask extends Task {
  readonly organisationName: string;
}

/** Each link once, in order: two mandates often lead to the same page. */
export function distinctLinks<T extends Link>(links: readonly T[]): T[] {
  const same = Map.groupBy(links, (link) => `${link.path} ${link.label.fr}`);
  return [...same.values()].flatMap((group) => group.slice(0, 1));
}

/** The tasks of all mandates, the earliest due first and those without a deadline last. */
export function tasksByDueDate(workspaces: readonly MandateWorkspace[]): ListedTask[] {
  const all = workspaces.flatMap(({ mandate, tasks }) =>
    tasks.map((task) => ({ ...task, organisationName: mandate.organisationName })),
  );
  return distinctLinks(all.sort((a, b) => (a.due ?? '9999').localeCompare(b.due ?? '9999')));
}
