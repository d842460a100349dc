import type { Target, VotedTerms } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import type { CallContent, Mark } from './call-content.rules.ts';
import type { GovernanceContent } from './governance.rules.ts';
import type { NamedLabel } from './label-request.rules.ts';
import { overviewLines } from './overview.rules.ts';
import type { Plan } from './plan.rules.ts';
import type { FiledQuestionnaire } from './questionnaire.rules.ts';
import type { AnswerBlock, Cover, RichAnswer } from './rich-answer.rules.ts';
import { plainAnswer } from './rich-answer-text.rules.ts';

/** A piece as it was when the file was deposited. */
export interface DepositPiece {
  readonly id: string;
  readonly slot: string;
  readonly filename: string;
  readonly sha256: string;
}

/** Given, left blank with its reason (LBL-07), or not asked because the Mission waived it (LBL-09). */
export type Filled<T> = { readonly given: T } | { readonly blank: string } | { readonly waived: Said };

/** A filed version: everything a reader needs to read it again, and nothing that may change under it. */
export interface DepositContent {
  readonly format: 'totem-deposit-1';
  readonly candidature: string;
  readonly number: number;
  /** ISO 8601, UTC. */
  readonly at: string;
  readonly call: { readonly slug: string; readonly version: number };
  readonly carrier: string;
  readonly title: Said;
  /** Of an outside call. Absent before release 0.9. */
  readonly organiser?: string;
  /** The places that it covers, by name and code. Absent before release 0.9, and where it names none. */
  readonly territory?: readonly string[];
  /** The same by name alone. Absent before release 0.12. */
  readonly placeNames?: readonly string[];
  /** The project in a few sentences. An empty English text stands for the French one. Absent before release 0.9, and where there is none. */
  readonly summary?: Said;
  /** The data of its first page, which may be empty. Absent before release 0.11. */
  readonly overview?: readonly AnswerBlock[];
  /** By key of the call, in its order. Persons are not named: the journal knows who wrote. */
  readonly answers: readonly {
    readonly question: string;
    /** Always in syntax 1. */
    readonly answer: Filled<string>;
    /** The same with its tables, pictures and data, if it has any. */
    readonly rich?: RichAnswer;
  }[];
  readonly figures: readonly { readonly indicator: string; readonly figure: Filled<DepositFigure> }[];
  readonly pieces: readonly { readonly slot: string; readonly piece: Filled<readonly DepositPiece[]> }[];
  readonly waivers: readonly {
    readonly item: string;
    readonly reason: { readonly fr: string; readonly en: string };
  }[];
  /** The letters of support in force: their hash stands for their text, which a signatory may have kept from the public. */
  readonly letters: readonly DepositLetter[];
  readonly commitments: readonly DepositCommitment[];
  /** What was recommended when the file was sent back, each with the team's answer (LBL-10); absent when nothing was. */
  readonly recommendations?: readonly DepositRecommendation[];
  /** The steering body, where the team composed one. Absent otherwise, as in what was filed before it existed (JRY-04). */
  readonly governance?: GovernanceContent;
  /** Absent before release 0.12, and where the team has not started one. */
  readonly plan?: Plan;
  /** Absent where the call has no typed question. */
  readonly questionnaire?: FiledQuestionnaire;
  readonly cover?: Cover;
  /** The label asked for, where the call has several. Absent before release 0.9. */
  readonly label?: NamedLabel;
  /** The sentence the depositor agreed to. */
  readonly attests: string;
}

/** The figure as it read on that day: a later correction of the evidence does not change a filed version. */
export interface DepositFigure {
  readonly id: string;
  readonly value: number | null;
  readonly precision: 'exact' | 'about' | 'more_than';
  readonly text: Said | null;
  readonly unit: Said;
  readonly perimeter: Said;
  readonly source: { readonly name: string; readonly url: string | null } | null;
  readonly asOf: PartialDate | null;
  readonly mark: Mark;
  /** The code of what was counted, for a figure taken from the directory. */
  readonly definition?: string;
  /** The codes of the places to which that count was limited. */
  readonly places?: readonly string[];
  /** Its perimeter without those codes. Both are absent before release 0.12. */
  readonly shortPerimeter?: Said;
  /** A count that is a floor, and says « au moins ». Versions filed before release 0.9 lack it, and keep their « plus de ». */
  readonly isMinimum?: true;
  /** The remark of a figure that was entered for this dossier. */
  readonly note?: Said;
  /** The same figure at earlier dates, oldest first, for a chart. Absent when there is none. */
  readonly earlier?: readonly DepositFigure[];
}

