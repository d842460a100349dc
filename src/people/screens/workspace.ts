import { may } from '#kit/viewer.ts';
import type { WorkspaceSource } from '#kit/workspace.ts';
import { mandateWords } from '../mandate-words.ts';
import { peoplePermissions } from '../permissions.ts';
import { peopleWords } from '../words.ts';

export const workspace: WorkspaceSource = {
  tools: (viewer) => [
    ...(may(viewer, peoplePermissions, 'mandates.list')
      ? [
          { path: '/mandats/nouveau', label: mandateWords.invite },
          { path: '/mandats', label: mandateWords.keep },
        ]
      : []),
    ...(may(viewer, peoplePermissions, 'organisation.add')
      ? [{ path: '/mandats/organisation', label: mandateWords.addOrganisation }]
      : []),
    ...(['administrator', 'operator', 'auditor'].includes(viewer.acting?.role ?? '')
      ? [{ path: '/journal', label: peopleWords.journal }]
      : []),
  ],
  tasks: async () => [],
};
