import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { SourceWithCards } from '#kit/http/home-cards.ts';
import { type Task, tab } from '#kit/http/workspace.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { writesDossier } from '../candidatures/membership.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { readTeamwork } from '../dossier/writing/queries.ts';
import { newCommentsFor, questionAddress } from '../dossier/writing/rules.ts';
import { deadlineWords } from '../letters/deadline/messages.ts';
import { countToldLater } from '../letters/deadline/queries.ts';
import { offerWords } from '../letters/offers/messages.ts';
import { countWaitingOffers } from '../letters/offers/queries.ts';
import { lettersPath, offersPath } from '../letters/paths.rules.ts';
import { finishedQuestions, openDrafts } from './drafts.queries.ts';
import { applicationCards, signedLetters } from './home.page.tsx';
import { draftingWords as w } from './messages.ts';
import { searchedSteps } from './searched-steps.component.ts';

/** Each person's questions and new comments. For an outside writer, the dossiers too. */
export const draftingWorkspace: SourceWithCards = {
  dependsOn: ['label', 'people/mandate'],
  cards: applicationCards,
  happenings: signedLetters,
  async tools({ acting }, ctx) {
    if (!acting || !writesDossier(acting.role)) return [];
    const drafts = await openDrafts(ctx, acting.organisationId);
    const steps = drafts.flatMap((draft) => searchedSteps(draft, acting.role));
    if (acting.role !== 'territory_writer') return steps;
    const tabs = drafts.map(({ slug, title }) =>
      tab('ownApplications', `/candidatures/${slug}/dossier`, title),
    );
    return [...tabs, ...steps];
  },
  async tasks(ctx, viewer) {
    const { acting } = viewer;
    if (!acting || !writesDossier(acting.role)) return [];
    const tasks: Task[] = [];
    for (const draft of await openDrafts(ctx, acting.organisationId))
      tasks.push(
        ...(await draftTasks(ctx, viewer, draft)),
        ...(await offerTasks(ctx, viewer, draft)),
        ...(await deadlineTasks(ctx, viewer, draft)),
      );
    return tasks;
  },
};

async function offerTasks(ctx: Ctx, { acting }: Viewer, { id, slug, title }: Candidature): Promise<Task[]> {
  const count = acting?.role === 'territory_writer' ? 0 : await countWaitingOffers(ctx, id);
  const label = { fr: offerWords.toRead.fr(count), en: offerWords.toRead.en(count) };
  return count === 0 ? [] : [{ path: offersPath(slug), label, detail: title, due: null, count }];
}

async function deadlineTasks(
  ctx: Ctx,
  { acting }: Viewer,
  { id, slug, title }: Candidature,
): Promise<Task[]> {
  const count = acting?.role === 'territory_writer' ? 0 : await countToldLater(ctx, id);
  const label = { fr: deadlineWords.toldLater.fr(count), en: deadlineWords.toldLater.en(count) };
  return count === 0 ? [] : [{ path: lettersPath(slug), label, detail: title, due: null }];
}

async function draftTasks(ctx: Ctx, viewer: Viewer, draft: Candidature): Promise<Task[]> {
  const { id, slug, title, call, state } = draft;
  const work = await readTeamwork(ctx, draft);
  const isWriter = viewer.acting?.role === 'territory_writer';
  if (!isWriter && work.owners.size + work.comments.size === 0) return [];
  const due = (await draftDeadline(ctx, draft))?.closesOn ?? null;
  const finished = await finishedQuestions(ctx, id);
  const tasks: Task[] = [];
  if (isWriter && state === 'draft')
    tasks.push({
      path: `/candidatures/${slug}/dossier`,
      label: { fr: w.write.fr(title.fr), en: w.write.en(title.en) },
      due,
      verb: 'write',
    });
  for (const { key, ask } of call.content.criteria.flatMap((one) => one.questions)) {
    const path = questionAddress(slug, key);
    if (work.owners.get(key)?.id === viewer.personId && !finished.has(key))
      tasks.push({ path, label: ask, due, detail: title, verb: 'write' });
    const count = newCommentsFor(viewer, work, key).length;
    const label = { fr: w.newComments.fr(count, ask.fr), en: w.newComments.en(count, ask.en) };
    if (count > 0) tasks.push({ path: `${path}#commentaires`, label, due: null, detail: title });
  }
  return tasks;
}
