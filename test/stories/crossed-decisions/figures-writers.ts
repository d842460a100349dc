// Each writer gives the company a new number for the measure and year, as its form proposes. It may answer how to undo that.
import assert from 'node:assert/strict';
import { answerWords } from '#register/for-companies/survey/messages.ts';
import { countingWords } from '#register/team-table/counting/messages.ts';
import { apiAs } from '../../harness/api-client.ts';
import { addFact } from '../../harness/fact-steps.ts';
import { someSource } from '../../harness/import-steps.ts';
import { decide, openItem, undo as undoDecision } from '../../harness/inbox-steps.ts';
import { undo as undoImport } from '../../harness/list-versions.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { acceptAnswer, proposeFigure, sendAnswer } from '../../harness/publishing-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import { rowsOf, save, undo as undoCells } from '../../harness/table-steps.ts';
import { correctValue } from './figures-decisions.ts';
import { importAsFact, importList, type Life, type Move, teamValues, year } from './figures-life.ts';

export type Undo = (() => Promise<unknown>) | undefined;

const isListed = (life: Life): boolean => life.isListed;
const countsStaff = (life: Life): boolean => life.isListed && life.measure === 'headcount';
const dateOf = ({ measure }: Life): string => (measure === 'round' ? `${year}-06-15` : year);
const totalOf = ({ measure }: Life): string => (measure === 'round' ? 'raised' : measure);
const importRoutes = ['POST /acteurs/imports/:id/application', 'POST /acteurs/imports/:id/annulation'];

/** A year's total must be above its rounds. */
async function typedValue(life: Life): Promise<string> {
  const value = life.next();
  return life.measure === 'round' && (await teamValues(life)).length > 1 ? `9${value}` : value;
}

