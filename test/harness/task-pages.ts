// Checks that each task of a first page opens something to do.
import assert from 'node:assert/strict';
import type { Said } from '#kit/base/i18n.ts';
import type { SeenPage, Visitor } from './visitor.ts';

const taskLinks = '.workspace-tasks .task-link, .company-rows[data-kind="todo"] a[href^="/"]';

/** A form, a button, the rows of a queue, or a live meeting that says what it waits for. */
const actions =
  'main form[method="post"] button, main a.button, main tbody a, main a.task-name, body[data-live]';

/** Opens each task of this first page, and returns the pages. Each must have its anchor, and an action that is not folded. */
export async function openTasks(who: Visitor, home: SeenPage): Promise<SeenPage[]> {
  const pages: SeenPage[] = [];
  for (const link of home.root.querySelectorAll(taskLinks)) {
    const [address = '', anchor] = (link.getAttribute('href') ?? '').split('#');
    const page = (await who.get(address)).withStatus(200);
    const isShown = (selector: string): boolean =>
      page.root.querySelectorAll(selector).some((one) => !one.closest('details:not([open])'));
    if (anchor) assert.ok(isShown(`[id="${anchor}"]`), `${address} does not show #${anchor}`);
    assert.ok(isShown(actions), `${link.text} opens ${address}, with nothing to do`);
    pages.push(page);
  }
  return pages;
}

/** Where the buttons lead on the page of this task. Links in a menu or a fold are left out. */
export async function taskButtons(who: Visitor, task: Said): Promise<string[]> {
  const links = (await who.get('/mon-espace')).root.querySelectorAll(taskLinks);
  const address = links.find((one) => one.text.startsWith(task.fr))?.getAttribute('href');
  assert.ok(address, `no task « ${task.fr} »`);
  return (await who.get(address)).root
    .querySelectorAll('main a.button')
    .filter((one) => !one.closest('details:not([open])'))
    .map((one) => one.getAttribute('href') ?? '');
}
