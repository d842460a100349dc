import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import type { Objection } from '#kit/http/objection.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { lateFilingRefusals, lateFilingWords } from './messages.ts';
import { latePermissions } from './queries.ts';
import type { LateFilingCall } from './rules.ts';

export { lateFilingWords };

/** The page that gives, lists and withdraws a call's permissions. `load` throws `Stop` for whoever may not. */
export function lateFilingScreens(
  load: (visit: Visit) => Promise<LateFilingCall>,
  decide: (hand: ActionContext, call: LateFilingCall, sent: Sent) => Promise<Result<null, Objection>>,
): ActScreens {
  const shared = {
    load,
    act: (visit: Visit, call: LateFilingCall, sent: Sent) => decide(actionContextOf(visit), call, sent),
    refusals: lateFilingRefusals,
  };
  const permission = declareForm<LateFilingCall, string, null>({
    ...shared,
    form: ({ lang, path }, call) => {
      const w = inLang(lateFilingWords, lang);
      const choices = call.organisations.map((one) => ({ value: one.id, label: one.name }));
      return {
        path,
        questions: [
          { kind: 'picker', name: 'organisation', label: w.organisation, prompt: w.choose, choices },
          { kind: 'day', name: 'until', label: w.until },
          { kind: 'long', name: 'reason', label: w.reason, hint: w.reasonHint },
        ],
        button: w.allow,
      };
    },
    back: ({ path }) => `${path}?fait=autorisation`,
  });
  const withdrawal = declareForm<LateFilingCall & { readonly organisationId: string }, string, null>({
    ...shared,
    load: async (visit) => ({
      ...(await load(visit)),
      organisationId: (await visit.form()).text('organisation'),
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