interface DepositLetter {
  readonly id: string;
  readonly structure: string;
  readonly version: number;
  readonly signedAt: string;
  readonly sha256: string;
}

/** A commitment as it stood: an unknown amount or date is null, never 0. Cents as text, so that no digit is lost. */
export interface DepositCommitment {
  readonly id: string;
  readonly wording: { readonly fr: string; readonly en: string | null };
  readonly owner: string;
  readonly kind: string;
  readonly amountCents: string | null;
  readonly due: PartialDate | null;
  readonly target?: Target;
  /** Its confirmed resolutions; empty while it is only proposed to a council. No version has it before release 0.9. */
  readonly votes?: readonly DepositVote[];
}

export interface DepositVote {
  /** What it voted, if the commitment says something else. */
  readonly changedFrom?: VotedTerms;
  readonly number: { readonly text: string } | null;
  readonly assembly: { readonly name: string };
  readonly date: PartialDate | null;
}

/** `how`: said in words, or corrected in this version; null while the team has not answered, which no deposit may hold. */
export interface DepositRecommendation {
  readonly number: number;
  readonly asked: string;
  readonly how: 'explained' | 'corrected' | null;
  readonly answer: string;
}

/** The version that filing this draft makes, at this moment; `attests` is the sentence its depositor agreed to. */
export function depositOf(draft: DraftToFreeze, number: number, at: Date, attests: string): DepositContent {
  const { candidature, carrier, title, call, territory = [], placeNames, summary } = draft;
  return {
    ...{ format: 'totem-deposit-1', candidature, number, at: at.toISOString() },
    ...{ call: { slug: call.slug, version: call.version }, carrier, title },
    ...(territory.length > 0 && { territory }),
    ...(placeNames?.length && { placeNames }),
    ...(summary && { summary }),
    ...frozenPart(draft),
    attests,
  };
}

/** The exact text that is hashed: canonical JSON (keys sorted, no spaces, in the manner of RFC 8785). */
export function depositText(content: DepositContent): string {
  return canonicalJson(content as unknown as Json);
}

/** SHA-256 of the canonical text, in hexadecimal: what the receipt carries and what anybody can compute again. */
export function depositHash(content: DepositContent): string {
  return sha256(depositText(content));
}

/** What filing would freeze now, as it was read from the draft. */
export interface DraftToFreeze {
  readonly candidature: string;
  readonly carrier: string;
  readonly title: Said;
  readonly territory?: readonly string[];
  readonly placeNames?: readonly string[];
  readonly summary?: Said | null;
  readonly overview?: readonly AnswerBlock[];
  readonly call: { readonly slug: string; readonly version: number; readonly content: CallContent };
  readonly answers: readonly {
    question: string;
    text: string;
    blankReason: string | null;
    rich?: RichAnswer;
  }[];
  readonly figures: readonly { indicator: string; figureId: string | null; blankReason: string | null }[];
  /** The chosen figures as evidence tells them today. */
  readonly chosen: readonly DepositFigure[];
  readonly pieces: readonly DepositPiece[];
  readonly blanks: readonly { slot: string; reason: string }[];
  readonly waivers: readonly { item: string; reason: Said }[];
  readonly letters: readonly DepositLetter[];
  readonly commitments: readonly DepositCommitment[];
  readonly recommendations?: readonly DepositRecommendation[];
  readonly governance?: GovernanceContent | null;
  readonly plan?: Plan | null;
  readonly questionnaire?: FiledQuestionnaire | null;
  readonly label?: NamedLabel | null;
  readonly cover?: Cover;
}

export type CoverContent = Pick<DraftToFreeze, 'title' | 'carrier' | 'cover'>;

export type Frozen = Pick<
  DepositContent,
  | 'answers'
  | 'figures'
  | 'pieces'
  | 'waivers'
  | 'letters'
  | 'commitments'
  | 'recommendations'
  | 'governance'
  | 'plan'
  | 'questionnaire'
  | 'cover'
  | 'label'
  | 'overview'
>;

/**
 * The part of a deposit that does not depend on when and by whom, in the order of the call. A waived item that nobody
 * filled in says so; pieces of no slot of the call (free annexes) come last, under their own slot.
 */
