// The plan in a dossier's PDF and DOCX.
import type { Lang } from '#kit/base/i18n.ts';
import { blockPart, type DocumentPart } from '#kit/pdf/designed-document.ts';
import type { DepositCommitment, Frozen } from '../../model/deposit-content.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { blocksOf, planPrefix } from '../../model/rich-answer.rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { type PlanBlockName, planBlock } from '../plan/blocks.rules.ts';
import type { PrintedDossier } from './queries.ts';

/** A longer timeline would not leave room on the first page for who pays. */
const firstPageActionsMax = 8;

function parts(names: readonly PlanBlockName[], plan: Plan, lang: Lang): DocumentPart[] {
  return names.flatMap((name) => {
    const block = planBlock(name, plan, lang);
    return block ? blockPart({ ...block, note: undefined }) : [];
  });
}

function hasShortTimeline({ actions }: Plan): boolean {
  return actions.length <= firstPageActionsMax;
}

/** What will be done, who pays and who leads. */
export function planInBrief({ plan, letters }: Frozen, lang: Lang): DocumentPart[] {
  if (!plan) return [];
  const w = planBlockWords;
  const seats = plan.board.reduce((total, college) => total + college.seats, 0);
  const sentences = [
    plan.posts.length > 0 && w.teamOf[lang](plan.posts.length),
    seats > 0 && w.board[lang](seats),
    plan.place && w.placeIs[lang](plan.place.name),
    letters.length > 0 && w.letters[lang](letters.length),
  ].filter(Boolean);
  const leaders: DocumentPart = { kind: 'paragraph', text: `${sentences.join('. ')}.` };
  return [
    ...parts([hasShortTimeline(plan) ? 'timeline' : 'summary', 'funders'], plan, lang),
    ...(sentences.length > 0 ? [leaders] : []),
  ];
}

/** The blocks that neither the first page nor an answer shows. The board has its own chapter. */
export function planChapter(content: Frozen, lang: Lang): DocumentPart[] {
  const { plan } = content;
  if (!plan) return [];
  const placed = new Set(blocksOf(content).map(({ id }) => id));
  const names: PlanBlockName[] = ['targets', 'timeline', 'actions', 'budget', 'team', 'place'];
  const left = names.filter(
    (name) => !placed.has(planPrefix + name) && !(name === 'timeline' && hasShortTimeline(plan)),
  );
  const shown = parts(left, plan, lang);
  return shown.length > 0
    ? [...shown, { kind: 'paragraph', muted: true, text: planBlockWords.note[lang] }]
    : [];
}

/** Without the measured targets that the plan's own blocks print. Those give no owner, and an indicator's name only. */
export function commitmentsBeside({
  commitments,
  plan,
  carrier,
}: PrintedDossier['content']): readonly DepositCommitment[] {
  const running = new Set(plan?.actions.filter((action) => action.isRunningCosts).map(({ id }) => id));
  const printed = new Set(
    plan?.targets
      .filter(({ value, actionId }) => value !== null && !running.has(actionId ?? ''))
      .map(({ id }) => id),
  );
  return commitments.filter(
    (one) => !printed.has(one.id) || one.votes || one.target || one.owner !== carrier,
  );
}
