import type { Said } from '#kit/base/i18n.ts';
import type { DepositFigure } from '../../model/deposit-content.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { Cover } from '../../model/rich-answer.rules.ts';

/** Blocks of the public directory, which are counted when the page is read. */
export const pageBlocks = ['figures', 'champions', 'map'] as const;
export type PageBlock = (typeof pageBlocks)[number];

/** What the team chose. An empty English text stands for the French one. */
export interface AnnouncementDraft {
  readonly pitch: Said;
  readonly why: Said;
  /** Without its `#`. */
  readonly hashtag: string | null;
  readonly picture: Cover | null;
  readonly blocks: readonly PageBlock[];
  /** The keys of the dossier's figures to show. */
  readonly indicators: readonly string[];
  readonly takesOffers: boolean;
  /** People may also support it in their own name. Absent when they may not. */
  readonly takesPersonal?: boolean;
  /** Absent when the page leaves the plan out. */
  readonly showsPlan?: boolean;
}

export interface AnnouncedFigure {
  readonly key: string;
  readonly name: Said;
  readonly definition: Said;
  readonly figure: DepositFigure;
}

/** With a copy of all that it takes from the dossier, so that a later edit publishes nothing. */
export interface Announcement extends AnnouncementDraft {
  readonly title: Said;
  readonly carrier: string;
  readonly call: Said;
  readonly figures: readonly AnnouncedFigure[];
  /** Without the funders who may not be named, nor the holders of its posts. */
  readonly plan?: Plan;
  /** The model letter, if the page takes letters. */
  readonly model: Said | null;
}

export function readHashtag(typed: string): string | undefined {
  return /^#?([\p{L}\p{N}_]+)$/u.exec(typed.normalize('NFC'))?.[1];
}

export function publicPath(slug: string): string {
  return `/candidatures/${slug}`;
}

export function supportPath(slug: string): string {
  return `${publicPath(slug)}/soutenir`;
}

export function personalSupportPath(slug: string): string {
  return `${publicPath(slug)}/soutien-personnel`;
}

/** A person's address must be confirmed, which needs mail. */
export function offersPersonalSupport(
  { takesPersonal }: Announcement,
  mail: 'smtp' | 'outbox' | 'none',
): boolean {
  return takesPersonal === true && mail !== 'none';
}
