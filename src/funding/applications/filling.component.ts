// A call's questionnaire in the application form and in a correction.

import type { Piece } from '#evidence/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { filedFiles, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import type { FillingSetup } from '#kit/questionnaire/filling.ts';
import { siretFacts } from '#register/public.ts';
import { ownFieldsOf } from '../calls/own-fields.messages.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import type { Draft } from './drafts.queries.ts';
import { filedRequest } from './forms.rules.ts';

export function fillingSetup(visit: Visit, { rules }: Call, files: readonly Piece[]): FillingSetup {
  return {
    questionnaire: questionnaireOf(rules),
    ownFields: ownFieldsOf(rules),
    isFounder: ({ siret, registration }) => !!rules.allowsFounders && !siret?.trim() && !registration?.trim(),
    lookUp: (siret) => siretFacts(visit, siret),
    files: (key) => filesIn(files, slotOf(key)),
  };
}

/** A draft that does not name its version is under the one in force when it was saved. */
export function draftSetup({ versions }: Call, draft: Draft): Pick<FillingSetup, 'stored' | 'storedUnder'> {
  const version =
    versions[Number(draft.fields['callVersion']) - 1] ??
    versions.findLast((one) => one.publishedAt <= draft.savedAt);
  return { stored: draft.fields, storedUnder: version && questionnaireOf(version.rules) };
}

/** The contracts of the terms that were awarded, and of their approved amendments. */
function decidedContracts(application: Application): (string | undefined)[] {
  if (!isAward(application)) return [];
  const terms = [application.proposal, ...approvedAmendments(application).map((one) => one.before.terms)];
  return terms.map((one) => one.repayment?.contract?.sha256);
}

/** An application's files, without those of the questions that its answers hide, nor a contract that is only proposed. */
export function withoutHiddenFiles(application: Application, files: readonly Piece[]): Piece[] {
  const { call } = application;
  const decided = decidedContracts(application);
  return filedFiles(filedRequest(call, application), ownFieldsOf(call.rules), files).filter(
    (one) => one.slot !== contractSlot || decided.includes(one.sha256),
  );
}
