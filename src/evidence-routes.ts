import type { Route } from '#kit/http/route.ts';
import { editVerbs, evidencePermissions } from './evidence/permissions.ts';
import { managePaths, type OwnerKind } from './evidence/rules/owner.ts';
import { eventForm, eventWithdrawal } from './evidence/screens/event-forms.ts';
import { figureCorrection, figureForm, figureWithdrawal } from './evidence/screens/figure-forms.tsx';
import { indicatorForm } from './evidence/screens/indicator-form.ts';
import { manageFigures } from './evidence/screens/manage-figures.tsx';
import { showFigure } from './evidence/screens/show-figure.tsx';
import { showFigures } from './evidence/screens/show-figures.tsx';
import { showFiguresCsv } from './evidence/screens/show-figures-csv.ts';
import { showFiguresJson } from './evidence/screens/show-figures-json.ts';
import { showPublicCommitment } from './evidence/screens/show-public-commitment.tsx';
import { showPublicCommitments } from './evidence/screens/show-public-commitments.tsx';
import { showSources } from './evidence/screens/show-sources.tsx';
import { sourceForm } from './evidence/screens/source-form.ts';
import { at, everybody, form, those } from './route-line.ts';

const steady = { steady: true } as const;

export const evidenceRoutes: readonly Route[] = [
  ...editingRoutes('territory'),
  ...editingRoutes('programme'),
  at('GET', '/chiffres', everybody(), showFigures, steady),
  at('GET', '/chiffres.csv', everybody(), showFiguresCsv, steady),
  at('GET', '/chiffres.json', everybody(), showFiguresJson, steady),
  at('GET', '/chiffres/:slug', everybody(), showFigure, steady),
  at('GET', '/engagements', everybody(), showPublicCommitments, steady),
  at('GET', '/engagements/:id', everybody(), showPublicCommitment, steady),
  at('GET', '/sources', everybody(), showSources, steady),
];

function editingRoutes(kind: OwnerKind): Route[] {
  const gate = those(evidencePermissions, editVerbs[kind]);
  const forms = {
    nouveau: figureForm,
    'valeurs/:id': figureCorrection,
    'valeurs/:id/retrait': figureWithdrawal,
    'indicateurs/nouveau': indicatorForm,
    'indicateurs/:id': indicatorForm,
    'sources/nouvelle': sourceForm,
    'sources/:id': sourceForm,
    ...(kind === 'territory' && {
      'evenements/nouveau': eventForm,
      'evenements/:id': eventForm,
      'evenements/:id/retrait': eventWithdrawal,
    }),
  };
  return [
    at('GET', managePaths[kind], gate, manageFigures),
    ...Object.entries(forms).flatMap(([path, screens]) =>
      form(`${managePaths[kind]}/${path}`, gate, screens),
    ),
  ];
}
