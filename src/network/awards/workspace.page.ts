import { may } from '#kit/context/viewer.ts';
import { type Task, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { networkPermissions } from '../model/permissions.ts';
import { readAttributedAwards } from './attribution.queries.ts';
import { awardsPath } from './attribution.rules.ts';
import { booksPath } from './list.page.tsx';
import { awardWords } from './messages.ts';

export const awardTerritoriesWorkspace: WorkspaceSource = {
  dependsOn: ['network', 'funding', 'label', 'evidence', 'sirene'],
  tools: (viewer) =>
    may(viewer, networkPermissions, 'network.manage') ? [tab('labels', awardsPath, awardWords.title)] : [],
  tasks: async (ctx, viewer) => {
    if (!may(viewer, networkPermissions, 'network.manage')) return [];
    const doubts = (await readAttributedAwards(ctx)).filter((one) => one.isDoubtful);
    return [...Map.groupBy(doubts, (one) => one.award.call.envelope.standing)].map(
      ([standing, { length: count }]): Task => ({
        path: `${booksPath(standing)}&rattachement=doubt`,
        label: { fr: awardWords.task.fr(count), en: awardWords.task.en(count) },
        count,
        due: null,
      }),
    );
  },
};
