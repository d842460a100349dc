import type { Lang } from '#kit/base/i18n.ts';
import type { LetterKind } from './rules.ts';

/** The table is sealed under this name, and also holds the templates of place and label calls. */
export type TemplateTables = {
  'funding.letter_template': {
    id: string;
    organisation_id: string;
    kind: LetterKind;
    lang: Lang;
    title: string;
    body: string;
  };
};

/** Its rows that are templates of a message to a selection. */
export type MessageTemplateTables = {
  'funding.letter_template': Omit<TemplateTables['funding.letter_template'], 'kind'> & {
    kind: 'message';
    subject: string;
    other_subject: string | null;
    other_body: string | null;
    is_markdown: boolean | null;
  };
};
