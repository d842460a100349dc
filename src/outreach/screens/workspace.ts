import type { WorkspaceSource } from '#kit/workspace.ts';

export const workspace: WorkspaceSource = { tools: () => [], tasks: async () => [] };
