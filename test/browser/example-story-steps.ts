// The example's story as a visitor plays it, in either language.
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

/** Presses the story's one button, and waits for the form that it opens. */
export async function openNextAction({ page }: Walker, key: ActionKey): Promise<void> {
  await page.locator(`[data-story-next=${key}] button`).click();
  await page.locator(`.story-bar [data-story-form=${key}]`).waitFor();
}

export async function doneInStory({ page }: Walker, key: ActionKey): Promise<void> {
  await page.locator(`.story-bar [data-story-done=${key}]`).waitFor();
}

export const fillStoryForm: Readonly<Record<ActionKey, (who: Walker) => Promise<void>>> = {
  champions: (who) => submit(who, 'result'),
  async dossier(who) {
    await who.fills({ text: 'Camille Roux, qui a fondé deux entreprises.', ready: true });
    await press(who, 'button[value=next]');
  },
  async support(who) {
    await who.fills({ name: 'Alex Martin', capacity: 'Direction' });
    await press(who, 'button[value=preview]');
    await who.page.locator('.story-preview').waitFor();
    await press(who, 'button[value=sign]');
  },
  async vote(who) {
    await press(who, 'form:has([name=choice]) label');
    await submit(who, 'choice');
  },
  filing: (who) => submit(who, 'attests', { attests: true }),
  async score(who) {
    await who.fills({ 'score-C1': '4' });
    await press(who, 'button[value=give]');
  },
  decision: (who) => press(who, 'button[value=approved]'),
  payment: (who) => submit(who, 'bankReference', { bankReference: 'TOKYO-1' }),
  abroad: (who) => submit(who, 'actor-nivosphere-fictive', { 'actor-nivosphere-fictive': true }),
};
