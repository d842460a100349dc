import type { ActionContext } from '#kit/context/action-context.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Task } from '#kit/http/workspace.ts';
import { memberApplications } from '../committee/members.queries.ts';
import { committeeWords } from '../committee/messages.ts';
import { isToCome } from '../committee/queries.ts';
import { presentName } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';

/** From the notice until the vote, a committee member has each application to read. */
export async function committeeTasks(hand: ActionContext): Promise<Task[]> {
  const { acting } = hand.viewer;
  if (acting?.role !== 'council_member') return [];
  const { fr, en } = committeeWords.readApplication;
  return (await memberApplications(hand)).flatMap(({ application, places }) => {
    const sitting = places.find((one) => isToCome(one) && one.sitting.state !== 'drafted')?.sitting;
    if (sitting?.organisationId !== acting.organisationId) return [];
    const name = `${application.title} (${presentName(application)})`;
    return {
      path: applicationPath(application.id),
      label: { fr: `${fr} : ${name}`, en: `${en}: ${name}` },
      due: sitting.plannedAt && civilDay(sitting.plannedAt),
    };
  });
}
