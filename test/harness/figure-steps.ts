// The grid of a dossier's figures.
import assert from 'node:assert/strict';
import { gridWords } from '#label/candidature/dossier/figures/messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

export function figureGrid(team: Visitor, dossier: string): Promise<SeenPage> {
  return team.get(`${dossier}/dossier/chiffres`);
}

/** The choices of one indicator, after the blank one. */
export function figureOptions(grid: SeenPage, key: string): { value: string; text: string }[] {
  return grid.root
    .querySelectorAll(`[name=figure-${key}] option`)
    .map((one) => ({ value: one.getAttribute('value') ?? '', text: one.text.replace(/\s+/g, ' ') }))
    .filter(({ value }) => value !== '');
}

export function presentedFigure(grid: SeenPage, key: string): string {
  return grid.form(gridWords.save).fields[`figure-${key}`] ?? '';
}

export async function presentFigure(
  team: Visitor,
  dossier: string,
  key: string,
  figure: string,
  reason = '',
): Promise<SeenPage> {
  const form = (await figureGrid(team, dossier)).form(gridWords.save);
  return team.send(form, { [`figure-${key}`]: figure, [`reason-${key}`]: reason });
}

/** Presents what the directory counts for this indicator. */
export async function takeCount(team: Visitor, dossier: string, key: string): Promise<SeenPage> {
  const [count] = figureOptions(await figureGrid(team, dossier), key);
  assert.ok(count?.value.startsWith('count:'), `the directory counts nothing for ${key}`);
  return (await presentFigure(team, dossier, key, count?.value ?? '')).withStatus(200);
}

/** Leaves blank the figure that a link of the check leads to. */
export async function explainFigure(team: Visitor, link: string): Promise<void> {
  const [dossier = '', key = ''] = link.split('/dossier/chiffres#chiffre-');
  (await presentFigure(team, dossier, key, 'none', 'Introuvable')).withStatus(200);
}
