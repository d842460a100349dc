import { z } from 'zod';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPlainDate, momentOf } from '#kit/dates/calendar.ts';
import type { Fault } from '#kit/http/form.ts';
import { actsMatterOf } from '../law/acts-matter.rules.ts';
import { itemNatures } from '../law/dated-law.rules.ts';
import { fillsPosts, itemKinds, postLengthMax, postsFault } from '../law/item-kind.rules.ts';
import type { NoticeType, ProfileName } from '../law/profile.rules.ts';
import type { DraftItem } from '../model/draft.rules.ts';

// What the secretariat types about a sitting and its items, read into plain data. Messages are codes of the words.

const subjectPattern = /(?:^|\/)([a-z]+\/[a-z-]+\/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\/?$/;

function optional(max: number) {
  return z.string().trim().max(max, 'TOO_LONG').default('').transform(orNull);
}

function orNull(text: string): string | null {
  return text === '' ? null : text;
}

export const planForm = z
  .object({
    titleFr: z.string().trim().min(1, 'TITLE_REQUIRED').max(300, 'TOO_LONG'),
    titleEn: optional(300),
    day: z
      .string()
      .trim()
      .min(1, 'DAY_REQUIRED')
      .refine((day) => day === '' || momentOf(day, '12:00') !== null, 'DAY_INVALID'),
    hour: z
      .string()
      .trim()
      .regex(/^([01]?\d|2[0-3])[:hH]\s?[0-5]\d$/, 'HOUR_INVALID'),
    venue: z.enum(['hall', 'video'], { error: 'VENUE_REQUIRED' }),
    place: z.string().trim().min(1, 'PLACE_REQUIRED').max(300, 'TOO_LONG'),
    notice: z.enum(['first', 'urgent', 'second'], { error: 'NOTICE_REQUIRED' }),
    urgencyReason: optional(2000),
  })
  .transform(({ day, hour, ...plan }, check) => {
    const plannedAt = momentOf(day, hour.replace(/[hH]\s?/, ':').padStart(5, '0'));
    if (plannedAt !== null) return { ...plan, plannedAt };
    // The hour that is skipped when clocks go forward.
    check.addIssue({ code: 'custom', message: 'HOUR_INVALID', path: ['hour'] });
    return z.NEVER;
  });

export type PlanTyped = z.output<typeof planForm>;

export const itemForm = z.object({
  titleFr: z.string().trim().min(1, 'TITLE_REQUIRED').max(300, 'TOO_LONG'),
  titleEn: optional(300),
  object: z.string().trim().min(1, 'OBJECT_REQUIRED').max(2000, 'TOO_LONG'),
  rapporteur: optional(200),
  /** The first version of the note of a new item. */
  note: z.string().trim().max(50_000, 'TOO_LONG').optional(),
  // The address of a file's page or its reference: both end alike.
  subject: z
    .string()
    .trim()
    .default('')
    .refine((text) => text === '' || subjectPattern.test(text), 'SUBJECT_INVALID')
    .transform((text) => subjectPattern.exec(text)?.[1] ?? null),
  matterCode: z
    .string()
    .default('')
    .refine((code) => code === '' || actsMatterOf(code) !== null, 'MATTER_UNKNOWN')
    .transform(orNull),
  kind: z
    .enum(['', ...itemKinds], { error: 'NATURE_UNKNOWN' })
    .transform((one) => one || undefined)
    .optional(),
  post: z
    .string()
    .max(2000, 'TOO_LONG')
    .transform((text) => orNull(text.replace(/\s+/g, ' ').trim()))
    .optional(),
  /** Checked by the action, and only for an election or an appointment: the form hides it otherwise. */
  posts: z
    .string()
    .trim()
    .transform((text) => (/^\d{0,3}$/.test(text) ? Number(text || 1) : null))
    .optional(),
  // Optional like the three above: a form that does not send them leaves them as they are.
  nature: z
    .enum(['', ...itemNatures], { error: 'NATURE_UNKNOWN' })
    .transform((one) => one || null)
    .optional(),
  budgetSentOn: z
    .string()
    .trim()
    .refine((day) => day === '' || (isPlainDate(day) && day >= '1990'), 'DAY_INVALID')
    .transform(orNull)
    .optional(),
});

export type ItemTyped = z.output<typeof itemForm>;

export const noteForm = z.object({
  text: z.string().trim().min(1, 'NOTE_REQUIRED').max(50_000, 'TOO_LONG'),
  /** The version that the page showed: 0 before the first. */
  basedOn: z.coerce.number().int().min(0),
});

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
  const kept = typed.nature === undefined ? (stored.nature ?? null) : typed.nature;
  const nature = asked === 'initial_budget' ? asked : kept;
  if (nature !== null && kind !== 'deliberation')
    return refuse({ field: 'nature', code: 'DELIBERATION_ONLY' });
  if (!fillsPosts(kind)) return ok({ kind, nature, post: null, posts: 1 });
  const post = typed.post === undefined ? (stored.post ?? null) : typed.post;
  const posts = typed.posts === undefined ? (stored.posts ?? 1) : typed.posts;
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
