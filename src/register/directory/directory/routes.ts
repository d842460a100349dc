import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { showActivities } from './activities.page.tsx';
import { showActors, showDirectoryFrame } from './list.page.tsx';
import type { FindCohorts } from './marks.rules.ts';
import { showFrame, showPicture, showPictureCsv, showPictureSvg, toTimeline } from './pictures.page.tsx';

const steady = { steady: true } as const;
const inTurn = createQueue();
const graphFrame = inTurn(showFrame);
const frame: Screen = (visit) => (visit.params['picture'] === 'graphe' ? graphFrame : showFrame)(visit);

export const directoryRoutes = (findCohorts: FindCohorts): Route[] => [
  at('GET', '/acteurs/carte', everybody(), (visit) => showActors(visit, findCohorts), steady),
  at('GET', '/acteurs/carte.svg', everybody(), showPictureSvg('map'), steady),
  at('GET', '/acteurs/carte.csv', everybody(), showPictureCsv('map'), steady),
  at('GET', '/acteurs/paysage', everybody(), showPicture('landscape'), steady),
  at('GET', '/acteurs/paysage.svg', everybody(), inTurn(showPictureSvg('landscape')), steady),
  at('GET', '/acteurs/paysage.csv', everybody(), showPictureCsv('landscape'), steady),
  at('GET', '/acteurs/graphe', everybody(), inTurn(showPicture('graph')), steady),
  at('GET', '/acteurs/graphe.svg', everybody(), inTurn(showPictureSvg('graph')), steady),
  at('GET', '/acteurs/graphe.csv', everybody(), inTurn(showPictureCsv('graph')), steady),
  at('GET', '/acteurs/chronologie', everybody(), toTimeline, steady),
  at('GET', '/acteurs/chronologie.svg', everybody(), showPictureSvg('timeline'), steady),
  at('GET', '/acteurs/chronologie.csv', everybody(), showPictureCsv('timeline'), steady),
  at('GET', '/acteurs/tableau', everybody(), showPicture('dashboard'), steady),
  at('GET', '/acteurs/tableau.svg', everybody(), showPictureSvg('dashboard'), steady),
  at('GET', '/acteurs/tableau.csv', everybody(), showPictureCsv('dashboard'), steady),
  at('GET', '/integrer/annuaire', everybody(), (visit) => showDirectoryFrame(visit, findCohorts), steady),
  at('GET', '/integrer/:picture', everybody(), frame, steady),
  at('GET', '/acteurs', everybody(), (visit) => showActors(visit, findCohorts), steady),
  at('GET', '/acteurs/activites', everybody(), showActivities, steady),
];
