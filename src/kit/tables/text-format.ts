import { type Encoding, sentEncoding } from './encoding.ts';
import { type Separator, separators } from './separator.ts';

/** What a person or a program said about a table in text. Each key is also its form field. */
export interface TextFormat {
  readonly encoding?: Encoding | undefined;
  /** Without it, the separator is detected. */
  readonly separator?: Separator | undefined;
}

export function sentFormat(form: { text(name: string): string }): TextFormat {
  return {
    encoding: sentEncoding(form),
    separator: separators.find((one) => one === form.text('separator')),
  };
}
