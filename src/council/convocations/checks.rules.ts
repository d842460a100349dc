import { frenchMailWithSummary, type TranslatedMail } from '#kit/base/mail-text.ts';
import type { PlainDate } from '#kit/dates/calendar.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { ConvocationNotice } from '../law/notice.rules.ts';
import { convocationNotice } from '../law/notice.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { type Draft, lacksNote } from '../model/draft.rules.ts';
import { quorumRequired } from '../model/quorum-required.rules.ts';
import type { ItemNow, QuorumFound, SittingNow } from '../model/sitting.rules.ts';
import type { SittingState } from '../model/sitting-state.rules.ts';
import { sittingName } from './content.rules.ts';

export type LackCode =
  | 'NOTICE_TOO_SHORT'
  | 'AGENDA_EMPTY'
  | 'NOTE_MISSING'
  | 'NO_MEMBER'
  | 'URGENCY_REASON_MISSING'
  | 'NOTHING_CARRIED'
  | 'VIDEO_NOT_OPEN';

/** What stands against the convocation; `ranks` are the items concerned. */
export interface Lack {
  readonly code: LackCode;
  readonly ranks: readonly number[];
}

export interface Readiness {
  readonly notice: ConvocationNotice;
  /** Every lack at once; none: the convocation may leave. */
  readonly lacks: readonly Lack[];
}

/** The article behind each lack. */
export const lackArticles: Readonly<Record<LackCode, string>> = {
  NOTICE_TOO_SHORT: 'L2121-12 CGCT',
  AGENDA_EMPTY: 'L2121-10 CGCT',
  NOTE_MISSING: 'L2121-12 et L5211-1 CGCT',
  NO_MEMBER: 'L2121-10 CGCT',
  URGENCY_REASON_MISSING: 'L2121-12 al. 3 CGCT',
  NOTHING_CARRIED: 'L2121-17 CGCT',
  VIDEO_NOT_OPEN: 'L2121-7 CGCT',
};

/**
 * Decides whether a convocation may leave on that day (L2121-10, L2121-12, L5211-1 CGCT): clear days, an agenda, an
 * explanatory note for each item that owes one, members to convene, a written reason where the notice is cut for urgency, in a second
 * convocation something to take up, and no video where the assembly may not sit so (L2121-7). `sent` is the civil day of the sending, `sitting` that of the sitting.
 */
export function convocationLacks(
  draft: Pick<Draft, 'items' | 'notice' | 'urgencyReason' | 'assembly' | 'venue'>,
  given: { readonly sent: PlainDate; readonly sitting: PlainDate; readonly members: number },
): Readiness {
  const carried = draft.items.filter((item) => item.carriedFrom !== null);
  const notice = convocationNotice({
    profile: draft.assembly.profile,
    notice: draft.notice,
    sent: given.sent,
    sitting: given.sitting,
    newItems: draft.items.length - carried.length,
  });
  const noteless = draft.items
    .filter((item) => lacksNote(item, draft.assembly.profile))
    .map((item) => item.rank);
  const found: readonly (Lack & { readonly stands: boolean })[] = [
    { code: 'NOTICE_TOO_SHORT', ranks: [], stands: notice.lawful === 'no' },
    { code: 'AGENDA_EMPTY', ranks: [], stands: draft.items.length === 0 },
    { code: 'NOTE_MISSING', ranks: noteless, stands: noteless.length > 0 },
    { code: 'NO_MEMBER', ranks: [], stands: given.members === 0 },
    {
      code: 'URGENCY_REASON_MISSING',
      ranks: [],
      stands: draft.notice === 'urgent' && draft.urgencyReason === null,
    },
    { code: 'NOTHING_CARRIED', ranks: [], stands: draft.notice === 'second' && carried.length === 0 },
    {
      code: 'VIDEO_NOT_OPEN',
      ranks: [],
      stands: draft.venue === 'video' && profiles[draft.assembly.profile].rules.videoSittings.value === 'no',
    },
  ];
  return {
    notice,
    lacks: found.filter((one) => one.stands).map(({ code, ranks }) => ({ code, ranks })),
  };
}

