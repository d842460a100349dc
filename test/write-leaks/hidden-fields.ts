// Sends a form again without each of its hidden fields. `forms.test.ts` requires a refusal, or the same publications, money and mail.
import type { HTMLElement } from 'node-html-parser';
import type { SentForm } from '../harness/visitor.ts';
import type { Changes } from './changes.ts';
import { nameOf } from './field-edits.ts';

export interface OmittedField {
  readonly name: string;
  readonly status: number;
  /** The tables and columns in which the result is not that of the whole form. Empty after a refusal. */
  readonly differences: readonly string[];
}

type Sent = Changes & { readonly status: number };

/** On nearly every form, and read by the kit alone: they are left out together. */
const kitFields = ['once', '_typing'];
/** Ids, hashes and the secrets of links. */
const randomText = /[\w-]{32,}/g;

const effects = [
  /^people\.(outbox_message\.|mailing\.state)/,
  /^(funding\.(?!draft\.)|register\.(dues_payment|membership)\.)/,
  /^site\.|\.(visibility|confidential|state|publi\w+)$/,
];

/** A hidden field may also carry a part of the answer, such as a row of a private draft, which is then not stored. */
export function publishesPaysOrMails(column: string): boolean {
  return effects.some((effect) => effect.test(column));
}

function without(body: SentForm['body'], names: readonly string[]): SentForm['body'] {
  const copy = body instanceof FormData ? new FormData() : new URLSearchParams();
  for (const [name, value] of body.entries()) if (!names.includes(name)) copy.append(name, value as string);
  return copy;
}

/** By table and column, the values that were added and removed. */
function valuesOf({ added, removed }: Changes): Map<string, string> {
  const cells = [added, removed].flatMap((rows, sign) =>
    rows
      .filter(({ table }) => !table.startsWith('journal.'))
      .flatMap(({ table, json }) =>
        Object.entries(JSON.parse(json)).map(([column, value]) => ({
          place: `${table}.${column}`,
          text: `${sign} ${JSON.stringify(value).replace(randomText, 'id')}`,
        })),
      ),
  );
  const places = Map.groupBy(cells, ({ place }) => place);
  return new Map(
    [...places].map(([place, own]) => [
      place,
      own
        .map(({ text }) => text)
        .sort()
        .join('\n'),
    ]),
  );
}

function differencesBetween(one: Changes, other: Changes): string[] {
  const [first, second] = [valuesOf(one), valuesOf(other)];
  const places = new Set([...first.keys(), ...second.keys()]);
  return [...places].filter((place) => first.get(place) !== second.get(place));
}

/** `markup` is the form as its page draws it, and `control` what the whole form stores. */
export async function omitHiddenFields(
  send: (form: SentForm) => Promise<Sent>,
  form: SentForm,
  markup: readonly HTMLElement[],
  control: Changes,
): Promise<OmittedField[]> {
  const controls = (selector: string) => markup.flatMap((one) => one.querySelectorAll(selector));
  const isSent = (one: HTMLElement): boolean => form.body.get(nameOf(one)) === one.getAttribute('value');
  // Another form at the same address may have a hidden field with the name of the button that was pressed.
  const pressed = controls('button').filter(isSent).map(nameOf);
  const hidden = [...new Set(controls('input[type=hidden]').map(nameOf))].filter(
    (name) => form.body.has(name) && !pressed.includes(name),
  );
  const groups = Map.groupBy(hidden, (name) => (kitFields.includes(name) ? 'once' : name));
  const omitted: OmittedField[] = [];
  // Such as numbers from a sequence, which no rollback gives back.
  let varying: string[] | undefined;
  for (const [name, names] of groups) {
    const sent = await send({ ...form, body: without(form.body, names) });
    const isRefused = sent.status >= 400 || valuesOf(sent).size === 0;
    const found = isRefused ? [] : differencesBetween(control, sent);
    if (found.length > 0) varying ??= differencesBetween(control, await send(form));
    omitted.push({ name, status: sent.status, differences: found.filter((one) => !varying?.includes(one)) });
  }
  return omitted;
}
