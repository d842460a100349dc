import type { Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { formOf } from '#kit/http/form.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { applyingCompany, representativeOf } from '#register/public.ts';
import { findApplication, readAwards } from '../applications/queries.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { toSides } from '../core/mailed.component.ts';
import { selectionWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { type Parties, partyFields, type Side, sides, unknownParties } from '../model/parties.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayQuestion } from '../model/rights.rules.ts';
import { completeParties, ownSide } from './parties.actions.ts';
import { partyGroup } from './parties.component.tsx';
import { partyWords } from './parties.messages.ts';
import { lackingFunder, lastAgreement, withOwnDetails } from './parties.queries.ts';
import { type Agreement, isUnsigned, partiesWith, partyKey, takesParties } from './parties.rules.ts';

interface Loaded {
  readonly application: Application;
  readonly side: Side;
  readonly agreement: Agreement | null;
  /** For a manager: the funder's other unsigned agreements that lack its details. */
  readonly others: readonly Application[];
  /** For one of a company's people: its manager, as the form's fields. */
  readonly suggested: Readonly<Record<string, string>>;
}

async function suggestedRepresentative(
  visit: Visit,
  { organisationId }: Application,
): Promise<Loaded['suggested']> {
  const own = await applyingCompany(visit, organisationId);
  const manager = own && (await representativeOf(own));
  const { representative, capacity } = partyFields('beneficiary');
  return manager ? { [representative]: manager.name, [capacity]: manager.jobTitle ?? '' } : {};
}

async function load(visit: Visit): Promise<Loaded> {
  const { ctx, params } = visit;
  const hand = actionContextOf(visit);
  const seen = found(await findApplication(hand, params['id']));
  const side = ownSide(hand, seen);
  const sameFunder = (side === 'funder' ? await readAwards(ctx) : []).filter(
    (one) =>
      one.id !== seen.id &&
      partyKey(one, 'funder') === partyKey(seen, 'funder') &&
      isUnsigned(one) &&
      mayQuestion(hand, one),
  );
  const lacking = await lackingFunder(
    ctx,
    sameFunder.map((one) => one.id),
  );
  return {
    application: await withOwnDetails(ctx, seen),
    side,
    agreement: await lastAgreement(ctx, seen.id),
    suggested: await suggestedRepresentative(visit, seen),
    others: sameFunder.filter((one) => lacking.has(one.id)),
  };
}

function valuesOf(parties: Parties, shown: readonly Side[]): Record<string, string | null> {
  return Object.fromEntries(
    shown.flatMap((side) =>
      (['address', 'representative', 'capacity'] as const).map((name) => [
        partyFields(side)[name],
        parties[side][name],
      ]),
    ),
  );
}

function questionsOf({ side, agreement, others }: Loaded, lang: Lang): Question[] {
  if (side === 'beneficiary') return [partyGroup(side, lang, false)];
  const text = agreement?.content.parties?.signatory;
  const label = worded(partyWords.others, { text: `${others.length}` }, lang);
  return [
    {
      ...partyGroup('funder', lang, false),
      ...(text && { hint: worded(partyWords.signatory, { text }, lang) }),
    },
    ...(others.length > 0 ? [{ kind: 'tick', name: 'others', label, optional: true } as const] : []),
    partyGroup('beneficiary', lang, true),
  ];
}

/** One of the others that was signed meanwhile stays as it is. */
async function save(
  visit: Visit,
  { application, others }: Loaded,
  sent: Sent,
): ReturnType<typeof completeParties> {
  const hand = actionContextOf(visit);
  const done = await completeParties(hand, application, sent);
  if (!done.ok || sent.form.text('others') === '') return done;
  const fields = Object.values(partyFields('funder')).map((name) => [name, sent.form.text(name)]);
  const form = formOf(new URLSearchParams(fields));
  await Promise.all(
    others.map((one) => completeParties(hand, one, { form, files: [], once: `${sent.once}/${one.id}` })),
  );
  return done;
}

/** /financements/dossiers/:id/parties */
export const partiesForm: ActScreens = actScreens({
  refusals: fundingRefusals,
  load,
  page: ({ lang }, loaded) => {
    const { application, agreement, side } = loaded;
    const parties = partiesWith(application, agreement?.content.parties ?? unknownParties);
    return {
      title: partyWords.title[lang],
      lead: partyWords.lead[lang],
      crumbs: [
        ...callCrumbs(lang, application.call),
        { path: applicationPath(application.id), label: application.title },
      ],
      closed: agreement && takesParties(application, agreement) ? null : partyWords.closed[lang],
      saved: valuesOf(parties, side === 'funder' ? sides : [side]),
      values: { ...(!parties.beneficiary.representative && loaded.suggested), others: 'yes' },
      questions: questionsOf(loaded, lang),
      button: selectionWords.save[lang],
    };
  },
  mails: async (visit, { application, others }) => ({
    ...(await toSides(visit, 'applicant', [application, ...others])),
    atMost: true,
  }),
  act: save,
  next: (_done, _visit, { application }) => applicationPath(application.id),
});
