import type { ComponentChildren } from 'preact';
import type { IconName } from '../ui/icons/icon.tsx';
import type { Mails } from './mailed.ts';
import type { Question } from './questions.tsx';

/** By field name. A list is for a `ticks` question. */
export type FormValues = Readonly<Record<string, string | readonly string[] | null | undefined>>;

export interface Button {
  readonly label: string;
  /** Drawn in place of the label, which is still read aloud. */
  readonly icon?: IconName | undefined;
  /** The main style unless said. */
  readonly kind?: 'secondary' | 'quiet' | 'danger' | undefined;
  /** Sent with the form when this button is pressed. */
  readonly name?: string;
  readonly value?: string;
  /** Why it cannot be pressed yet, shown beside it. The action must still refuse. */
  readonly blocked?: string | undefined;
}

/** How a form looks. The page that shows a form may replace any of it. */
export interface FormLook {
  /** The first one is what Enter presses. */
  readonly button: string | Button | readonly Button[];
  /** For buttons outside the form that send it. */
  readonly id?: string | undefined;
  /** Whom or what the form is about, where many rows have the same buttons. Read aloud, not shown. */
  readonly about?: string | undefined;
  /** Keeps the form folded under this text, unless it was just refused. */
  readonly folded?: string | undefined;
  /** Shown above the questions. A text becomes a paragraph. */
  readonly intro?: ComponentChildren;
  /** Shown beside the buttons. */
  readonly beside?: ComponentChildren;
  /** Whom it mails, in place of what its declaration says. */
  readonly mails?: Mails | undefined;
  /** For a draft: when it was last saved, and by whom. */
  readonly savedNote?: string | undefined;
  /** Attributes for a script or a style, without their `data-` prefix. `turbo: 'false'` for a form that answers with a file. */
  readonly data?: Readonly<Record<string, string>> | undefined;
}

/** What a form asks and holds. It gives the markup, the reading of dates and hours, the faults' labels and the version check. */
export interface FormContent {
  readonly questions?: readonly Question[];
  /** Suggested answers, such as today's date. */
  readonly values?: FormValues | undefined;
  /** The stored record that the form edits. If it changes before the form is sent, the person is told and nothing is lost. */
  readonly saved?: FormValues | undefined;
  /** Sent back with the answers. With the path, it tells the forms of a page's rows apart. */
  readonly hidden?: Readonly<Record<string, string>> | undefined;
}

export interface FormSpec extends FormContent, FormLook {
  /** Where the form is sent. */
  readonly path: string;
}

/** One text for each field; the values of a list are on separate lines. */
export function asTexts(values: FormValues = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) =>
      value === null || value === undefined
        ? []
        : [[name, typeof value === 'string' ? value : value.join('\n')]],
    ),
  );
}

export function buttonsOf({ button }: FormLook): readonly Button[] {
  return typeof button === 'string' ? [{ label: button }] : [button].flat();
}
