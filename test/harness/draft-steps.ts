// Drafts and reviews that are ready to be typed in. All companies and people are fictitious.
import assert from 'node:assert/strict';
import { type AutosaveAnswer, autosaveField, type BackgroundRefusal } from '#kit/forms/background.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { call, openCall } from './applying-steps.ts';
import { apply, promised, setUp } from './grant-jury-steps.ts';
import { SeenForm } from './seen-form.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The call of `openCall`, with « Région » (`reply13`: `c14` or `c15`) and a file that only Bretagne is asked for (key 16). */
export async function openCallWithLease(world: World): Promise<Awaited<ReturnType<typeof openCall>>> {
  const programme = await openCall(world);
  const { manager } = programme;
  const editor = `${call}/questionnaire`;
  for (const item of [
    { labelFr: 'Région', type: 'choice', choices: 'Bretagne\nOccitanie' },
    { labelFr: 'Bail en Bretagne', type: 'file', test1: '13 = c14' },
  ])
    assert.equal((await manager.post(editor, { act: 'item', ...item })).status, 200);
  await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish));
  return programme;
}

/** Files an application to that call and seats a juror. Answers the address of the review. */
export async function reviewToScore(world: World, manager: Visitor): Promise<string> {
  const id = await apply(world, 1);
  await setUp(manager, { jurors: 'ana@jury.invalid' });
  return `${(await promised(world, 'ana@jury.invalid')).path}/${id}`;
}

export type AutosaveOutcome = { readonly status: number } & Partial<AutosaveAnswer & BackgroundRefusal>;

/** A tab with scripts, on a page that has a draft. */
export interface DraftTab {
  /** What the form now holds. */
  readonly fields: Record<string, string>;
  /** Types, and sends what `autosave.island.ts` would. */
  type(answers: Readonly<Record<string, string>>): Promise<AutosaveOutcome>;
}

export async function openTab(who: Visitor, path: string): Promise<DraftTab> {
  const page = await who.get(path);
  const form =
    page.root.querySelector('form[data-autosave]') ?? assert.fail(`no draft at ${path}: ${page.text}`);
  // Without the name of any button.
  const { action, fields } = new SeenForm(form, form.querySelector('.saved') ?? form);
  return {
    fields,
    type: async (answers) => {
      const response = await who.raw(action, {
        method: 'POST',
        headers: { accept: 'application/json', 'content-type': 'application/x-www-form-urlencoded' },
        body: String(new URLSearchParams({ ...Object.assign(fields, answers), [autosaveField]: 'yes' })),
      });
      const isJson = response.headers.get('content-type')?.includes('json');
      const answer: Omit<AutosaveOutcome, 'status'> = isJson ? await response.json() : {};
      for (const [name, value] of Object.entries(answer.hidden ?? {}))
        if (value === null) delete fields[name];
        else fields[name] = value;
      return { status: response.status, ...answer };
    },
  };
}
