// Saved texts for messages to a selection. They are stored with the templates of letters, which are in a higher module.

import type { Repeated } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import type { Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { MailCard } from '#kit/formats/mail-cards.ts';
import type { Gate } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DoubtfulLink } from './mailings/checks.rules.ts';
import type { Draft } from './merge.rules.ts';

export interface MessageTemplate extends Omit<Draft, 'missing'> {
  readonly id: string;
  readonly title: string;
}

export interface TemplateWrite {
  /** Who may write to the list. */
  readonly allowed: Gate;
  readonly once: string;
}

export type TemplateRefusal = 'TITLE_TAKEN' | Repeated;
type Who = Pick<ActionContext, 'ctx' | 'viewer'>;

/** Each function is limited to the templates of the acting mandate's organisation. */
export interface TemplateStore {
  read(who: Who): Promise<MessageTemplate[]>;
  save(who: Who, template: MessageTemplate, write: TemplateWrite): Promise<Result<null, TemplateRefusal>>;
  remove(who: Who, id: string, write: TemplateWrite): Promise<Result<null, TemplateRefusal>>;
}

/** In the form's address: the id of the template that it starts from. */
export const templateParameter = 'modele';

/** The site's posts and events, for a mailing. */
export interface NewsSource {
  /** Null without a recent post or a coming event. */
  draft(visit: Visit): Promise<Said<MailText> | null>;
  /** For those of these addresses that lead to a published post or event of the request's territory. */
  cards(visit: Visit, urls: readonly string[]): Promise<MailCard[]>;
  /** Those of these addresses that the sender should check. */
  doubtfulLinks(visit: Visit, urls: readonly string[]): Promise<DoubtfulLink[]>;
}

export function templateVersion({ title, lang, main, other }: MessageTemplate): string {
  return sha256(JSON.stringify([title, lang, main, other])).slice(0, 16);
}
