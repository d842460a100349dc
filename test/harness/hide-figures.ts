import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { storedRow } from './stored.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Makes every figure of the company with this name confidential. */
export async function hideAllFigures(world: World, lead: Visitor, name: string): Promise<void> {
  const { rank } = await storedRow(world, 'register.actor', { name });
  const page = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${rank}`);
  const figures = page.root
    .querySelectorAll('input[name=figures]')
    .map((box) => box.getAttribute('value') ?? '');
  (await lead.send(page.form(selectedFigureWords.save), { visibility: 'confidential', figures })).withStatus(
    200,
  );
}
