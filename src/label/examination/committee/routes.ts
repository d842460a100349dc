import type { Route } from '#kit/http/route.ts';
import { at, form, hidden, signedIn, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { adviceForm, downloadAdvice, showAdvice } from './advice.page.tsx';
import { downloadBriefing, memberCopy, officeCopy, showBriefing } from './briefing/page.tsx';
import { outsideAdviceForm } from './outside-advice.page.ts';
import { proposal, showProposal } from './proposal.page.tsx';
import { showCommitteeSitting } from './sitting.page.tsx';
import { agendaForm, committeeForm, conflictNoting } from './sitting-forms.page.tsx';

const instructionKeep = hidden(officePermissions, 'instruction.keep');
const juryKeep = those(officePermissions, 'jury.keep');
const officeOnly = hidden(officePermissions, 'jury.keep');
const expertsOnly = hidden(officePermissions, 'review.write');

export const committeeRoutes: readonly Route[] = [
  ...form('/instruction/:slug/avis', instructionKeep, outsideAdviceForm),
  at('GET', '/instruction/:slug/presentation', hidden(officePermissions, 'instruction.read'), showProposal),
  at('POST', '/instruction/:slug/presentation', instructionKeep, proposal.postOn(showProposal)),
  at('GET', '/jury/:session/seance', juryKeep, showCommitteeSitting),
  at('POST', '/jury/:session/seance', juryKeep, agendaForm.postOn(showCommitteeSitting)),
  at('POST', '/jury/:session/seance/comite', juryKeep, committeeForm.postOn(showCommitteeSitting)),
  at('POST', '/jury/:session/seance/deports', juryKeep, conflictNoting.postOn(showCommitteeSitting)),
  at('GET', '/jury/:session/avis/:slug', signedIn(), showAdvice),
  at('POST', '/jury/:session/avis/:slug', juryKeep, adviceForm.postOn(showAdvice)),
  at('GET', '/jury/:session/avis/:slug/avis.pdf', signedIn(), downloadAdvice),
  at('GET', '/jury/:session/synthese', officeOnly, showBriefing(officeCopy)),
  at('GET', '/jury/:session/synthese.pdf', officeOnly, downloadBriefing(officeCopy)),
  at('GET', '/expertise/seances/:session/synthese', expertsOnly, showBriefing(memberCopy)),
  at('GET', '/expertise/seances/:session/synthese.pdf', expertsOnly, downloadBriefing(memberCopy)),
];
