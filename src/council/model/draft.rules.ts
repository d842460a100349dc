import type { Said } from '#kit/base/i18n.ts';
import { type ItemNature, needsNote } from '../law/dated-law.rules.ts';
import { decidesNothing, type ItemKind } from '../law/item-kind.rules.ts';
import type { NoticeType, OpenTo, ProfileName } from '../law/profile.rules.ts';
import type { SittingState } from './sitting-state.rules.ts';

// The shape of a sitting being prepared: what the secretariat's pages show and what its acts decide on.

export interface NoteVersion {
  readonly version: number;
  readonly text: string;
  readonly at: Date;
}

export interface DraftPiece {
  readonly id: string;
  readonly filename: string;
  readonly bytes: bigint;
  readonly mediaType: string;
  /** 64 hexadecimal characters. */
  readonly sha256: string;
}

export interface DraftItem {
  readonly id: string;
  readonly rank: number;
  readonly titleFr: string;
  readonly titleEn: string | null;
  readonly object: string;
  readonly rapporteur: string | null;
  /** `module/thing/<id>` */
  readonly subject: string | null;
  readonly matterCode: string | null;
  /** A deliberation unless said. The initial budget is a deliberation with that `nature`. */
  readonly kind?: ItemKind;
  /** What an election or an appointment fills, and how many of them. */
  readonly post?: string | null;
  readonly posts?: number;
  readonly nature?: ItemNature | null;
  /** The day the draft budget was sent, when that was before the convocation. */
  readonly budgetSentOn?: string | null;
  /** The item of the sitting without quorum that this one takes up. */
  readonly carriedFrom: string | null;
  /** The first is the oldest; empty while nobody wrote one. */
  readonly notes: readonly NoteVersion[];
  readonly pieces: readonly DraftPiece[];
}

export interface Draft {
  readonly id: string;
  readonly slug: string;
  readonly state: SittingState;
  readonly titleFr: string;
  readonly titleEn: string | null;
  readonly plannedAt: Date;
  readonly notice: NoticeType;
  readonly venue: 'hall' | 'video';
  readonly place: string;
  readonly urgencyReason: string | null;
  /** The sitting that lacked its quorum. */
  readonly follows: { readonly id: string; readonly slug: string } | null;
  readonly assembly: {
    readonly id: string;
    readonly name: string;
    readonly organisationId: string;
    readonly profile: ProfileName;
    readonly openTo: OpenTo;
  };
  readonly items: readonly DraftItem[];
}

/** The note in force: the last version. */
export function noteOf(item: Pick<DraftItem, 'notes'>): NoteVersion | null {
  return item.notes.at(-1) ?? null;
}

/** The explanatory note is owed only for what the council decides (L2121-12 CGCT). */
export function lacksNote(item: DraftItem, profile: ProfileName): boolean {
  if (noteOf(item) !== null || decidesNothing(item.kind ?? 'deliberation')) return false;
  return needsNote(profile, item.nature ?? null);
}

export interface PlannedSpeech {
  readonly kind: 'presentation' | 'group';
  /** Rank of the group that speaks; null for the rapporteur. */
  readonly groupRank: number | null;
  readonly speaker: string;
  readonly quotaS: number;
}

export interface PlannedItem {
  readonly title: Said;
  readonly object: string;
  readonly subject: string | null;
  readonly rapporteur: string | null;
  readonly speeches: readonly PlannedSpeech[];
}

/** A second convocation that has lost all such items can only go on as an ordinary one. */
export function hasCarriedItem({ items }: Pick<Draft, 'items'>): boolean {
  return items.some((item) => item.carriedFrom !== null);
}
