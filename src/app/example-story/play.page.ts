import { redirect } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { closingCookie, openingCookie, sessionCookieName } from '#people/core/session.rules.ts';
import { enterAs } from '#people/sign-in/demo.actions.ts';
import { leaveSession } from '#people/sign-in/session.actions.ts';
import { finishVote, openVote } from './council.example.ts';
import { actionWords, storyWords } from './messages.ts';
import { draftDecision, draftReview, grantLabel, scoreAndGrantLabel } from './office.example.ts';
import { followFirstYear } from './plan.example.ts';
import { accepted, type Preparation, PreparationRefused } from './players.example.ts';
import { readProgress } from './progress.queries.ts';
import {
  type ActionKey,
  actions,
  mandateOf,
  nextAction,
  type Player,
  type StoryAction,
  storyPath,
  talkIn,
  talkPath,
  teamPaths,
} from './rules.ts';
import { storyPage } from './steps.page.tsx';
import { beginStory, prepareTalk, requestLetter, signAsSupporter, translateAnswers } from './team.example.ts';

const preparations: Readonly<Record<ActionKey, Preparation | null>> = {
  finding: null,
  budget: prepareTalk,
  support: requestLetter,
  vote: openVote,
  dossier: translateAnswers,
  filing: finishVote,
  score: draftReview,
  decision: draftDecision,
  followUp: followFirstYear,
};

/** What finishes each prepared form that is not the team's, in the name of its own role. */
const completions: Readonly<
  Partial<Record<ActionKey, (visit: Visit, formPath: string) => Promise<unknown>>>
> = {
  support: signAsSupporter,
  vote: finishVote,
  score: scoreAndGrantLabel,
  decision: grantLabel,
};

/**
 * POST /parcours: prepares the action named by `step`, enters its role and opens its form. One that is done opens its result.
 * `open=opening` opens the page that comes before that form. `open=result` finishes another role's form, and shows a public result signed out.
 * The keys of `teamPaths` need no step, and open that page as the team.
 */
export const postStory: Screen = async (visit) => {
  if (!visit.site.demo) throw new Stop('NOT_FOUND');
  const form = await visit.form();
  const [asked, opens] = [form.text('step'), form.text('open')];
  const action = actions.find(({ key }) => key === asked);
  const progress = await readProgress(visit.ctx);
  const teamPath = teamPaths.get(opens);
  if (progress && teamPath) return openAs(visit, 'territory-lead', teamPath);
  if (!action || !progress) return redirect(visit, storyPath);
  const { outcome } = progress.states[action.key];
  const next = nextAction(progress);
  try {
    if (outcome && outcome !== 'skipped')
      return outcome.reader || opens === 'result'
        ? await openAs(visit, outcome.reader ?? null, outcome.path)
        : redirect(visit, outcome.path);
    if (outcome || !next) return redirect(visit, storyPath);
    if (action === next) return await play(visit, action, opens);
  } catch (error) {
    if (!(error instanceof PreparationRefused || error instanceof Stop)) throw error;
    const codes = error instanceof Stop ? error.reason : error.message;
    return storyPage(visit, { kind: 'error', text: storyWords.refused[visit.lang](codes) });
  }
  const text = storyWords.tooEarly[visit.lang](actionWords[next.key].button[visit.lang]);
  return storyPage(visit, { kind: 'warning', role: 'alert', text });
};

async function play(visit: Visit, action: StoryAction, opens: string): Promise<Response> {
  await beginStory(visit);
  const ownPath = await preparations[action.key]?.(visit);
  const progress = await readProgress(visit.ctx);
  const path = ownPath ?? progress?.states[action.key].formPath;
  // Counting the ballots may have shown that the council said no.
  if (action.key === 'followUp' && path) return openAs(visit, action.player, path);
  if (!progress || !path || nextAction(progress) !== action) return redirect(visit, storyPath);
  const complete = opens === 'result' && completions[action.key];
  const opening = opens === 'opening' ? actionWords[action.key].opening : undefined;
  if (!complete) return openAs(visit, action.player, opening?.path ?? path);
  await complete(visit, path);
  const outcome = (await readProgress(visit.ctx))?.states[action.key === 'score' ? 'decision' : action.key]
    .outcome;
  if (!outcome || outcome === 'skipped') return redirect(visit, storyPath);
  return openAs(visit, outcome.reader ?? null, outcome.path);
}

/** Null signs out. */
async function openAs(visit: Visit, player: Player | null, page: string): Promise<Response> {
  const { ctx, viewer, site, lang } = visit;
  const path = page === talkPath ? talkIn(lang) : page;
  if (player === null) {
    await leaveSession(ctx, viewer, visit.cookie(sessionCookieName) ?? '');
    return redirect(visit, path, { 'set-cookie': closingCookie(site.publicUrl) });
  }
  if (viewer.acting?.id === mandateOf(player)) return redirect(visit, path);
  const token = await accepted(enterAs(ctx, mandateOf(player)));
  return redirect(visit, path, { 'set-cookie': openingCookie(token, site.publicUrl) });
}
