// What tells a form that is sent again from another submission.
import { sha256 } from '../base/ids.ts';

interface Submission {
  readonly once: string;
  readonly form: { readonly values: Readonly<Record<string, string>> };
  readonly files: readonly { readonly sha256: string }[];
}

/** The hash of what a submission says. */
export function contentHash({ form, files }: Submission): string {
  return sha256(JSON.stringify([form.values, files.map((one) => one.sha256)]));
}

/** A key under which the same form with other answers, sent after the Back button, is a new submission. */
export function keyWithContent({ once, form }: Submission): string {
  return `${once}/${sha256(JSON.stringify(form.values))}`;
}
