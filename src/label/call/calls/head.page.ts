// What a label's call gives the heading that every call has.
import { type CallHead, callPageWords, lateFilingWords, nextStepNames } from '#intake/parts.tsx';
import type { CallLink } from '#intake/public.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { callPermissions, labelPermissions } from '../../core/permissions.ts';
import { draftCallWords } from './editor.messages.ts';
import { labelListing, listedCall } from './listing.queries.ts';
import { callWords } from './messages.ts';
import { callDoor } from './opening-period.rules.ts';
import { printCallWords } from './print.messages.ts';
import type { Call } from './queries.ts';

export const callFilesPath = ({ slug }: Pick<Call, 'slug'>): string => `/instruction?appel=${slug}`;

/** The way into a call that is open to all. */
function applyLink({ ctx, lang, viewer }: Visit, call: Call): CallLink | null {
  if (!call.content.parameters.selfSignUp || callDoor(call, ctx.now()).kind !== 'open') return null;
  const isLead = mayWithAny(viewer, labelPermissions, 'candidature.open');
  const path = isLead ? `/candidatures/nouvelle?appel=${call.slug}` : `/appels/${call.slug}/inscription`;
  return { path, label: callWords.apply[lang] };
}

function officeLinks({ lang }: Visit, { slug, closes }: Call): CallLink[] {
  return [
    { path: `/appels/brouillons?corriger=${slug}`, label: draftCallWords.openErratum[lang] },
    { path: `/appels/${slug}/inscriptions`, label: callWords.signUps[lang] },
    ...(closes === null
      ? []
      : [{ path: `/appels/${slug}/depot-tardif`, label: lateFilingWords.title[lang] }]),
    { path: `/appels/brouillons?depuis=${slug}`, label: callPageWords.copy[lang] },
  ];
}

/** An earlier version has no tabs, and takes no application. */
export function labelCallHead(visit: Visit, call: Call, isLast: boolean): CallHead {
  const { ctx, lang, viewer } = visit;
  const listed = { ...listedCall(call, ctx.now()), kind: labelListing };
  const print = {
    path: `${listed.path}/imprimer?version=${call.version}`,
    label: printCallWords.print[lang],
  };
  if (!isLast || !mayWithAny(viewer, officePermissions, 'instruction.read'))
    return { call: listed, tabs: null, main: isLast ? applyLink(visit, call) : null, others: [print] };
  const isOffice = mayWithAny(viewer, callPermissions, 'call.publish');
  return {
    call: listed,
    tabs: {
      overview: listed.path,
      questionnaire: `${listed.path}?vue=questionnaire`,
      applications: callFilesPath(call),
      jury: isOffice ? '/jury' : undefined,
      decision: '/decisions',
    },
    main: { path: callFilesPath(call), label: nextStepNames.read[lang] },
    others: [...(isOffice ? officeLinks(visit, call) : []), print],
  };
}
