import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { documentTypes } from '#kit/files/file-types.ts';
import type { FileLimits } from '#kit/files/incoming-file.ts';
import type { CallContent } from './call-content.rules.ts';
import type { DraftQuestionnaire } from './questionnaire.rules.ts';

/** The slot of pieces that no call asks for. */
export const annexSlot = 'annexe';

/** Where a piece may go in an edition: the slots its call asks for, in order, then the free annexes. */
export function pieceSlots(call: Pick<CallContent, 'pieces'>): string[] {
  return [...call.pieces.map((piece) => piece.slot), annexSlot];
}

/** The slot that asks for the council's vote: the templates' own, or else the only one that is named so. */
export function voteSlot({ pieces }: Pick<CallContent, 'pieces'>): string | null {
  if (pieces.some((one) => one.slot === 'deliberation')) return 'deliberation';
  const [named, other] = pieces.filter(({ name }) =>
    /\b(deliberation|council resolution)/.test(plainWords(name.fr)),
  );
  return named && !other ? named.slot : null;
}

/** What a piece may be (20 MB, types an office reads without a special program). Enforced by `receiveFile`. */
export const pieceLimits = {
  maxBytes: 20_000_000,
  allowed: documentTypes,
} as const satisfies FileLimits;

/** The largest zip that an office imports. */
export const archiveBytesMax = 250_000_000;

/** An explanation for an empty slot, signed and dated; the latest one counts. */
export interface PieceBlank {
  readonly slot: string;
  readonly reason: string;
  readonly at: Date;
}

export type SlotState = 'provided' | 'explained' | 'missing';

/**
 * Where a required slot stands (LBL-07, F1.10: a file « base de discussion » may have blanks, each with its reason).
 * A piece in force wins over an earlier explanation; withdrawn pieces fill nothing.
 */
export function slotState(pieceCount: number, blank: PieceBlank | null): SlotState {
  if (pieceCount > 0) return 'provided';
  return blank === null ? 'missing' : 'explained';
}

/** The explanation in force for a slot: the last one given. */
export function blankInForce(slot: string, blanks: readonly PieceBlank[]): PieceBlank | null {
  const own = blanks.filter((blank) => blank.slot === slot);
  return own.reduce<PieceBlank | null>(
    (last, blank) => (last === null || blank.at >= last.at ? blank : last),
    null,
  );
}

/** Where one thing to fill in stands, for the task list. */
export type TaskState = 'to-do' | 'in-progress' | 'done' | 'blank';

/** What the writer says of a text: still being written, or ready to be filed. It never prevents filing. */
export type Readiness = 'in_progress' | 'ready';

export interface DraftAnswer {
  readonly question: string;
  readonly text: string;
  readonly blankReason: string | null;
  readonly readiness: Readiness;
}

export interface DraftFigure {
  readonly indicator: string;
  readonly figureId: string | null;
  readonly blankReason: string | null;
}

/** The draft as far as completeness is concerned: what was written, chosen, attached or explained. */
export interface Draft {
  readonly answers: readonly DraftAnswer[];
  readonly figures: readonly DraftFigure[];
  /** Pieces in force: only their slots. */
  readonly pieces: readonly { readonly slot: string }[];
  readonly blanks: readonly PieceBlank[];
  /** Items the Mission waived: keys of criteria, questions, indicators or slots (LBL-09). */
  readonly waived: readonly string[];
  readonly questionnaire?: DraftQuestionnaire | null;
}

/** Something still missing, and the page where it is fixed (below `/candidatures/:slug`). */
export interface Missing {
  readonly kind: 'question' | 'indicator' | 'piece' | 'reply' | 'eligibility';
  readonly key: string;
  readonly name: Said;
  readonly path: string;
}

/** Where a question stands. White space alone answers nothing; an answer in progress is an answer. */
export function questionState(key: string, draft: Pick<Draft, 'answers'>): TaskState {
  const answer = draft.answers.find((one) => one.question === key);
  if (!answer) return 'to-do';
  if (answer.blankReason !== null) return 'blank';
  if (answer.text.trim() === '') return 'to-do';
  return answer.readiness === 'ready' ? 'done' : 'in-progress';
}

export function indicatorState(key: string, draft: Pick<Draft, 'figures'>): TaskState {
  const choice = draft.figures.find((one) => one.indicator === key);
  if (!choice) return 'to-do';
  return choice.figureId === null ? 'blank' : 'done';
}

export function pieceState(slot: string, draft: Pick<Draft, 'pieces' | 'blanks'>): TaskState {
  const count = draft.pieces.filter((piece) => piece.slot === slot).length;
  const blank = draft.blanks.findLast((one) => one.slot === slot) ?? null;
  return ({ provided: 'done', explained: 'blank', missing: 'to-do' } as const)[slotState(count, blank)];
}

export const annexName: Said = { fr: 'Autres annexes', en: 'Other attachments' };

/** A slot that the call no longer has is named by its key. */
export function slotName(call: Pick<CallContent, 'pieces'>, slot: string): Said {
  const asked = call.pieces.find((one) => one.slot === slot);
  return asked?.name ?? (slot === annexSlot ? annexName : { fr: slot, en: slot });
}
