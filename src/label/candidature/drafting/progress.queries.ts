import type { CitedDeliberation } from '#council/public.ts';
import { cached } from '#journal/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Missing } from '../../model/completeness.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from '../commitments/resolutions.queries.ts';
import { readDraft } from '../dossier/draft.queries.ts';
import { championsBlock } from '../dossier/embeds/champions.queries.ts';
import { readAssets } from '../dossier/embeds/queries.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';
import { missingFrom, type Progress, progressOf, tasksOf } from '../dossier/tasks.rules.ts';
import { councilsToVote } from '../filing/vote-warnings.queries.ts';
import { teamLetters } from '../letters/requests/queries.ts';
import { isAwaited } from '../letters/requests/rules.ts';
import { readPlan } from '../plan/queries.ts';
import { selectionsPath } from './steps.rules.ts';

export interface DraftProgress {
  /** Of the questions, as on their page; of everything if the call has none. */
  readonly writing: Progress;
  readonly missing: readonly Missing[];
  /** How many answers are not marked as ready. */
  readonly inProgress: number;
  readonly hasText: boolean;
  /** Where the first thing that the call asks for is filled in, below `/candidatures/:slug`. */
  readonly firstPath: string;
  readonly plan: Plan;
  readonly letters: {
    /** The requests that were not set aside, nor answered by another letter. */
    readonly asked: number;
    readonly signed: number;
    readonly awaited: number;
  };
  readonly votes: readonly CitedDeliberation[];
  /** A council is convened on the dossier, or was sent a note, and has not voted. */
  readonly awaitsVote: boolean;
  /** Null where the applicant can have none. `path` is where they are chosen, or else read. */
  readonly champions: { readonly block: AnswerBlock | null; readonly path: string } | null;
}

/** How far each part of an application is, for its team. */
export const draftProgress: (ctx: Ctx, draft: Candidature) => Promise<DraftProgress> = cached({
  key: (_: Ctx, { id }: Candidature) => id,
  load: async (ctx: Ctx, draft: Candidature): Promise<DraftProgress> => {
    const saved = await readDraft(ctx, draft.id);
    const tasks = tasksOf(draft.call.content, saved).flatMap((group) => group.tasks);
    const questions = tasks.filter(({ kind }) => kind === 'question');
    return {
      writing: progressOf(questions.length > 0 ? questions : tasks),
      missing: missingFrom(draft.call.content, saved),
      inProgress: tasks.filter(({ state }) => state === 'in-progress').length,
      hasText: saved.answers.some(({ text }) => text.trim() !== ''),
      firstPath: tasks[0]?.path ?? '/dossier/lecture',
      plan: await readPlan(ctx, draft.id),
      letters: await letterCounts(ctx, draft.id),
      votes: await dossierVotes(ctx, draft),
      awaitsVote: (await councilsToVote(ctx, draft)).length > 0,
      champions: await champions(ctx, draft),
    };
  },
});

async function letterCounts(ctx: Ctx, candidatureId: string): Promise<DraftProgress['letters']> {
  const requests = (await teamLetters(ctx, candidatureId)).filter(
    ({ state }) => state !== 'revoked' && state !== 'answered',
  );
  return {
    asked: requests.length,
    signed: requests.filter(({ state }) => state === 'signed').length,
    awaited: requests.filter(isAwaited).length,
  };
}

/** Those that came with an imported dossier, or else the territory's latest published selection. */
async function champions(ctx: Ctx, { id, slug }: Candidature): Promise<DraftProgress['champions']> {
  for (const { kind, content } of await readAssets(ctx, id))
    if (kind === 'block' && content.kind === 'champions')
      return { block: content, path: `/candidatures/${slug}/dossier/lecture` };
  const directory = hasArea(ctx, 'champions') ? await directoryReader(ctx, id) : null;
  return directory && { block: await championsBlock(directory), path: selectionsPath };
}
