// Grant calls, for the pages that every kind of call shares.

import type { CallKindPages, CallStarts, ListedCall, ManagedCalls } from '#intake/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { eachMandate, may, mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownApplications } from '../applications/queries.ts';
import { type CallDraft, managedDrafts } from '../calls/drafts.queries.ts';
import { grantListing } from '../calls/listing.queries.ts';
import { publishedCalls, readEnvelopes } from '../ledger/envelopes.queries.ts';
import {
  callApplicationsPath,
  callDraftPath,
  callPath,
  callsPath,
  firstEnvelopePath,
  juryKind,
  readyCallPath,
} from '../model/paths.rules.ts';
import { fundingPermissions, manages, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { grantCallsUnderWay } from './call-tasks.page.ts';

const grantKindWords = {
  prize: { fr: 'Un financement', en: 'Funding' },
  about: {
    fr: 'Une subvention, un prêt ou une avance, pris sur un fonds.',
    en: 'A grant, a loan or an advance, paid from a fund.',
  },
  from: {
    fr: (name: string) => `Sur le fonds « ${name} »`,
    en: (name: string) => `From the fund “${name}”`,
  },
  budgetFirst: {
    fr: 'Vous indiquerez d’abord le montant du fonds et qui paie.',
    en: 'You will first enter the fund’s amount and who pays.',
  },
  noBudget: {
    fr: 'Vous ne gérez aucun fonds. Demandez à l’opérateur de vous en confier un.',
    en: 'You do not manage a fund yet. Ask the operator to assign you one.',
  },
} as const;

async function starts(visit: Visit): Promise<CallStarts> {
  const { ctx, lang, viewer } = visit;
  const context = actionContextOf(visit);
  const own = (await readEnvelopes(ctx)).filter((one) => withAnyMandate(context, (who) => manages(who, one)));
  if (own.length > 0)
    return {
      links: own.map((one) => ({
        path: readyCallPath(one),
        label: grantKindWords.from[lang](one.name[lang]),
      })),
    };
  if (!mayWithAny(viewer, fundingPermissions, 'books.keep'))
    return { links: [], note: grantKindWords.noBudget[lang] };
  return {
    links: [{ path: firstEnvelopePath, label: grantKindWords.prize[lang] }],
    note: grantKindWords.budgetFirst[lang],
  };
}

function listedDraft(draft: CallDraft): ListedCall {
  const { id, envelope, call } = draft;
  return {
    id,
    path: callDraftPath(draft),
    title: call.title,
    organiser: envelope.funder.name,
    territoryId: null,
    phase: 'draft',
    opensOn: call.opensOn,
    closesOn: call.closesOn,
    text: null,
    publishedAt: null,
    isRehearsal: envelope.standing === 'rehearsal',
  };
}

async function managed(visit: Visit): Promise<ManagedCalls> {
  if (!mayWithAny(visit.viewer, fundingPermissions, 'applications.oversee'))
    return { drafts: [], applications: new Map() };
  const context = actionContextOf(visit);
  const drafts = new Map<string, ListedCall>();
  for (const viewer of eachMandate(visit.viewer))
    for (const draft of await managedDrafts({ ...context, viewer })) drafts.set(draft.id, listedDraft(draft));
  const filed = Map.groupBy(await ownApplications(context), (one) => one.call.id);
  const calls = (await publishedCalls(visit.ctx)).filter((one) => oversees(context, one.envelope));
  return {
    drafts: [...drafts.values()],
    applications: new Map(
      calls.map((call) => [
        callPath(call),
        { path: callApplicationsPath(call), count: filed.get(call.id)?.length ?? 0 },
      ]),
    ),
  };
}

export const grantCallPages: CallKindPages = {
  ...grantListing,
  prize: grantKindWords.prize,
  about: grantKindWords.about,
  listPath: callsPath,
  covers: [callsPath, `/jurys/${juryKind}`],
  isInMenu: (viewer) => may(viewer, fundingPermissions, 'applications.list'),
  mayOpen: (viewer) => may(viewer, fundingPermissions, 'envelope.manage'),
  starts,
  managed,
  underWay: grantCallsUnderWay,
};
