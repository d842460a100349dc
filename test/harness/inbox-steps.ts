import assert from 'node:assert/strict';
import { inboxPath, type OriginId } from '#register/directory/inbox/decision.rules.ts';
import { inboxWords } from '#register/directory/inbox/messages.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';

const buttons = {
  accept: inboxWords.accept,
  amend: inboxWords.acceptAmended,
  refuse: inboxWords.refuse,
} as const;

/** The keys of the rows of an inbox page. */
export function itemKeys(page: SeenPage): string[] {
  return page.root.querySelectorAll('tbody input[name=ligne]').map((box) => box.getAttribute('value') ?? '');
}

/** The inbox with the first item of this origin open. `query` filters it further. */
export async function openItem(team: Visitor, origin: OriginId, query = ''): Promise<SeenPage> {
  const path = `${inboxPath}?origine=${origin}${query && `&${query}`}`;
  const [key] = itemKeys(await team.get(path));
  return team.get(`${path}&fiche=${encodeURIComponent(key ?? assert.fail(`Nothing is listed on ${path}`))}`);
}

/** The open item's id in its origin. */
export function openId(page: SeenPage): string {
  return (page.root.querySelector('input[name=item]')?.getAttribute('value') ?? '').replace(/^[^.]*\./, '');
}

/** Decides the open item, or the selection that the page confirms. */
export function decide(
  team: Visitor,
  page: SeenPage,
  act: keyof typeof buttons,
  answers: Answers = {},
): Promise<SeenPage> {
  return team.send(page.form(buttons[act]), answers);
}

export async function decideAll(
  team: Visitor,
  query: string,
  act: 'accept' | 'refuse',
  answers: Answers = {},
): Promise<SeenPage> {
  return decide(team, await team.get(`${inboxPath}/selection?selection=tout&${query}`), act, answers);
}

/** Presses « Annuler » in the page's notice, or in its open decision. */
export function undo(team: Visitor, page: SeenPage): Promise<SeenPage> {
  return team.send(page.form(inboxWords.undo));
}

export async function acceptCorrection(team: Visitor): Promise<SeenPage> {
  return decide(team, await openItem(team, 'corrections'), 'accept');
}
