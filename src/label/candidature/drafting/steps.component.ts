// Where each step of a candidature stands, and what to do next. The overview and the home page both show it.
import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { valueText } from '#kit/blocks/value.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  directorySize,
  type Finding,
  findingsPath,
  hasListed,
  isWeakness,
  sentenceOf,
} from '#register/public.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { notePath } from '../council-note/rules.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';
import { lettersPath } from '../letters/paths.rules.ts';
import { planRemarks } from '../plan/check.rules.ts';
import { planFindings } from '../plan/findings.queries.ts';
import { planPath } from '../plan/paths.rules.ts';
import { planSums } from '../plan/sums.rules.ts';
import type { DraftProgress } from './progress.queries.ts';
import { missingNames, stepWords } from './steps.messages.ts';
import { importListPath, type StepKey, selectionsPath } from './steps.rules.ts';

export interface StepLink {
  readonly path: string;
  readonly label: string;
}

export interface Step {
  readonly key: StepKey;
  /** `todo` is not begun, `warning` is under way, and `error` has a fault that a jury would see first. */
  readonly tone: 'todo' | 'warning' | 'error' | 'success';
  readonly status: string;
  readonly figure?: string | false;
  readonly lines: readonly (string | StepLink | false | null | undefined)[];
  readonly action: StepLink;
  /** What the team can do today to finish the step. Waiting for others is not. */
  readonly left?: StepLink | false | undefined;
}

const missingShown = 3;

async function territoryStep(
  { ctx, lang }: Visit,
  { id }: Candidature,
  { champions }: DraftProgress,
  kept: readonly Finding[],
): Promise<Step | null> {
  const w = inLang(stepWords, lang);
  const directory = await directoryReader({ ...ctx, seesTeamOnly: false }, id);
  if (!directory) return null;
  const key = 'territory';
  if (!(await hasListed({ ...directory, seesTeamOnly: true }))) {
    const action = { path: importListPath, label: w.importList };
    return { key, tone: 'todo', status: w.notBegun, lines: [w.aboutTerritory], action, left: action };
  }
  const named = champions?.block?.fr.items.length ?? 0;
  const left =
    kept.length === 0
      ? { path: findingsPath, label: w.chooseFindings }
      : champions !== null && named === 0 && { path: `${selectionsPath}/classement`, label: w.nameChampions };
  const strengths = kept.filter((one) => !isWeakness(one));
  const [first] = strengths;
  return {
    key,
    tone: left ? 'warning' : 'success',
    status: kept.length === 0 ? w.noFinding : left ? w.noChampion : w.ready,
    figure: w.organisations(await directorySize(directory)),
    lines: [
      first ? [`${sentenceOf(first, lang)}.`, first.caveat?.[lang]].join(' ') : w.aboutFindings,
      kept.length > 0 && w.kept(strengths.length, kept.length - strengths.length),
      champions && named > 0 && { path: champions.path, label: w.champions(named) },
    ],
    action: left || { path: findingsPath, label: w.seeFindings },
    left,
  };
}

function planStep({ lang }: Visit, { slug }: Candidature, plan: Plan, kept: readonly Finding[]): Step {
  const w = inLang(stepWords, lang);
  const key = 'plan';
  const path = planPath(slug);
  if (plan.actions.length === 0) {
    const action = { path, label: w.writePlan };
    const lines = [w.aboutPlan, { path: planPath(slug, 'import'), label: w.importPlan }];
    return { key, tone: 'todo', status: w.notBegun, lines, action, left: action };
  }
  const { costs, gap } = planSums(plan);
  const remarks = planRemarks(plan, kept);
  const isShort = (gap.amount ?? 0) > 0;
  const isUnbalanced = isShort || remarks.some(({ kind }) => kind === 'gap');
  // Letters and votes are the next step's.
  const own = remarks.filter(({ kind }) => kind !== 'noLetter' && kind !== 'noVote');
  return {
    key,
    tone: isUnbalanced ? 'error' : own.length > 0 ? 'warning' : 'success',
    status: isShort ? w.toFind(valueText(gap, lang)) : own.length > 0 ? w.remarks(own.length) : w.ready,
    figure: costs.amount === null ? w.noCost : valueText(costs, lang),
    lines: [w.forActions(plan.actions.filter((one) => !one.isRunningCosts).length)],
    action: { path, label: w.openPlan },
    left: isUnbalanced && { path: `${path}#financeurs`, label: w.balance },
  };
}

