// No form stores a text of any length. The fields are those that the pages of the site map draw.
import assert from 'node:assert/strict';
import type { HTMLElement } from 'node-html-parser';
import { routes } from '#app/routes.ts';
import type { Role } from '#kit/context/viewer.ts';
import { textCeilings } from '#kit/forms/text-length.ts';
import { usualAddress } from '../harness/addresses.ts';
import { exampleMandate, readersOf } from '../harness/readers.ts';
import { SeenForm } from '../harness/seen-form.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { story } from '../harness/world.ts';

/** Fields that take a whole table or file. Only the size of a request limits them. */
const pasted = /^(pasted|file|addresses|recipients|perimeter)$/;

/** Their text is never stored as it is: it is verified, compared with a code, or cut, since the device has made its key by then. */
const notStored = [
  '/attestations text',
  '/conseil/seances/:slug/ma-place code',
  '/journal/point-de-controle line',
  '/mon-compte/cles-d-acces name',
];

const typedInputs = 'textarea[name], input[name][type=text]:not([readonly])';

const submits = 'button:not([type=button]):not([disabled]):not([aria-disabled])';

function tooLongFor(field: HTMLElement): string {
  return 'z'.repeat(1 + (field.tagName === 'TEXTAREA' ? textCeilings.long : textCeilings.line));
}

/** One of each set of fields that differ only by a row's number, in groups that fit a request. */
function groupsOf(form: HTMLElement): Record<string, string>[] {
  const fields = form
    .querySelectorAll(typedInputs)
    .filter((one) => !one.hasAttribute('disabled') && !pasted.test(one.getAttribute('name') ?? ''));
  const kinds = Map.groupBy(fields, (one) => one.getAttribute('name')?.replace(/[\da-f-]{36}|\d+/g, ''));
  const texts = [...kinds.values()].map(([one]) => [one.getAttribute('name'), tooLongFor(one)]);
  let size = 0;
  const groups = Map.groupBy(texts, ([, text]) => {
    size += text.length;
    return Math.floor(size / 700_000);
  });
  return [...groups.values()].map((group) => Object.fromEntries(group));
}

/** By field: whether its text was refused beside it, and came back whole. */
async function tryForms(reader: Visitor, page: SeenPage): Promise<Map<string, boolean>> {
  const outcomes = new Map<string, boolean>();
  const forms = Map.groupBy(page.root.querySelectorAll('main form[method=post]'), (form) =>
    form.getAttribute('action')?.replace(/[\da-f-]{36}|\d+/g, ''),
  );
  for (const [element] of forms.values()) {
    const button = element.querySelector(`.form-actions ${submits}`) ?? element.querySelector(submits);
    for (const texts of button ? groupsOf(element) : []) {
      const answer = await reader.send(new SeenForm(element, button, page), texts);
      assert.ok(answer.status < 500, `${page.path} answered ${answer.status}`);
      const refused = answer.withStatus(answer.status).root.querySelectorAll('[aria-invalid=true]');
      const kept = new Map(
        refused.map((one) => [one.getAttribute('name'), one.getAttribute('value') ?? one.text]),
      );
      for (const [name, text] of Object.entries(texts)) outcomes.set(name, kept.get(name)?.trim() === text);
    }
  }
  return outcomes;
}

story('every typed field refuses a text over the ceiling, and keeps it', async (world) => {
  const readers = new Map<Role, Visitor>();
  const posted = routes.filter((one) => one.method === 'POST').map((one) => one.path);
  const hasForm = (path: string): boolean =>
    posted.some((one) => one === path || one.replace(/\/[^/]+$/, '') === path);
  const [refused, others] = [new Set<string>(), new Set<string>()];
  for (const route of routes.filter((one) => one.method === 'GET' && hasForm(one.path))) {
    const [address, [role = 'administrator']] = [usualAddress(route.path), readersOf(route)];
    if (address === null || address.startsWith('/api/')) continue;
    const reader = readers.get(role) ?? (await world.enter(exampleMandate(role)));
    readers.set(role, reader);
    const page = await reader.get(address);
    if (page.status !== 200) continue;
    for (const [name, isRefused] of await tryForms(reader, page))
      (isRefused ? refused : others).add(`${route.path} ${name}`);
  }
  assert.deepEqual(
    [...others].filter((one) => !notStored.includes(one)),
    [],
  );
  assert.ok(refused.size > 500, `${refused.size} fields`);
  assert.ok(refused.has('/actualites/nouvelle bodyFr'));
});
