import type { Lang } from '#kit/base/i18n.ts';
import type { LetterKind } from './template.rules.ts';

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