export type ConvocationCode =
  | LackCode
  | 'AGENDA_CHANGED'
  | 'ALREADY_CONVENED'
  | 'ALREADY_DONE'
  | 'ALREADY_HANDED_OVER'
  | 'HANDED_ON_INVALID'
  | 'ALREADY_READ'
  | 'ANSWER_MISSING'
  | 'HOLDER_MISSING'
  | 'HOLDER_IS_SELF'
  | 'SITTING_BEGAN'
  | 'SITTING_CANCELLED'
  | 'CANCEL_NOT_CONVENED'
  | 'CANCEL_OPENED'
  | 'CANCEL_CLOSED'
  | 'ALREADY_CANCELLED'
  | 'REASON_MISSING'
  | 'REASON_TOO_LONG'
  | 'RULING_MISSING'
  | 'ACCOUNT_MISSING'
  | 'ITEMS_MISSING'
  | 'ITEMS_ALL'
  | 'NOT_URGENT'
  | 'SITTING_NOT_OPEN'
  | 'QUORUM_NOT_REACHED'
  | 'ALREADY_RULED'
  | 'ROLE_NOT_ALLOWED';

/** One reason; `ranks` names the items concerned, `field` where the form asks for it. */
export interface ConvocationRefusal {
  readonly code: ConvocationCode;
  readonly field: string | null;
  readonly ranks?: readonly number[];
}

export function refusedFor(code: ConvocationCode, field: string | null = null): ConvocationRefusal {
  return { code, field, ranks: [] };
}

/** What each violated constraint means: two people may act at the same second. */
export const convocationConstraints: Readonly<Record<string, ConvocationRefusal>> = {
  convocation_once: refusedFor('ALREADY_CONVENED'),
  AGENDA_FROZEN: refusedFor('ALREADY_CONVENED'),
  convocation_clear_days: refusedFor('NOTICE_TOO_SHORT'),
  cancelled_once: refusedFor('ALREADY_CANCELLED'),
  cancellation_notice_once: refusedFor('ALREADY_CANCELLED'),
  cancellation_handover_once: refusedFor('ALREADY_HANDED_OVER'),
  handover_once: refusedFor('ALREADY_HANDED_OVER'),
  reading_once: refusedFor('ALREADY_READ'),
  reply_once: refusedFor('ALREADY_DONE'),
  urgency_ruled_once: refusedFor('ALREADY_RULED'),
};

const others: Partial<Record<ConvocationCode, string>> = {
  AGENDA_CHANGED: 'L2121-10 CGCT',
  HANDED_ON_INVALID: 'L2121-10 CGCT',
  HOLDER_IS_SELF: 'L2121-20 CGCT',
  CANCEL_NOT_CONVENED: 'L2121-10 CGCT',
  CANCEL_OPENED: 'L2121-16 CGCT',
  CANCEL_CLOSED: 'L2121-15 CGCT',
  REASON_MISSING: 'L2121-10 CGCT [I]',
  SITTING_NOT_OPEN: 'L2121-16 CGCT',
  QUORUM_NOT_REACHED: 'L2121-17 CGCT',
  NOT_URGENT: 'L2121-12 al. 3 CGCT',
  ALREADY_RULED: 'L2121-12 al. 3 CGCT',
  RULING_MISSING: 'L2121-12 al. 3 CGCT',
  ACCOUNT_MISSING: 'L2121-12 al. 3 CGCT',
  ROLE_NOT_ALLOWED: 'L2121-10 CGCT',
};

/** The article behind a refusal; null where no text of the law is at stake. */
export function articleBehindRefusal(code: ConvocationCode): string | null {
  return code in lackArticles ? lackArticles[code as LackCode] : (others[code] ?? null);
}

export const longestReason = 2000;

const byState: Readonly<Record<SittingState, ConvocationCode | null>> = {
  drafted: 'CANCEL_NOT_CONVENED',
  convened: null,
  opened: 'CANCEL_OPENED',
  suspended: 'CANCEL_OPENED',
  closed: 'CANCEL_CLOSED',
  cancelled: 'ALREADY_CANCELLED',
};

