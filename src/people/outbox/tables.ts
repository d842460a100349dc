import type { MailAbout } from '#kit/context/mail-topic.ts';
import type { MailFormat } from '#kit/formats/mail-markdown.ts';
import type { PeopleTables } from '../core/tables.ts';
import type { MailAttachment } from './attachment.rules.ts';
import type { Failure } from './delivery.rules.ts';

export type OutboxTables = {
  'people.outbox_message': PeopleTables['people.outbox_message'] & {
    failure: Failure | null;
    erased_at: Date | null;
    bulk: boolean;
    priority: number;
    mandate_id: string | null;
    listed_as: string[] | null;
    quota: string | null;
    about: MailAbout[] | null;
    format: MailFormat | null;
    kept_text: string | null;
    reply_to: string | null;
    refused_at: Date | null;
    attachment: MailAttachment | null;
  };
};
