import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Objection } from '#kit/http/objection.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { countHolders } from '#people/public.ts';
import { lateFilingRefusals, lateFilingWords } from './messages.ts';
import { latePermissions } from './queries.ts';
import type { LateFiling, LateFilingCall } from './rules.ts';

export { lateFilingWords };

function organisationField({ viewer }: Visit, { organisations }: LateFilingCall): FormField<string> {
  const w = lateFilingWords;
  return ask
    .one(w.organisation, organisations, ({ id, name }) => ({ value: id, label: name }), {
      kind: 'picker',
      prompt: w.choose,
    })
    .map(({ id }) => id)
    .check((id) => viewer.mandates.some((one) => one.organisationId === id) && 'OWN_ORGANISATION')
    .named('organisation');
}

function permissionFields(visit: Visit, call: LateFilingCall): FormField<LateFiling> {
  const w = lateFilingWords;
  const { lastDay, closesAt } = call;
  const isTooEarly = (until: string): boolean =>
    lastDay !== null && (closesAt ? until < lastDay : until <= lastDay);
  return ask
    .group<LateFiling>({
      organisationId: organisationField(visit, call),
      until: ask
        .day(w.until)
        .check(
          (until) => lastDay !== null && isTooEarly(until) && { code: 'NOT_AFTER_CLOSING', day: lastDay },
        )
        .check((until, { today }) => until < today && 'DAY_PAST'),
      reason: ask.long(w.reason, { hint: w.reasonHint, max: 2000 }),
    })
    .check(() => lastDay === null && 'NO_CLOSING_DATE');
}

function withdrawalFields(visit: Visit, call: LateFilingCall): FormField<LateFiling> {
  return ask.group<LateFiling>({
    organisationId: organisationField(visit, call).askedIf(false),
    until: ask.fixed(null),
    reason: ask.fixed(''),
  });
}

/** The page that gives, lists and withdraws a call's permissions. `load` throws `Stop` for whoever may not. */
export function lateFilingScreens(
  load: (visit: Visit) => Promise<LateFilingCall>,
  decide: (
    hand: ActionContext,
    call: LateFilingCall,
    sent: Submitted<LateFiling>,
  ) => Promise<Result<null, Objection>>,
): ActScreens {
  const shared = {
    act: (visit: Visit, call: LateFilingCall, sent: Submitted<LateFiling>) =>
      decide(actionContextOf(visit), call, sent),
    refusals: lateFilingRefusals,
  };
  const permission = fieldForm<LateFilingCall, string, null, FormField<LateFiling>>({
    ...shared,
    load,
    fields: permissionFields,
    mails: {
      to: { fr: 'chaque personne de l’organisation choisie', en: 'each person in the chosen organisation' },
    },
    form: ({ lang, path }) => ({ path, button: lateFilingWords.allow[lang] }),
    back: ({ path }) => `${path}?fait=autorisation`,
  });
  const withdrawal = fieldForm<
    LateFilingCall & { readonly organisationId: string },
    string,
    null,
    FormField<LateFiling>
  >({
    ...shared,
    load: async (visit) => ({
      ...(await load(visit)),
      organisationId: await hiddenField(visit, 'organisation'),
    }),
    fields: withdrawalFields,
    mails: async ({ ctx }, { organisationId, roles }) => ({
      to: await countHolders(ctx, [organisationId], roles),
    }),
    form: ({ lang, path }, { organisationId }) => ({
      path,
      hidden: { act: 'withdraw', organisation: organisationId },
      button: { label: lateFilingWords.withdraw[lang], kind: 'quiet' },
    }),
    back: ({ path }) => `${path}?fait=retrait`,
  });
  const draw = async (visit: Visit, call: LateFilingCall): Promise<Response> => {
    const { lang } = visit;
    const w = inLang(lateFilingWords, lang);
    const done = visit.url.searchParams.get('fait');
    const rows = (await latePermissions(visit.ctx, { call: call.key })).map((one) => ({
      ...one,
      name: call.organisations.find(({ id }) => id === one.organisationId)?.name ?? '',
    }));
    return page(visit, {
      title: w.title,
      heading: { lead: w.lead },
      crumbs: [{ path: call.path, label: call.title[lang] }],
      notice: done ? { kind: 'success', text: done === 'retrait' ? w.withdrawn : w.allowed } : null,
      body: (
        <>
          <permission.Form visit={visit} thing={call} />
          <DataTable
            caption={w.given}
            empty={w.none}
            rows={rows}
            columns={[
              { head: w.organisation, cell: (one) => one.name },
              { head: w.until, cell: (one) => formatPartialDate(one.until, lang) },
              { head: w.reason, cell: (one) => one.reason },
              {
                head: w.action,
                cell: ({ organisationId, name }) => (
                  <withdrawal.Form visit={visit} thing={{ ...call, organisationId }} about={name} />
                ),
              },
            ]}
          />
        </>
      ),
    });
  };
  return {
    upload: false,
    show: async (visit) => draw(visit, await load(visit)),
    post: byField('act', { withdraw: withdrawal.postOn(draw), '': permission.postOn(draw) }),
  };
}
