import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { convocationWords } from './messages.ts';
import { undeliveredBySitting } from './undelivered.queries.ts';

/** Tells the secretariat about convocations and cancellations that the mail server did not take. */
export const convocationWorkspace: WorkspaceSource = {
  dependsOn: ['council', 'people/message'],
  tools: () => [],
  tasks: async (ctx, viewer) => {
    if (!viewer.acting || !may(viewer, convocationPermissions, 'sending.follow')) return [];
    const { undelivered } = convocationWords;
    return (await undeliveredBySitting(ctx, viewer.acting.organisationId)).map((sitting) => {
      const title = titleSaid(sitting.titleFr, sitting.titleEn);
      return {
        path: addressOf(sitting, '/convocation'),
        label: {
          fr: `${undelivered.fr(sitting.count)} : ${title.fr}`,
          en: `${undelivered.en(sitting.count)}: ${title.en}`,
        },
        due: civilDay(ctx.now()),
      };
    });
  },
};
