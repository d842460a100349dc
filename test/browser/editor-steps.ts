import type { Locator, Page } from 'playwright-core';

/** Where a person types: the field itself or, when scripts run, the editor that takes its place. */
export async function typingPlace(field: Locator): Promise<Locator> {
  const editorId = await field.evaluate((one) =>
    one.matches('text-editor + textarea') && matchMedia('(scripting: enabled)').matches
      ? `${one.id}-editor`
      : null,
  );
  return editorId ? field.page().locator(`[id="${editorId}"]`) : field;
}

/** An editor adds buttons to its page when it starts. */
export async function editorsStarted(page: Page): Promise<void> {
  const isWaiting = (): boolean =>
    matchMedia('(scripting: enabled)').matches && document.querySelector('text-editor:empty') !== null;
  if (await page.evaluate(isWaiting))
    await page.locator('text-editor:empty').first().waitFor({ state: 'detached' });
}

/** Runs in the page. */
export function fillNextCopy({ content, type }: { content: string; type: string }): void {
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData(type, content);
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('copy', fill, { capture: true, once: true });
}

/** Through the browser's own clipboard. */
export async function paste(editor: Locator, content: string, type = 'text/html'): Promise<void> {
  await editor.page().evaluate(fillNextCopy, { content, type });
  await editor.press('ControlOrMeta+c');
  await editor.press('ControlOrMeta+v');
}
