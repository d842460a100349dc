import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { untilDrawn } from './drawn.ts';
import { editorsStarted } from './editor-steps.ts';
import { menuHolding } from './folded.ts';

type Role = 'link' | 'button' | 'textbox' | 'checkbox' | 'radio' | 'searchbox';

/** A hand on the keyboard and none on a mouse. Every stop of the way is seen: on screen, uncovered, with its ring. */
export interface Keyboard {
  /** Tab until the element is reached. `backwards` is Shift+Tab. */
  tabTo(target: Locator, backwards?: 'backwards'): Promise<void>;
  /** Goes to it and presses Enter. */
  enters(role: Role, name: string | RegExp, within?: Locator): Promise<void>;
  /** Goes to a field and types. */
  types(label: string, text: string, within?: Locator): Promise<void>;
  /** Goes to a list and moves down to the option with this value. */
  picks(label: string, value: string, within?: Locator): Promise<void>;
  /** Goes to a box, or to the group of a radio button, and ticks it with Space. */
  ticks(role: 'checkbox' | 'radio', name: string | RegExp): Promise<void>;
}

const stopsMax = 200;

export function keyboardOf(page: Page): Keyboard {
  const named = (role: Role, name: string | RegExp, within?: Locator) => {
    const enabled = role === 'button' ? { disabled: false } : {};
    const exact = typeof name === 'string' ? { exact: true } : {};
    return (within ?? page).getByRole(role, { name, ...exact, ...enabled }).first();
  };
  const tabTo = async (target: Locator, backwards?: 'backwards') => {
    await untilDrawn(page);
    // Finding an element by its name is slow: it is looked for again only when the page has replaced it.
    let element = await target.elementHandle();
    if (await element?.evaluate((one) => one.matches('text-editor + *')).catch(() => false)) {
      await editorsStarted(page);
      element = await target.elementHandle();
    }
    const hasFocus = (one: Element): boolean | null =>
      one.isConnected ? one === document.activeElement : null;
    for (let stop = 0; stop < stopsMax; stop += 1) {
      if ((await element?.evaluate(hasFocus).catch(() => null)) !== false) {
        if (await target.evaluate(hasFocus)) return;
        element = await target.elementHandle();
      }
      await page.keyboard.press(backwards ? 'Shift+Tab' : 'Tab');
      const fault = await page.evaluate(faultOfFocus);
      assert.equal(fault, null, `${page.url()}, on the way to ${target}`);
    }
    assert.fail(`${page.url()}: ${stopsMax} times Tab do not lead to ${target}`);
  };
  return {
    tabTo,
    enters: async (role, name, within) => {
      const menu = role === 'link' && (await menuHolding(page, role, { name, exact: true }, within));
      if (menu) {
        await tabTo(menu);
        await page.keyboard.press('Enter');
      }
      await tabTo(named(role, name, within));
      await page.keyboard.press('Enter');
    },
    types: async (label, text, within) => {
      await tabTo(named('textbox', label, within));
      await page.keyboard.press('ControlOrMeta+A');
      await page.keyboard.type(text);
    },
    picks: async (label, value, within) => {
      const list = (within ?? page).getByRole('combobox', { name: label, exact: true });
      await tabTo(list);
      const values = await list.evaluate((one: HTMLSelectElement) =>
        [...one.options].map((option) => option.value),
      );
      await page.keyboard.press('Home');
      for (let step = 0; step < values.indexOf(value); step += 1) await page.keyboard.press('ArrowDown');
      assert.equal(await list.inputValue(), value);
    },
    ticks: async (role, name) => {
      await tabTo(named(role, name));
      await page.keyboard.press('Space');
      assert.ok(await named(role, name).isChecked(), `${name} is ticked`);
    },
  };
}

/** What is wrong with the place of the focus, or null. Runs in the page; the end of the page is no fault. */
function faultOfFocus(): string | null {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || focused === document.body) return null;
  // Where the skip link, a link or a form leads: a place to read on from, not something to operate.
  if (focused.matches(':is(main, h1, h2, h3, section, .notice)[tabindex="-1"]')) return null;
  // A hidden radio button is seen by its label.
  const label = document.querySelector(`label[for="${focused.id}"]`);
  const shown = [focused, ...(label ? [label] : [])];
  const said = focused.outerHTML.slice(0, 160);
  const ring = shown.some((one) => {
    const style = getComputedStyle(one);
    return style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) >= 2;
  });
  if (!ring) return `no focus ring: ${said}`;
  const seen = shown.some((one) => {
    const box = one.getClientRects()[0];
    if (!box || box.width < 2 || box.height < 2) return false;
    const x = box.left + box.width / 2;
    const y = Math.min(Math.max(box.top + box.height / 2, 1), window.innerHeight - 1);
    if (box.bottom <= 0 || box.top >= window.innerHeight) return false;
    const top = document.elementFromPoint(x, y);
    return top !== null && (one.contains(top) || top.contains(one));
  });
  return seen ? null : `off the screen or covered: ${said}`;
}
