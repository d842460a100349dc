import type { KeyFigure, Link, MandateWorkspace, Task } from '#kit/http/workspace.ts';

export interface ListedTask extends Task {
  readonly organisationName: string;
}

/** Each link once, in order: two mandates often lead to the same page. */
export function distinctLinks<T extends Link>(links: readonly T[]): T[] {
  const same = Map.groupBy(links, (link) => `${link.path} ${link.label.fr}`);
  return [...same.values()].flatMap((group) => group.slice(0, 1));
}

/** The earliest due first, then what has no deadline, then housekeeping. */
export function byUrgency<T extends Pick<Task, 'due' | 'isHousekeeping'>>(tasks: readonly T[]): T[] {
  const rankOf = ({ due, isHousekeeping }: T): string => (isHousekeeping ? '9999' : (due ?? '9998'));
  return tasks.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b)));
}

/** The tasks of all mandates, each once and by urgency. */
export function tasksByDueDate(workspaces: readonly MandateWorkspace[]): ListedTask[] {
  const all = workspaces.flatMap(({ mandate, tasks }) =>
    tasks.map((task) => ({ ...task, organisationName: mandate.organisationName })),
  );
  return distinctLinks(byUrgency(all));
}

/** Adds up the figures that are parts of one count. The total leads where its first non-zero part does. */
export function withTotals<Figure extends KeyFigure & { readonly owner: string }>(
  figures: readonly Figure[],
): Figure[] {
  return [...Map.groupBy(figures, (one) => one.partOf ?? one).values()].flatMap((parts) => {
    const counted = parts.filter((one) => one.value !== 0);
    const [first] = counted.length > 0 ? counted : parts;
    if (!first?.partOf) return parts;
    const owner = [...new Set((counted.length > 0 ? counted : parts).map((one) => one.owner))].join(', ');
    return { ...first, owner, value: counted.reduce((sum, one) => sum + Number(one.value), 0) };
  });
}
