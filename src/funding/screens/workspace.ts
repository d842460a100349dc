import { civilDay } from '#kit/instant.ts';
import { may } from '#kit/viewer.ts';
import type { Tool, WorkspaceSource } from '#kit/workspace.ts';
import { auditWords } from '../audit-words.ts';
import { paymentWords } from '../bank-words.ts';
import { envelopeFormWords } from '../envelope-form-words.ts';
import { exportWords } from '../export-words.ts';
import { factWords } from '../fact-words.ts';
import { inKindWords } from '../in-kind-words.ts';
import { portfolioWords } from '../look-words.ts';
import { fundingTasks } from '../parts/tasks.ts';
import { statementsPath } from '../rules/bank-paths.ts';
import { applicationsPath, callsPath, factsPath, fundingPath, paymentsPath } from '../rules/paths.ts';
import { fundingPermissions } from '../rules/rights.ts';
import { statementWords } from '../statement-words.ts';
import { fundingWords } from '../words.ts';
import { toolWords } from '../workspace-words.ts';

const tools: readonly (Tool & { readonly verb: keyof typeof fundingPermissions })[] = [
  { verb: 'payments.list', path: fundingPath, label: toolWords.envelopes },
  { verb: 'books.keep', path: `${fundingPath}/enveloppes/nouvelle`, label: envelopeFormWords.open },
  { verb: 'applications.list', path: callsPath, label: fundingWords.calls },
  { verb: 'applications.list', path: applicationsPath, label: toolWords.applications },
  { verb: 'payments.list', path: paymentsPath, label: paymentWords.payments },
  { verb: 'payments.list', path: `${fundingPath}/portefeuille`, label: portfolioWords.title },
  { verb: 'books.audit', path: statementsPath, label: statementWords.statements },
  { verb: 'books.audit', path: `${fundingPath}/nature`, label: inKindWords.title },
  { verb: 'books.audit', path: `${fundingPath}/rapport`, label: auditWords.title },
  { verb: 'books.audit', path: `${fundingPath}/verification`, label: auditWords.verify },
  { verb: 'payments.list', path: `${fundingPath}/exports`, label: exportWords.title },
  { verb: 'facts.write', path: factsPath, label: factWords.title },
];

export const workspace: WorkspaceSource = {
  tools: (viewer) =>
    tools
      .filter(({ verb }) => may(viewer, fundingPermissions, verb))
      .map(({ path, label }) => ({ path, label })),
  tasks: async (ctx, viewer) =>
    may(viewer, fundingPermissions, 'applications.list')
      ? fundingTasks({ ctx, viewer, today: civilDay(ctx.now()), publicUrl: null })
      : [],
};