export const writers: Record<string, Move<Undo>> = {
  'the list’s next version': {
    routes: importRoutes,
    play: async (life) => {
      const done = await importList(life, life.next());
      return done ? () => undoImport(life.team, done) : undefined;
    },
  },
  'a short correction file': {
    routes: importRoutes,
    isOffered: (life) => life.isListed && life.measure !== 'round',
    play: async (life) => {
      const done = await importList(life, life.next(), true);
      return done ? () => undoImport(life.team, done) : undefined;
    },
  },
  'a file of facts': {
    routes: ['POST /acteurs/faits-entreprises/import/:id'],
    isOffered: isListed,
    play: async (life) => {
      const done = await importAsFact(life);
      return () => undoImport(life.team, done);
    },
  },
  'a cell of the table': {
    routes: ['POST /territoire/acteurs/cellules.json', 'POST /territoire/acteurs/annulation.json'],
    isOffered: isListed,
    play: async (life) => {
      const column = `${totalOf(life)}_${year}`;
      const row = (await rowsOf(life.team, `colonne=${column}`)).find(({ id }) => id === life.company.id);
      const saved = await save(life.team, [row, { [column]: await typedValue(life) }]);
      return () => undoCells(life.team, saved);
    },
  },
  'a new fact': {
    routes: ['POST /acteurs/:slug/faits/nouveau'],
    isOffered: isListed,
    play: async (life) => {
      (
        await addFact(life.team, 'orvalys', life.measure, { date: dateOf(life), value: life.next() })
      ).withStatus(200);
    },
  },
  'a correction': {
    routes: ['POST /acteurs/:slug/faits/nouveau', 'POST /acteurs/:slug/chiffres/nouveau'],
    isOffered: isListed,
    play: async (life) => {
      const value = life.next();
      await correctValue(life, {
        fact: life.measure === 'headcount' ? { value } : { value, euros: '' },
        figure: { value },
      });
    },
  },
  'a withdrawal, then a new fact': {
    routes: ['POST /acteurs/:slug/faits/:id/retrait', 'POST /acteurs/:slug/chiffres/:id/retrait'],
    isOffered: isListed,
    play: async (life) => {
      for (const { id, isFigure } of await teamValues(life))
        (
          await life.team.post(`/acteurs/orvalys/${isFigure ? 'chiffres' : 'faits'}/${id}/retrait`, {})
        ).withStatus(200);
      await writers['a new fact'].play(life);
    },
  },
  'a figure under another name': {
    routes: [
      'POST /acteurs/indicateurs/nouveau',
      'POST /acteurs/:slug/chiffres/nouveau',
      'POST /acteurs/indicateurs/:code/sujet',
    ],
    isOffered: countsStaff,
    play: async ({ team, next, pick }) => {
      const [value, name] = [next(), pick('Collaborateurs', 'Forces vives')];
      const nameFr = `${name} ${value.slice(-2)}`;
      const indicator = nameFr.toLowerCase().replaceAll(' ', '-');
      const texts = {
        nameFr,
        definitionFr: 'Les salariés.',
        countedFr: 'Tous les sites.',
        unitFr: 'personnes',
      };
      await team.post('/acteurs/indicateurs/nouveau', {
        ...someSource,
        ...texts,
        measure: 'number',
        kind: 'on_date',
        topic: name === 'Forces vives' ? 'other' : '',
      });
      const figure = { ...someSource, indicator, period: year, value, visibility: 'accounts' };
      (await team.post('/acteurs/orvalys/chiffres/nouveau', figure)).withStatus(200);
      if (name === 'Forces vives')
        await team.post(`/acteurs/indicateurs/${indicator}/sujet`, { topic: 'staff' });
    },
  },
  'local jobs': {
    routes: ['POST /territoire/decompte/selection/choix'],
    isOffered: countsStaff,
    play: async ({ team, company, next }) => {
      const page = await team.get(`/territoire/decompte/selection/choix?ligne=${company.rank}`);
      // A team-only company is not counted.
      if (!page.body.includes('name="jobs-')) return;
      const form = page.form(countingWords.save);
      const box = Object.keys(form.fields).find((name) => name.startsWith('jobs-')) ?? '';
      (await team.send(form, { [box]: next(), year })).withStatus(200);
    },
  },
  'a program': {
    routes: ['POST /api/v1/facts', 'PATCH /api/v1/facts/:id', 'DELETE /api/v1/facts/:id'],
    isOffered: isListed,
    play: async (life) => {
      const api = await apiAs(life.world, 'territory-lead');
      const value = (): object =>
        life.measure === 'headcount'
          ? { number: Number(life.next()) }
          : { amountCents: Number(life.next()) * 100 };
      const fact = { actorId: life.company.id, type: life.measure, date: dateOf(life), ...value() };
      const created = await api.send('POST', '/facts', fact);
      assert.equal(created.status, 201, JSON.stringify(created.body));
      const patched = await api.send('PATCH', `/facts/${created.body.id}`, value());
      assert.equal(patched.status, 200, JSON.stringify(patched.body));
      return () => api.send('DELETE', `/facts/${patched.body.id}`);
    },
  },
  'an accepted survey answer': {
    routes: [
      'POST /territoire/enquetes/:id/reponses/decision',
      'POST /territoire/enquetes/:id/reponses/annulation',
    ],
    isOffered: isListed,
    play: async (life) => {
      await sendAnswer(life.company, { [totalOf(life)]: await typedValue(life), confidential: [] });
      const accepted = await acceptAnswer(life.company);
      return () => life.team.submit(accepted, answerWords.undo.fr);
    },
  },
  'an accepted proposal of the company': {
    routes: ['POST /mon-entreprise/chiffres', 'POST /territoire/a-traiter'],
    isOffered: isListed,
    play: async (life) => {
      const { team, company, measure } = life;
      await proposeFigure(company, measure, { date: dateOf(life), value: life.next(), confidential: 'no' });
      const decided = await decide(team, await openItem(team, 'chiffres'), 'accept');
      return async () => {
        await undoDecision(life.team, decided);
        await decide(life.team, await openItem(life.team, 'chiffres'), 'refuse', { reason: 'Erreur' });
      };
    },
  },
  'a merge with a profile that has a public value': {
    routes: ['POST /acteurs/doublons/:a/:b/fusion', 'POST /acteurs/:slug/separation'],
    isOffered: isListed,
    play: async (life) => {
      const name = `Doublon ${life.next().slice(-2)}`;
      const slug = name.toLowerCase().replace(' ', '-');
      // Profiles merge only if the same people see them.
      const { visibility } = await storedRow(life.world, 'register.actor', { slug: 'orvalys' });
      await save(life.team, [null, { name, kind: 'sme', ...(visibility === 'team' && { visibility }) }]);
      await importAsFact(life, name);
      await mergeProfiles(life.team, ['orvalys', slug], 'Orvalys');
      return () => separateProfile(life.team, slug);
    },
  },
};

const prepares = 'It only prepares an import, which the moves apply';
const sameAsInbox = 'It runs the action that the inbox runs';
const sameAsCells = 'It runs the action that saves cells';

export const withoutMove: Record<string, string> = {
  'POST /acteurs/imports/nouveau': prepares,
  'POST /acteurs/imports/source': prepares,
  'POST /acteurs/imports/:id/colonnes': 'It prepares an import, or runs the action that applies one',
  'POST /acteurs/imports/:id/abandon': prepares,
  'POST /acteurs/faits-entreprises/import': prepares,
  'POST /acteurs/indicateurs/:code/retrait': 'It is refused while a figure stands',
  'POST /acteurs/doublons/:a/:b/decision': 'It only says that two profiles differ',
  'POST /acteurs/:slug/correction/:token/faits': 'It only sends a request, as the company’s page does',
  'POST /acteurs/faits-entreprises/demandes/:id': sameAsInbox,
  'POST /territoire/a-traiter/selection': sameAsInbox,
  'POST /territoire/acteurs/annulation': sameAsCells,
  'POST /territoire/acteurs/selection/valeur': sameAsCells,
  'POST /territoire/enquetes/:id/reponses': 'It only stores an answer that waits',
  'POST /territoire/enquetes/:id/reponses/correction/:answer':
    'It writes through the acceptance of an answer',
};
