// The ways of taking a company's figure out of the public site.
import assert from 'node:assert/strict';
import { saveForm } from '../../harness/actor-steps.ts';
import { openLink } from '../../harness/claim-steps.ts';
import { acceptCorrection } from '../../harness/inbox-steps.ts';
import { chooseOwnFigures, chooseSelectedFigures } from '../../harness/publishing-steps.ts';
import { rowsOf, save } from '../../harness/table-steps.ts';
import { type Life, type Move, teamValues } from './figures-life.ts';

const groups = { headcount: 'headcount', turnover: 'accounts', round: 'funding' };

/** Opens the form that corrects one of the company's values, and sends it with these changes. */
export async function correctValue(
  life: Life,
  changes: { fact: Record<string, string>; figure: Record<string, string> },
): Promise<void> {
  const { id, isFigure } = life.pick(...(await teamValues(life)));
  const path = `/acteurs/orvalys/${isFigure ? 'chiffres' : 'faits'}/nouveau?remplace=${id}`;
  const form = (await life.team.get(path)).root.querySelector('main form[method=post] button')?.text.trim();
  (await saveForm(life.team, path, isFigure ? changes.figure : changes.fact, form)).withStatus(200);
}

export const decisions: Record<string, Move> = {
  'the team hides a selection': {
    routes: ['POST /territoire/acteurs/selection/chiffres'],
    play: ({ company, measure }) => chooseSelectedFigures(company, groups[measure], 'confidential'),
  },
  'the team makes one value confidential': {
    routes: ['POST /acteurs/:slug/faits/nouveau', 'POST /acteurs/:slug/chiffres/nouveau'],
    play: (life) =>
      correctValue(life, { fact: { confidential: 'yes' }, figure: { visibility: 'confidential' } }),
  },
  'the company hides the group': {
    routes: ['POST /mon-entreprise/page'],
    play: ({ company, measure }) => chooseOwnFigures(company, groups[measure], 'confidential'),
  },
  'the team keeps the company to itself': {
    routes: ['POST /territoire/acteurs/cellules.json'],
    play: async ({ team, company }) => {
      const row = (await rowsOf(team, 'colonne=visibility')).find(({ id }) => id === company.id);
      assert.ok((await save(team, [row, { visibility: 'team' }])).undo);
    },
  },
  'the team archives the company': {
    routes: ['POST /acteurs/:slug/archiver'],
    play: async (life) => {
      await life.team.post('/acteurs/orvalys/archiver', { reason: 'Erreur' });
      life.isListed = false;
    },
  },
  'the company leaves': {
    routes: ['POST /acteurs/:slug/correction/:token', 'POST /territoire/a-traiter'],
    play: async (life) => {
      const visitor = life.world.visitor();
      const form = await openLink(visitor, 'orvalys', 'zoe@orvalys.example');
      await visitor.submit(form, 'Demander le retrait de l’annuaire', { Pourquoi: 'Nous partons.' });
      await acceptCorrection(life.team);
      life.isListed = false;
    },
  },
};