function supportStep({ lang }: Visit, { slug }: Candidature, progress: DraftProgress): Step {
  const w = inLang(stepWords, lang);
  const { letters, votes, awaitsVote, plan } = progress;
  const { asked, signed, awaited } = letters;
  const path = lettersPath(slug);
  const isVoted = votes.some(({ outcome }) => outcome === 'adopted');
  const isBegun = asked > 0 || awaitsVote || votes.length > 0;
  const needsVote = !isVoted && !awaitsVote && planRemarks(plan).some(({ kind }) => kind === 'noVote');
  const left =
    asked === 0 ? { path, label: w.askLetters } : needsVote && { path: notePath(slug), label: w.askVote };
  const isReady = !left && !awaitsVote && awaited === 0 && (signed > 0 || isVoted);
  const waiting = awaitsVote ? w.voteAwaited : awaited > 0 ? w.awaited(awaited) : w.underWay;
  return {
    key: 'support',
    tone: isReady ? 'success' : isBegun ? 'warning' : 'todo',
    status: isReady ? w.ready : isBegun ? waiting : w.notBegun,
    figure: asked > 0 && w.letters(signed),
    lines: [asked > 0 ? w.asked(asked) : w.aboutSupport],
    action: left || { path, label: awaited > 0 ? w.remind(awaited) : w.seeLetters },
    left,
  };
}

function missingByKind(missing: DraftProgress['missing'], lang: Lang): string {
  const counts = [...Map.groupBy(missing, (one) => one.kind)].map(([kind, { length }]) =>
    counted(length, lang, missingNames[kind][lang]),
  );
  return new Intl.ListFormat(lang).format(counts);
}

function answersStep({ lang }: Visit, { slug }: Candidature, progress: DraftProgress): Step {
  const w = inLang(stepWords, lang);
  const { writing, missing, inProgress, firstPath } = progress;
  const at = (path: string): string => `/candidatures/${slug}${path}`;
  const filled = writing.done + writing.blank;
  const [first] = missing;
  const left = first && { path: at(first.path), label: w[first.kind] };
  return {
    key: 'answers',
    tone: !first && inProgress === 0 ? 'success' : filled === 0 ? 'todo' : 'warning',
    status: w.filled(filled, writing.all),
    lines: [
      !first && inProgress > 0 ? w.inProgress(inProgress) : dossierWords.missingCount[lang](missing.length),
      missing.length > missingShown && missingByKind(missing, lang),
      ...missing.slice(0, missingShown).map(({ name, path }) => ({ path: at(path), label: name[lang] })),
    ],
    action: left ?? { path: at(firstPath), label: w.reread },
    left,
  };
}

/** The steps that come before the documents. An outside writer has only the answers. */
export async function readSteps(
  visit: Visit,
  candidature: Candidature,
  progress: DraftProgress,
): Promise<Step[]> {
  const answers = answersStep(visit, candidature, progress);
  if (visit.viewer.acting?.role === 'territory_writer') return [answers];
  const kept = await planFindings(visit.ctx, candidature.id);
  return [
    await territoryStep(visit, candidature, progress, kept),
    planStep(visit, candidature, progress.plan, kept),
    supportStep(visit, candidature, progress),
    answers,
  ].filter((one) => one !== null);
}

/** A call requires only its answers. Once they are all there, nothing but a fault comes before the filing. */
export function firstLeft(steps: readonly Step[]): StepLink | null {
  const isWriting = steps.some(({ key, left }) => key === 'answers' && left);
  return steps.find(({ tone, left }) => left && (isWriting || tone === 'error'))?.left || null;
}
