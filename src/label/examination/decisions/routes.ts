import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, signedIn } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { postChain, showChain } from './chain.page.tsx';
import { postDraftAnswer, showDecision } from './detail.page.tsx';
import { downloadDecision, downloadExtract } from './document.page.ts';
import { decisionDraft } from './edit.page.tsx';
import { appealAnswer, intention, suspension, withdrawalDrop } from './forms.page.ts';
import { showDecisions } from './list.page.tsx';
import { showSuspension } from './suspension/page.tsx';
import { appealForm, replyForm, showTeamDecision } from './team.page.tsx';

const instructionRead = hidden(officePermissions, 'instruction.read');

export const decisionsRoutes: readonly Route[] = [
  at('GET', '/decisions', instructionRead, showDecisions),
  at('GET', '/decisions/circuit', instructionRead, showChain),
  at('POST', '/decisions/circuit', instructionRead, postChain),
  at('GET', '/decisions/:slug', instructionRead, showDecision),
  ...form('/decisions/:slug/projet', instructionRead, decisionDraft),
  at('POST', '/decisions/:slug/reponse', instructionRead, postDraftAnswer),
  at('POST', '/decisions/:slug/intention', instructionRead, intention.postOn(showDecision)),
  at('POST', '/decisions/:slug/recours/:id', instructionRead, appealAnswer.postOn(showDecision)),
  at('GET', '/decisions/:slug/suspension', instructionRead, showSuspension),
  at('POST', '/decisions/:slug/suspension', instructionRead, suspension.postOn(showSuspension)),
  at('POST', '/decisions/:slug/abandon', instructionRead, withdrawalDrop.postOn(showDecision)),
  at('GET', '/candidatures/:slug/decision', signedIn(), showTeamDecision),
  at('POST', '/candidatures/:slug/decision/reponse', signedIn(), replyForm.postOn(showTeamDecision)),
  at('POST', '/candidatures/:slug/decision/recours', signedIn(), appealForm.postOn(showTeamDecision)),
  at('GET', '/candidatures/:slug/decisions/:number/acte.pdf', signedIn(), downloadDecision),
  at('GET', '/candidatures/:slug/decisions/:number/extrait.pdf', everybody(), downloadExtract, {
    steady: true,
  }),
];
