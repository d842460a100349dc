// Sends a form again with a long list in each place that can hold one, and counts the work that it causes.
import type { HTMLElement } from 'node-html-parser';
import type { Connection } from '#kit/db/connection.ts';
import { countWork, type Work } from '../harness/count-work.ts';
import type { SentForm } from '../harness/visitor.ts';

export const listLength = 1500;

export interface ListCheck extends Work {
  /** Where the list was. */
  readonly place: string;
  readonly status: number;
  /** The work for a list half as long. Measured only where `steps` or `statements` is high. */
  readonly stepsForHalf: number | null;
  readonly statementsForHalf: number | null;
}

/** Below this, no step can have searched the list once for each of its items. */
export const fewSteps = listLength ** 2 / 4;

type Field = readonly [name: string, value: string];

interface Place {
  readonly place: string;
  /** The fields that replace those of the same names. */
  fields(length: number): Field[];
}

type App = (request: Request) => Promise<Response>;

/** `markup`: the form as its page shows it, where the story came through that page. */
export async function checkLongLists(
  connection: Connection,
  newApp: () => App,
  form: SentForm,
  markup: readonly HTMLElement[],
): Promise<ListCheck[]> {
  let app: App | null = null;
  const send = async (fields: readonly Field[]): Promise<Work & { status: number }> => {
    app ??= newApp();
    const [sendTo, request] = [app, requestWith(form, fields)];
    await connection.exec('savepoint long_list');
    const { result: status, ...work } = await countWork(
      connection,
      async () => (await sendTo(request)).status,
    );
    await connection.exec('rollback to savepoint long_list; release savepoint long_list');
    // Its caches must not outlive the rollback of a write.
    if (status < 400) app = null;
    return { ...work, status };
  };
  const checks: ListCheck[] = [];
  for (const { place, fields } of placesOf(form, markup)) {
    const first = await send(fields(listLength));
    // The first request may have built an index of the process, which the next two find ready.
    const isHigh = first.steps > fewSteps || first.statements >= listLength / 2;
    const half = isHigh ? await send(fields(listLength / 2)) : null;
    const whole = half ? await send(fields(listLength)) : first;
    checks.push({
      place,
      ...whole,
      stepsForHalf: half?.steps ?? null,
      statementsForHalf: half?.statements ?? null,
    });
  }
  return checks;
}

function requestWith({ url, body, cookie }: SentForm, fields: readonly Field[]): Request {
  const replaced = new Set(fields.map(([name]) => name));
  const sent = body instanceof FormData ? new FormData() : new URLSearchParams();
  for (const [name, value] of [...[...body].filter(([name]) => !replaced.has(name)), ...fields])
    if (typeof value === 'string') sent.append(name, value);
    else if (sent instanceof FormData) sent.append(name, value);
  return new Request(url, { method: 'POST', body: sent, headers: { cookie } });
}

/** Each text area alone, since a fault in one field can stop the reading of another; the other kinds together. */
function placesOf({ body }: SentForm, markup: readonly HTMLElement[]): Place[] {
  const sent = [...body].flatMap(([name, value]): Field[] =>
    typeof value === 'string' && !['once', '_version', '_typing'].includes(name) ? [[name, value]] : [],
  );
  const values = new Map(sent);
  const drawn = (selector: string): string[] =>
    markup
      .flatMap((form) => form.querySelectorAll(selector))
      .flatMap((one) => one.getAttribute('name') ?? []);
  const sentWith = (pattern: RegExp): string[] =>
    sent.filter(([, value]) => pattern.test(value)).map(([name]) => name);
  const together = (
    place: string,
    names: string[],
    fields: (name: string, length: number) => Field[],
  ): Place[] =>
    names.length === 0
      ? []
      : [
          {
            place: `${place} in ${names.join(', ')}`,
            fields: (length) => names.flatMap((name) => fields(name, length)),
          },
        ];
  const itemsOf = (name: string, length: number): string[] => variants(values.get(name) ?? '', length);
  const json = sentWith(/^\[\{.*\]$/s);
  const repeated = [...Map.groupBy(sent, ([name]) => name)].flatMap(([name, all]) =>
    all.length > 1 ? name : [],
  );
  // A form without a page in the story is known only by what it sends.
  const typed = markup.length > 0 ? drawn('input[type=text]') : sentWith(/^[^[]/);
  return [
    ...oneOfEach([...sentWith(/\n/), ...drawn('textarea')]).flatMap((area) =>
      together('lines', [area], (name, length) => [[name, itemsOf(name, length).join('\n')]]),
    ),
    ...together('commas', oneOfEach(typed), (name, length) => [[name, itemsOf(name, length).join(',')]]),
    ...together(
      'repeats',
      oneOfEach([...repeated, ...drawn('[type=checkbox],select[multiple]')]),
      (name, length) => itemsOf(name, length).map((value) => [name, value]),
    ),
    ...together('numbers', oneOfEach([...values.keys()].filter((name) => /\d/.test(name))), (name, length) =>
      variants(name, length).map((other) => [other, values.get(name) ?? '']),
    ),
    ...together('JSON', json, (name, length) => {
      const [item]: unknown[] = JSON.parse(values.get(name) ?? '');
      return [[name, JSON.stringify(Array.from({ length }, () => item))]];
    }),
  ];
}

/** One name for the fields that differ only by a row's number or id, or by their language. */
function oneOfEach(names: readonly string[]): string[] {
  const kinds = Map.groupBy(names, (name) => name.replace(/[\da-f-]{36}|\d+|(Fr|En|[_.](fr|en))$/g, ''));
  return [...kinds.values()].flatMap(([name]) => name ?? []);
}

/** Distinct texts that look like the first line of this one, so that they pass the same checks where they can. */
function variants(text: string, length: number): string[] {
  const [line = ''] = text.trim().split('\n');
  const model = line.length > 60 ? line.slice(0, 8) : line;
  return Array.from({ length }, (_, rank) => {
    if (rank === 0 && model !== '') return model;
    if (/[\da-f]{12}$/.test(model)) return model.slice(0, -12) + String(rank).padStart(12, '0');
    return /\d/.test(model) ? model.replace(/\d+/, String(rank)) : `n${rank}${model}`;
  });
}
