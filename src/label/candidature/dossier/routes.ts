import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, signedIn, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { commitmentCorrection } from '../commitments/correction.page.ts';
import { planSpreadsheetRoutes } from '../plan/spreadsheet/routes.ts';
import { postQuestion, showQuestion } from './answers/question.page.tsx';
import {
  postAmendment,
  postCommitment,
  showTeamCommitment,
  showTeamCommitments,
} from './commitments.page.tsx';
import { showBlock } from './embeds/block.page.tsx';
import { coverForm } from './embeds/cover.page.tsx';
import { insertForm } from './embeds/insert.page.ts';
import { layoutForm } from './embeds/layout.page.tsx';
import { postPicture, showDraftPicture } from './embeds/pictures.page.ts';
import { figureEntry } from './figures/entry.page.ts';
import { postFigureGrid, showFigureGrid } from './figures/grid.page.tsx';
import { figureUpdate } from './figures/update.page.ts';
import { showGovernanceCheck } from './governance/check.page.tsx';
import { postGovernance, showGovernance } from './governance/edit.page.tsx';
import {
  downloadPiece,
  postPiece,
  postPieceBlank,
  postPieceWithdrawal,
  showPieces,
} from './pieces/list.page.tsx';
import { questionnaireForm } from './questionnaire/form.page.tsx';
import { wordImportRoutes } from './word/routes.ts';

const pieceManage = those(supportPermissions, 'piece.manage');
const commitmentManage = those(supportPermissions, 'commitment.manage');
const postFigure = byField('act', {
  update: figureUpdate.postOn(showFigureGrid),
  enter: figureEntry.post,
  '': figureEntry.post,
});

export const dossierRoutes: readonly Route[] = [
  at('GET', '/appels/:slug/gouvernance', everybody(), showGovernanceCheck, { steady: true } as const),
  at('GET', '/candidatures/:slug/dossier/questions/:key', signedIn(), showQuestion),
  at('POST', '/candidatures/:slug/dossier/questions/:key', signedIn(), postQuestion),
  ...form('/candidatures/:slug/dossier/questions/:key/ajout', signedIn(), insertForm),
  ...form('/candidatures/:slug/dossier/questions/:key/disposition', signedIn(), layoutForm),
  at('POST', '/candidatures/:slug/dossier/images', signedIn(), postPicture, { upload: true }),
  at('GET', '/candidatures/:slug/dossier/images/:image', signedIn(), showDraftPicture),
  at('GET', '/candidatures/:slug/dossier/blocs/:block', signedIn(), showBlock),
  ...form('/candidatures/:slug/dossier/couverture', signedIn(), coverForm),
  ...form('/candidatures/:slug/dossier/questionnaire', signedIn(), questionnaireForm),
  at('GET', '/candidatures/:slug/dossier/chiffres', signedIn(), showFigureGrid),
  at('POST', '/candidatures/:slug/dossier/chiffres', signedIn(), postFigureGrid),
  at('GET', '/candidatures/:slug/dossier/chiffres/:key', signedIn(), figureEntry.show),
  at('POST', '/candidatures/:slug/dossier/chiffres/:key', signedIn(), postFigure),
  at('GET', '/candidatures/:slug/dossier/pieces', pieceManage, showPieces),
  at('POST', '/candidatures/:slug/dossier/pieces', pieceManage, postPiece, {
    upload: true,
  }),
  at('POST', '/candidatures/:slug/dossier/pieces/absences', pieceManage, postPieceBlank),
  at('POST', '/candidatures/:slug/dossier/pieces/:id/retrait', pieceManage, postPieceWithdrawal),
  at('GET', '/candidatures/:slug/dossier/pieces/:id', signedIn(), downloadPiece),
  at('GET', '/candidatures/:slug/dossier/engagements', commitmentManage, showTeamCommitments),
  at('POST', '/candidatures/:slug/dossier/engagements', commitmentManage, postCommitment),
  at('GET', '/candidatures/:slug/dossier/engagements/:id', commitmentManage, showTeamCommitment),
  at('POST', '/candidatures/:slug/dossier/engagements/:id', commitmentManage, postAmendment),
  ...form('/candidatures/:slug/dossier/engagements/:id/correction', commitmentManage, commitmentCorrection),
  at('GET', '/candidatures/:slug/dossier/gouvernance', signedIn(), showGovernance),
  at('POST', '/candidatures/:slug/dossier/gouvernance', signedIn(), postGovernance),
  ...wordImportRoutes,
  ...planSpreadsheetRoutes,
];
