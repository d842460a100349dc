import type { Lang } from '#kit/base/i18n.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Task, WorkspaceSource } from '#kit/http/workspace.ts';
import { ownApplications } from '../applications/queries.ts';
import { closureToReview } from '../model/closure.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { fundingPermissions, mayQuestion } from '../model/rights.rules.ts';
import { taskWords } from './workspace.messages.ts';

async function closureTasks(context: ActionContext): Promise<Task[]> {
  return (await ownApplications(context)).flatMap((one) => {
    const { company } = one;
    const closure = closureToReview(one, context.today);
    if (!company || !closure || !mayQuestion(context, one)) return [];
    const what = closure === 'closed' ? taskWords.companyClosed : taskWords.companyArchived;
    const label = (lang: Lang): string =>
      `${what[lang]}${lang === 'fr' ? ' : ' : ': '}${one.title} (${company.name})`;
    return { path: applicationPath(one.id), due: null, label: { fr: label('fr'), en: label('en') } };
  });
}

/** Apart from the other tasks of funding, which a write to the directory need not reload. */
export const closuresWorkspace: WorkspaceSource = {
  dependsOn: ['funding', 'register'],
  tools: () => [],
  tasks: async (ctx, viewer) =>
    may(viewer, fundingPermissions, 'envelope.manage')
      ? closureTasks({ ctx, viewer, today: civilDay(ctx.now()), publicUrl: null })
      : [],
};
