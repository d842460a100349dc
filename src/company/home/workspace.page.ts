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
  // A company's own tasks and figures are on its first page.
  lines: async (_, viewer) => {
    const name = viewer.acting?.organisationName ?? '';
    return may(viewer, companyPermissions, 'company.read')
      ? [{ card: companyWords.title, path: companyHomePath, label: { fr: name, en: name } }]
      : [];
  },
};
