import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { giverOf } from '../core/permissions.ts';
import { endingText, remedies } from './messages.ts';
import { dueWarnings } from './queries.ts';

export const endingsWorkspace: WorkspaceSource = {
  dependsOn: ['people/person', 'people/webhook', 'people/organisation'],
  tools: () => [],
  tasks: async (ctx, { personId, acting, mandates }) => {
    if (personId === null || !acting) return [];
    // What concerns the account, or a role that has not begun, is listed once, under the first mandate.
    const placeOf = (id: string | null): string | undefined =>
      (mandates.find((one) => one.id === id) ?? mandates[0])?.id;
    return (await dueWarnings(ctx, personId, giverOf))
      .filter(({ mandateId }) => placeOf(mandateId) === acting.id)
      .map(({ ending, path }) => ({
        path,
        label: { fr: endingText(ending, 'fr'), en: endingText(ending, 'en') },
        detail: remedies[ending.kind],
        due: ending.day,
      }));
  },
};