/**
 * Decides what stands against cancelling a sitting: it is convened and has not opened, and a reason is given. No text we
 * read organises it: who convenes (L2121-10 CGCT) may take it back, by the same ways (inference). Once open, the sitting is
 * the council's: it is suspended or closed (L2121-16), and each item may be postponed.
 */
export function cancellationFaults(state: SittingState, reason: string): ConvocationRefusal[] {
  const standing = byState[state];
  const faults: ConvocationRefusal[] = standing === null ? [] : [refusedFor(standing)];
  if (reason === '') faults.push(refusedFor('REASON_MISSING', 'reason'));
  if (reason.length > longestReason) faults.push(refusedFor('REASON_TOO_LONG', 'reason'));
  return faults;
}

/** What whoever was convened is told, by the same ways as the convocation: French first, then English in short. Plain text. */
export function cancellationMessage(
  draft: Pick<Draft, 'assembly' | 'plannedAt' | 'titleFr'>,
  given: { readonly reason: string; readonly page: string },
): TranslatedMail {
  const whenFr = formatInstant(draft.plannedAt, 'fr');
  const whenEn = formatInstant(draft.plannedAt, 'en');
  const subject = {
    fr: `Séance annulée : ${draft.assembly.name}, ${whenFr}`,
    en: `Meeting cancelled: ${draft.assembly.name}, ${whenEn}`,
  };
  const opening = [
    `La séance ${sittingName(draft)}, convoquée pour le ${whenFr}, est annulée.`,
    '',
    `Motif : ${given.reason}`,
    '',
  ];
  const cancelled = `The meeting of ${draft.assembly.name} planned for ${whenEn} is cancelled (the reason is given above, in French).`;
  // A committee's sitting has no public page.
  if (draft.assembly.openTo === 'members') {
    const next = 'Si le comité se réunit à une autre date, vous recevrez une nouvelle convocation.';
    const summary = `${cancelled}\nIf it is rescheduled, you will receive a new notice.`;
    return frenchMailWithSummary(subject, [...opening, next].join('\n'), summary, []);
  }
  const french = [
    ...opening,
    'Elle ne se tiendra pas, et les pouvoirs donnés pour elle sont sans effet. Si le conseil est convoqué à une autre date,',
    'vous recevrez une nouvelle convocation, avec un nouveau délai.',
    '',
    `La convocation et son annulation restent publiées ici : ${given.page}`,
  ];
  const summary = [
    cancelled,
    'It will not be held, and the proxies given for it have no effect. If it is rescheduled, you will receive a new notice.',
  ];
  return frenchMailWithSummary(subject, french.join('\n'), summary.join('\n'), [given.page]);
}

type Left = Pick<SittingNow, 'state' | 'convocation' | 'transitions'> & {
  readonly items: readonly Pick<ItemNow, 'id' | 'rank' | 'state' | 'quorum' | 'carriedFrom'>[];
};

/**
 * The items that a second convocation may take up (L2121-17 al. 2 CGCT; CE, 16 June 1997, n° 142691): those still on the
 * agenda of a closed sitting, regularly convened, that lacked its quorum. All of them when the sitting never opened, or
 * when the last count found it missing; otherwise those for which it was found missing (the quorum may have come back for
 * others: CAA Nantes, 11 March 2003). That the items never called after the loss are among them is our inference.
 */
export function leftWithoutQuorum<T extends Left>(sitting: T): readonly T['items'][number][] {
  if (sitting.state !== 'closed' || sitting.convocation === null) return [];
  const waiting = sitting.items.filter(
    (item) => item.state === 'scheduled' && quorumRequired(sitting.convocation, item).required === 'yes',
  );
  if (sitting.transitions.some((step) => step.event === 'record_lack_of_quorum')) return waiting;
  const counts = sitting.items
    .filter((item) => quorumRequired(sitting.convocation, item).required === 'yes')
    .flatMap((item) => item.quorum);
  if (lastFound(counts)?.reached === 'not_reached') return waiting;
  return waiting.filter((item) => lastFound(item.quorum)?.reached === 'not_reached');
}

function lastFound(counts: readonly QuorumFound[]): QuorumFound | null {
  return counts.reduce<QuorumFound | null>(
    (last, one) => (last === null || one.at >= last.at ? one : last),
    null,
  );
}
