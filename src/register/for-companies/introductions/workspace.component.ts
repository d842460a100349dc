// What introductions add to the team's first page.
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { KeyFigure, Task } from '#kit/http/workspace.ts';
import { firstRow } from '#kit/lists/first-row.ts';
import { followUpCounts, funnelByYear } from './funnel.queries.ts';
import { introductionWords } from './messages.ts';
import { queuePath } from './rules.ts';
import { teamWords } from './team.messages.ts';

function task(query: string, count: number, { fr, en }: Said): Task[] {
  const label = { fr: `${fr} (${count})`, en: `${en} (${count})` };
  return count === 0
    ? []
    : [{ path: `${queuePath}?${query}&fiche=${firstRow}`, label, due: null, count, icon: 'handshake' }];
}

/** Those that wait for the team's approval are a task of the inbox. */
export async function introductionTasks(ctx: Ctx): Promise<Task[]> {
  const { unanswered, withoutOutcome } = await followUpCounts(ctx);
  return [
    ...task('etape=company', unanswered, teamWords.chaseTask),
    ...task('suite=unknown', withoutOutcome, teamWords.outcomeTask),
  ];
}

/** Of the latest year that has an accepted one. */
export async function introductionFigures(ctx: Ctx): Promise<KeyFigure[]> {
  const latest = (await funnelByYear(ctx)).find((one) => one.accepted > 0);
  if (!latest) return [];
  const { fr, en } = teamWords.acceptedIn;
  const note = { fr: fr(latest.year), en: en(latest.year) };
  return [{ path: queuePath, label: introductionWords.title, value: latest.accepted, note }];
}
