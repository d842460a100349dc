import { takingPath, waitingPapers } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Task, WorkspaceSource } from '#kit/http/workspace.ts';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { noteWords as w } from './messages.ts';
import { papersSentTo } from './queries.ts';
import { notePath } from './rules.ts';
import { dossiersWithOpenNotes, isUnsettled, notesWithVotes } from './vote.queries.ts';

export const councilNoteWorkspace: WorkspaceSource = {
  dependsOn: ['label', 'council/draft', 'council/deliberation'],
  tools: () => [],
  async tasks(ctx, { acting }) {
    if (acting?.role === 'council_secretariat') return clerkTasks(ctx, acting.organisationId);
    return acting && isTeamRole(acting.role) ? teamTasks(ctx, acting.organisationId) : [];
  },
};

async function clerkTasks(ctx: Ctx, councilId: string): Promise<Task[]> {
  const tasks: Task[] = [];
  for (const papers of await waitingPapers(ctx, councilId, await papersSentTo(ctx, councilId))) {
    const path = await takingPath(ctx, councilId, papers);
    tasks.push({
      path: path ?? '/conseil/seances/nouvelle',
      ...(path === null && { detail: w.needsSitting }),
      label: { fr: w.toTake.fr(papers.title.fr), en: w.toTake.en(papers.title.en) },
      due: null,
    });
  }
  return tasks;
}

async function teamTasks(ctx: Ctx, organisationId: string): Promise<Task[]> {
  const tasks: Task[] = [];
  for (const slug of await dossiersWithOpenNotes(ctx, organisationId)) {
    const candidature = await findCandidature(ctx, slug);
    const notes = candidature ? await notesWithVotes(ctx, candidature) : [];
    for (const { id, council } of notes.filter(isUnsettled).map(({ note }) => note))
      tasks.push({
        path: notePath(slug, id),
        label: { fr: w.toSettle.fr(council), en: w.toSettle.en(council) },
        due: null,
      });
  }
  return tasks;
}
