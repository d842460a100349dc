import type { Said } from '#kit/base/i18n.ts';

export const calendarProduct = '-//Totem//Council//FR';

/** A convened sitting as a calendar or a feed needs it. */
export interface CalendarSitting {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly assembly: string;
  readonly members: 'fictitious' | 'real';
  readonly place: string;
  readonly plannedAt: Date;
  readonly sentAt: Date;
  readonly items: readonly { readonly rank: number; readonly title: Said }[];
  /** When and why it was cancelled; null when it was not. */
  readonly cancelled: { readonly at: Date; readonly reason: string } | null;
  /** When it was closed, and whether it ever opened; null while it was not closed. */
  readonly closed: { readonly at: Date; readonly held: 'held' | 'not_held' } | null;
}
