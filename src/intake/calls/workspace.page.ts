import { isOffered } from '#kit/context/areas.ts';
import { shortcut, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import type { CallKindPages } from './kind.rules.ts';
import { callPageWords } from './messages.ts';
import { allCallsPath, newCallPath } from './rules.ts';
import { callsUnderWay } from './under-way.page.ts';

/** The menu's one entry for calls. `dependsOn` names the journal subjects that the kinds' `isInMenu` read. */
export function callsWorkspace(
  kinds: readonly CallKindPages[],
  dependsOn: readonly string[],
): WorkspaceSource {
  const covers = [allCallsPath, newCallPath, ...kinds.flatMap((kind) => kind.covers)];
  const entry = tab('calls', allCallsPath, callPageWords.calls, covers);
  return {
    dependsOn,
    tools: async (viewer, ctx) => {
      const used = kinds.filter((kind) => isOffered(ctx, kind));
      if (used.some((kind) => kind.mayOpen(viewer)))
        return [entry, shortcut(newCallPath, callPageWords.newCall)];
      for (const kind of used) if (await kind.isInMenu(viewer, ctx)) return [entry];
      return [];
    },
    tasks: async () => [],
    lines: (ctx, viewer) => callsUnderWay(kinds, ctx, viewer),
  };
}
