// The example's story as a visitor plays it, in either language.
import { actionWords } from '#app/example-story/messages.ts';
import type { ActionKey } from '#app/example-story/rules.ts';
import type { Walker } from './walk.ts';

function press({ page }: Walker, selector: string): Promise<void> {
  return page.locator(`main ${selector}`).first().click();
}

async function submit(
  who: Walker,
  field: string,
  answers: Readonly<Record<string, string | boolean>> = {},
): Promise<void> {
  await who.fills(answers);
  await press(who, `form:has([name="${field}"]) button:not([type=button])`);
}

/** The team's own forms. Any other action is one click. */
export const fillStoryForm: Readonly<Partial<Record<ActionKey, (who: Walker) => Promise<void>>>> = {
  finding: (who) => press(who, '[aria-labelledby=proposes] button'),
  async budget({ page }) {
    const cell = await page.locator('[data-story-jump]').getAttribute('href');
    await page.locator(`[id="${cell?.slice(1)}"]`).fill('370 000');
    await page.locator('.story-bar a.button').click();
  },
  async dossier(who) {
    await who.fills({ text: 'Camille Roux, qui a fondé deux entreprises.' });
    await press(who, 'button[value=next]');
  },
  filing: (who) => submit(who, 'attests', { attests: true }),
};

/** The buttons, in order. That of `score` also takes the decision. */
export const storyButtons = [
  'finding',
  'budget',
  'support',
  'vote',
  'dossier',
  'filing',
  'score',
  'followUp',
] as const satisfies readonly ActionKey[];

/** Opens the page that comes before the action's form, if it has one. */
export async function seeOpening({ page }: Walker, key: ActionKey): Promise<void> {
  const { opening } = actionWords[key];
  if (!opening) return;
  await page.locator(`[data-story-next=${key}] button`).click();
  await page.waitForURL((url) => url.pathname.endsWith(opening.path));
  await page.locator(`.story-bar [data-story-next=${key}]:not(:has([name=open]))`).waitFor();
}

/** Presses the story's one button, and waits for the team's form if it opens one. */
export async function openNextAction({ page }: Walker, key: ActionKey): Promise<void> {
  await page.locator(`[data-story-next=${key}] button`).click();
  if (fillStoryForm[key]) await page.locator(`.story-bar[data-story-form=${key}]`).waitFor();
}

/** Waits for the page on which the action ends, and presses the button that leads there if there is one. */
export async function seeResult({ page }: Walker, key: ActionKey): Promise<void> {
  await page.locator(`.story-bar [data-story-done=${key === 'score' ? 'decision' : key}]`).waitFor();
  const toResult = page.locator('.story-bar form:not([data-story-next]):has([name=step]) button');
  if ((await toResult.count()) > 0) await toResult.click();
  await page.locator('.story-bar form:is([data-story-next], :not(:has([name=step])))').waitFor();
}

/** Goes on to the page that follows the result, if the action has one. */
export async function seeSequel({ page }: Walker, key: ActionKey): Promise<void> {
  if (!actionWords[key].sequel) return;
  await page.locator('.story-bar button').click();
  await page.locator('.story-bar [data-story-next]').waitFor();
}