export function frozenPart(draft: DraftToFreeze): Frozen {
  const { content } = draft.call;
  const nothing = (key: string): { waived: Said } | { blank: string } => {
    const waiver = draft.waivers.find((one) => one.item === key);
    return waiver ? { waived: waiver.reason } : { blank: '' };
  };
  const answers = content.criteria
    .flatMap((one) => one.questions)
    .map(({ key }) => {
      const saved = draft.answers.find((one) => one.question === key);
      if (saved?.rich) return { question: key, answer: { given: plainAnswer(saved.rich) }, rich: saved.rich };
      const written = saved && saved.text.trim() !== '' ? { given: saved.text } : null;
      return {
        question: key,
        answer: written ?? (saved?.blankReason ? { blank: saved.blankReason } : nothing(key)),
      };
    });
  const figures = content.indicators.map(({ key }) => {
    const saved = draft.figures.find((one) => one.indicator === key);
    const figure = draft.chosen.find((one) => one.id === saved?.figureId);
    const filled = figure
      ? { given: figure }
      : saved?.blankReason
        ? { blank: saved.blankReason }
        : nothing(key);
    return { indicator: key, figure: filled };
  });
  const asked = content.pieces.map((one) => one.slot);
  const others = [...new Set(draft.pieces.map((one) => one.slot))].filter((slot) => !asked.includes(slot));
  const pieces = [...asked, ...others].map((slot) => {
    const given = draft.pieces.filter((one) => one.slot === slot);
    const reason = draft.blanks.findLast((one) => one.slot === slot)?.reason;
    return { slot, piece: given.length > 0 ? { given } : reason ? { blank: reason } : nothing(slot) };
  });
  const waivers = draft.waivers.map(({ item, reason }) => ({ item, reason }));
  return {
    answers,
    figures,
    pieces,
    waivers,
    letters: draft.letters,
    commitments: draft.commitments,
    ...since(draft),
    ...(draft.overview && { overview: draft.overview }),
  };
}

type LaterPart = 'recommendations' | 'governance' | 'plan' | 'questionnaire' | 'cover' | 'label';

/** What versions did not hold at first: absent, they are written, and hashed, as before it could be there (JRY-04). */
function since({
  recommendations = [],
  governance,
  plan,
  questionnaire,
  cover,
  label,
}: Pick<DraftToFreeze, LaterPart>): Pick<Frozen, LaterPart> {
  return {
    ...(recommendations.length > 0 && { recommendations }),
    ...(governance && { governance }),
    ...(plan && { plan }),
    ...(questionnaire && { questionnaire }),
    ...(cover && { cover }),
    ...(label && { label }),
  };
}

/** The fingerprint of what a person has read before filing: filing something else is refused as stale. */
export function draftFingerprint(draft: DraftToFreeze): string {
  return frozenFingerprint({ ...frozenPart(draft), ...(draft.summary && { summary: draft.summary }) });
}

/** The same for a version already filed: equal when filing again would change nothing. */
export function frozenFingerprint(frozen: Frozen & Pick<DepositContent, 'summary'>): string {
  const { answers, figures, pieces, waivers, letters, commitments, summary, overview = [] } = frozen;
  const part = {
    answers,
    figures,
    pieces,
    waivers,
    letters,
    commitments,
    ...since(frozen),
    ...(overview.length > 0 && { overview: overviewLines(overview, 'fr') }),
    ...(summary && { summary }),
  };
  return sha256(canonicalJson(part as unknown as Json));
}

/** The « document de synthèse » that comes before a full file (T1, F1.15), as it was sent: its indicators first. */
export interface SummaryContent {
  readonly format: 'totem-summary-1';
  readonly call: { readonly slug: string; readonly version: number };
  readonly carrier: string;
  readonly title: Said;
  readonly territories: readonly string[];
  readonly figures: readonly { readonly indicator: string; readonly figure: Filled<DepositFigure> }[];
  readonly text: string;
}

export function summaryHash(content: SummaryContent): string {
  return sha256(canonicalJson(content as unknown as Json));
}

export const promiseKinds = ['cash', 'in_kind', 'result'] as const;

export type PromiseKind = (typeof promiseKinds)[number];

/** May the public read the text? « publier » was ticked, or it was not. */
export type TextPublication = 'published' | 'withheld';

/** The site on which an imported letter was signed, and its ids there, which its hash covers. */
export interface LetterOrigin {
  readonly site: string;
  readonly id: string;
  readonly candidatureId: string;
  readonly invitationId: string;
}

/** A file that was sent back cannot be filed again before each recommendation has an answer. */
export function hasUnansweredRecommendation({ recommendations = [] }: DraftToFreeze): boolean {
  return recommendations.some((one) => one.how === null);
}
