import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import type { Fault } from '#kit/http/form.ts';
import type { itemNatures } from '../law/dated-law.rules.ts';
import { fillsPosts, type ItemKind, postLengthMax, postsFault } from '../law/item-kind.rules.ts';
import type { NoticeType, ProfileName } from '../law/profile.rules.ts';
import type { DraftItem } from '../model/draft.rules.ts';

// What the secretariat says of a sitting and its items.

export interface Schedule {
  readonly day: string;
  readonly hour: string;
  readonly venue: 'hall' | 'video';
  readonly place: string;
}

export interface PlanTyped extends Pick<Schedule, 'venue' | 'place'> {
  readonly titleFr: string;
  readonly titleEn: string | null;
  readonly plannedAt: Date;
  readonly notice: NoticeType;
  readonly urgencyReason: string | null;
}

export function plannedFor({
  day,
  hour,
  ...where
}: Schedule): Pick<PlanTyped, 'plannedAt' | 'venue' | 'place'> {
  return { ...where, plannedAt: present(momentOf(day, hour), 'the form checks that the hour exists') };
}

/** What is undefined was not sent, and stays as it is stored. */
export interface ItemTyped {
  readonly titleFr: string;
  readonly titleEn: string | null;
  readonly kind?: ItemKind | undefined;
  readonly post: string | null;
  /** Null if it is no number. It is checked only for an election or an appointment: the form hides it otherwise. */
  readonly posts: number | null;
  readonly object: string;
  readonly rapporteur: string | null;
  readonly subject: string | null;
  readonly matterCode: string | null;
  readonly nature: (typeof itemNatures)[number] | null;
  readonly budgetSentOn: string | null;
  /** The first version of the note of a new item. */
  readonly note?: string | null;
}

const subjectPattern = /(?:^|\/)([a-z]+\/[a-z-]+\/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\/?$/;

/** The subject that ends the address of a file's page, or its reference. */
export function subjectIn(text: string): string | null {
  return subjectPattern.exec(text)?.[1] ?? null;
}

export type DraftCode =
  | 'AGENDA_FROZEN'
  | 'ALREADY_DONE'
  | 'ITEM_CARRIED'
  | 'ITEM_CARRIED_ELSEWHERE'
  | 'AGENDA_MOVED'
  | 'NOTE_CHANGED_MEANWHILE'
  | 'PIECE_WITHDRAWN'
  | 'FOLLOWS_SECOND_ONLY'
  | 'NOTHING_LEFT'
  | 'NOT_CANCELLED'
  | 'ALREADY_REPLACED'
  | 'ADDRESS_TAKEN'
  | 'DAY_PAST'
  | 'BUDGET_SENT_LATER'
  | 'BUDGET_ONLY'
  | 'DELIBERATION_ONLY'
  | 'TOO_LONG'
  | NonNullable<ReturnType<typeof postsFault>>;

export type DraftFault = Fault<DraftCode>;

function whole(code: DraftCode): DraftFault {
  return { field: null, code };
}

/** What each violated constraint of a draft means: two people may write at the same second. */
export const draftConstraints: Readonly<Record<string, DraftFault>> = {
  AGENDA_FROZEN: whole('AGENDA_FROZEN'),
  ITEM_CARRIED: whole('ITEM_CARRIED'),
  draft_item_rank: whole('AGENDA_MOVED'),
  draft_item_removed_once: whole('ALREADY_DONE'),
  draft_item_carried_once: whole('ITEM_CARRIED_ELSEWHERE'),
  item_note_version: { field: 'text', code: 'NOTE_CHANGED_MEANWHILE' },
  piece_withdrawn_once: whole('PIECE_WITHDRAWN'),
  sitting_replaced_once: whole('ALREADY_REPLACED'),
  sitting_slug_key: whole('ADDRESS_TAKEN'),
};

type DraftKind = Required<Pick<DraftItem, 'kind' | 'post' | 'posts' | 'nature'>>;

/** An item's kind, posts and special notice once this form is saved over what was stored. */
export function draftKindOf(
  typed: ItemTyped,
  stored: Partial<DraftKind>,
  profile: ProfileName,
): Result<DraftKind, DraftFault> {
  const asked = typed.kind ?? stored.kind ?? 'deliberation';
  const kind = asked === 'initial_budget' ? 'deliberation' : asked;
  const nature = asked === 'initial_budget' ? asked : typed.nature;
  if (nature !== null && kind !== 'deliberation')
    return refuse({ field: 'nature', code: 'DELIBERATION_ONLY' });
  if (!fillsPosts(kind)) return ok({ kind, nature, post: null, posts: 1 });
  const { post, posts } = typed;
  const fault = postsFault(kind, posts, profile);
  const faults: DraftFault[] = fault ? [{ field: 'posts', code: fault }] : [];
  if (post !== null && post.length > postLengthMax) faults.unshift({ field: 'post', code: 'TOO_LONG' });
  return faults.length > 0 || posts === null ? refuse(...faults) : ok({ kind, nature, post, posts });
}

/** What a well-formed plan still may not say: a second convocation follows a sitting without quorum, and a day to come. */
export function planFaults(
  plan: { readonly notice: NoticeType; readonly day: string },
  given: { readonly follows: 'nothing' | 'a_sitting'; readonly today: string },
): DraftFault[] {
  const second = plan.notice === 'second';
  const faults: DraftFault[] = [];
  if (second !== (given.follows === 'a_sitting'))
    faults.push({ field: 'notice', code: 'FOLLOWS_SECOND_ONLY' });
  if (plan.day < given.today) faults.push({ field: 'day', code: 'DAY_PAST' });
  return faults;
}
