// Where a fact comes from, as a form asks it.
import { formWords } from '../forms/messages.ts';
import type { FormField, Label } from './form-field.ts';
import { groupedFields } from './grouped-fields.ts';
import { typedFields } from './typed-fields.ts';

/** An act, a report or an article. */
export interface Source {
  readonly name: string;
  readonly url: string | null;
}

interface SourceOptions {
  readonly label?: Label;
  readonly hint?: Label;
  /** The posted name of the link. */
  readonly urlName?: string;
}

/** A source's name, and its link if it has one. The link is kept as it was typed. */
export function sourceField(name = 'source', options: SourceOptions = {}): FormField<Source> {
  const { label = formWords.source, hint = formWords.sourceHint, urlName = 'url' } = options;
  return groupedFields.group({
    name: typedFields.text(label, { hint }).named(name),
    url: typedFields
      .text(formWords.sourceUrl, { max: 1000 })
      .check((url) => !(/^https?:\/\/\S+$/i.test(url) && URL.canParse(url)) && 'URL_INVALID')
      .named(urlName)
      .optional(),
  });
}
