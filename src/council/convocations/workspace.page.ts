import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { unconvenedBySitting } from '../sittings/unconvened.queries.ts';
import { lateWords } from './late.messages.ts';
import { convocationWords } from './messages.ts';
import { undeliveredBySitting } from './undelivered.queries.ts';

/** Tells the secretariat about convocations and cancellations that the mail server did not take, and members still to convene. */
export const convocationWorkspace: WorkspaceSource = {
  dependsOn: ['council', 'people/message'],
  tools: () => [],
  tasks: async (ctx, viewer) => {
    if (!viewer.acting || !may(viewer, convocationPermissions, 'sending.follow')) return [];
    const { organisationId } = viewer.acting;
    const today = civilDay(ctx.now());
    const undelivered = await undeliveredBySitting(ctx, organisationId);
    const unconvened = await unconvenedBySitting(ctx.db, organisationId, today);
    return [
      ...undelivered.map((sitting) => ({ sitting, words: convocationWords.undelivered })),
      ...unconvened.map((sitting) => ({ sitting, words: lateWords.title })),
    ].map(({ sitting, words }) => {
      const title = titleSaid(sitting.titleFr, sitting.titleEn);
      return {
        path: addressOf(sitting, '/convocation'),
        label: {
          fr: `${words.fr(sitting.count)} : ${title.fr}`,
          en: `${words.en(sitting.count)}: ${title.en}`,
        },
        due: today,
      };
    });
  },
};
