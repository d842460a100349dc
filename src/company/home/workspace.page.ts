import { may } from '#kit/context/viewer.ts';
import { tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { companyHomePath, companyPermissions } from '#register/public.ts';
import { companyWords } from '../core/messages.ts';

export const companyWorkspace: WorkspaceSource = {
  tools: (viewer) =>
    may(viewer, companyPermissions, 'company.read')
      ? [tab('company', companyHomePath, companyWords.title)]
      : [],
  tasks: async () => [],
};
