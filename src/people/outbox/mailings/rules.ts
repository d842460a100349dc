// A stored mailing: a draft, one that is scheduled, or one whose messages are in the outbox.

import type { Lang } from '#kit/base/i18n.ts';
import { type AudienceGroup, mailingsPath, mailPath } from '#kit/lists/list.ts';
import type { DropReason } from '../../waiting-mail/rules.ts';
import { type Draft, draftOf, type TypedMessage } from '../merge.rules.ts';

/** `held`: it was scheduled, and waits for somebody to look at it again. */
export type StoredState = 'draft' | 'scheduled' | 'held' | 'queued' | 'paused';
export type Hold = 'late' | 'restored' | 'author' | 'links' | 'recipients' | 'erasure';

/** What the form held besides the subject. The texts are Markdown. */
export interface MailingContent extends Omit<TypedMessage, 'subject'> {
  readonly closed: string;
  readonly reminder: boolean;
  readonly paymentLink: boolean;
  readonly repeats: boolean;
  readonly skippedGroups: readonly AudienceGroup[];
  /** What the page had announced: an earlier mailing with this subject, and the keys of its doubtful links. */
  readonly recentSeen: string;
  readonly linksSeen: string;
  /** An erasure removed lines of it since it was saved. */
  readonly hasLostLines?: boolean;
}

export interface WrittenMailing {
  /** Of the form that writes to its list. */
  readonly path: string;
  /** The selection, which is read when the mailing leaves. */
  readonly query: string;
  readonly listTitle: string | null;
  readonly lang: Lang;
  readonly subject: string;
  /** Null once erased, and for a mailing of an earlier release. */
  readonly content: MailingContent | null;
}

export interface StoredMailing extends WrittenMailing {
  readonly id: string;
  readonly state: StoredState;
  readonly hold: Hold | null;
  readonly sendAt: Date | null;
  readonly savedAt: Date;
  readonly version: number;
  readonly mandateId: string;
  readonly authorId: string;
  /** Null once erased. */
  readonly author: string | null;
}

/** Each message is in one of the first four. `dropped`: cancelled before it left. */
export interface MailingCounts {
  readonly sent: number;
  readonly waiting: number;
  readonly failed: number;
  readonly dropped: number;
  /** Null for a mailing of release 0.9, which kept neither this nor its list. */
  readonly unsubscribed: number | null;
  /** Those of the dropped ones. An erased recipient's has none. */
  readonly reasons: readonly DropReason[];
}

export type CountedMailing = StoredMailing & MailingCounts;
export type ShownState =
  Exclude<StoredState, 'queued'> | 'sending' | 'sent' | 'failed' | 'stopped' | 'interrupted';

export function isUnsent({ state }: Pick<StoredMailing, 'state'>): boolean {
  return state === 'draft' || state === 'scheduled' || state === 'held';
}

export function storedDraft({ subject, content, lang }: WrittenMailing): Draft | null {
  return content && draftOf({ ...content, subject }, lang);
}

export function shownState({ state, sent, waiting, failed, reasons }: CountedMailing): ShownState {
  if (state !== 'queued' && state !== 'paused') return state;
  if (waiting > 0) return state === 'paused' ? 'paused' : 'sending';
  if (reasons.includes('mention')) return 'interrupted';
  if (reasons.includes('stopped') || sent + failed === 0) return 'stopped';
  return sent === 0 ? 'failed' : 'sent';
}

/** In the query of a mailing's form: the id of the draft that it continues. */
export const draftParameter = 'brouillon';

/** The id of a mailing that has left, whose text the form starts from. */
export const copyParameter = 'copie';
/** The id of a mailing that was cut short, whose recipients are left out. There may be several. */
export const restParameter = 'suite';

/** A new mailing with the same text and selection. With `isRest`, it is for those whom this one did not reach. */
export function copyPath({ id, path, query }: StoredMailing, isRest: boolean): string {
  const parameters = new URLSearchParams(query);
  parameters.set(copyParameter, id);
  if (isRest) parameters.append(restParameter, id);
  else parameters.delete(restParameter);
  return `${path}?${parameters}`;
}

export function mailingPath({ id }: Pick<StoredMailing, 'id'>): string {
  return `${mailingsPath}/${id}`;
}

export function listPathOf({ path }: StoredMailing): string {
  return path.slice(0, -mailPath('').length);
}

export function withoutDraft(query: string): string {
  const parameters = new URLSearchParams(query);
  if (!parameters.has(draftParameter)) return query;
  parameters.delete(draftParameter);
  return `?${parameters}`;
}

/** These parameters take the place of those with their names. */
export function queryWith(query: string, given: readonly [string, string][]): string {
  const names = new Set(given.map(([name]) => name));
  const others = [...new URLSearchParams(query)].filter(([name]) => !names.has(name));
  return `?${new URLSearchParams([...others, ...given])}`;
}

export function draftPath({ id, path, query }: StoredMailing): string {
  return path + queryWith(query, [[draftParameter, id]]);
}

/** The parameters of `path`, or null if it is not of this route. */
export function routeParameters(route: string, path: string): Record<string, string> | null {
  const [patterns, segments] = [route.split('/'), path.split('/')];
  if (patterns.length !== segments.length) return null;
  const parameters: Record<string, string> = {};
  for (const [rank, pattern] of patterns.entries()) {
    const segment = segments[rank] ?? '';
    if (pattern.startsWith(':')) parameters[pattern.slice(1)] = segment;
    else if (pattern !== segment) return null;
  }
  return parameters;
}

/** A scheduled mailing that is later than this asks first: what it announces may be over. */
export const lateAfterMs = 2 * 3_600_000;

/** A scheduled mailing asks first if its subject went out since it was saved, and within this time: it may be scheduled twice. */
export const repeatedWithinMs = 36 * 3_600_000;

/** Without the lines that name an erased person. A selection that names them is emptied, so that it cannot widen. Null if nothing does. */
export function withoutMentions<Mailing extends WrittenMailing>(
  mailing: Mailing,
  mentions: (text: string) => boolean,
): Mailing | null {
  const clean = (text: string): string => {
    const lines = text.split('\n').filter((line) => !mentions(line));
    // A name may run over two lines.
    return mentions(lines.join('\n')) ? '' : lines.join('\n');
  };
  const { subject, content, query } = mailing;
  const erased = {
    ...mailing,
    subject: clean(subject),
    query: mentions([...new URLSearchParams(query).values()].join(' | ')) ? '' : query,
    content: content && {
      ...content,
      text: clean(content.text),
      otherSubject: content.otherSubject && clean(content.otherSubject),
      otherText: content.otherText && clean(content.otherText),
    },
  };
  if (JSON.stringify(erased) === JSON.stringify(mailing)) return null;
  return { ...erased, content: erased.content && { ...erased.content, hasLostLines: true } };
}
