import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { mayInvite } from '#people/public.ts';
import { signUpRefusals, signUpWords } from './messages.ts';
import { pendingSignUps } from './queries.ts';
import type { SignUp, SignUpAnswer, SignUpCall } from './rules.ts';

export { signUpRefusals, signUpWords };

interface Owner {
  /** Throws `Stop` for whoever does not manage the call. */
  load(visit: Visit): Promise<SignUpCall>;
  /** `answerSignUp`, with the module's permission. */
  answer(
    hand: ActionContext,
    asked: { readonly call: SignUpCall; readonly signUp: SignUp | undefined },
    sent: Submitted<SignUpAnswer>,
  ): Promise<Result<unknown, Objection>>;
  next(call: SignUpCall, isAccepted: boolean): string;
  /** The page that shows the table. */
  back(call: SignUpCall): string;
}

export interface SignUpApproval {
  /** Null when no sign-up waits for the manager. */
  table(visit: Visit, call: SignUpCall): Promise<VNode | null>;
  /** The handler of `POST <call>/inscriptions`. */
  postOn(page: Screen): Screen;
}

async function toApprove({ ctx }: Visit, call: SignUpCall): Promise<SignUp[]> {
  return (await pendingSignUps(ctx, 'needs_approval', true)).filter((one) => one.call === call.key);
}

/** Where no mail leaves, the call's manager accepts or rejects each sign-up, on a page of its module. */
export function signUpApproval(owner: Owner): SignUpApproval {
  const approval = fieldForm({
    refusals: signUpRefusals as Readonly<Record<string, Said>>,
    load: async (visit) => ({ call: await owner.load(visit), id: await hiddenField(visit, 'signUp') }),
    fields: {
      isAccepted: ask
        .hidden()
        .map((answer) => answer === 'accept')
        .named('answer'),
    },
    form: ({ lang }, { call, id }) => ({
      path: `${call.path}/inscriptions`,
      hidden: { signUp: id },
      button: [
        { label: signUpWords.accept[lang], kind: 'secondary', name: 'answer', value: 'accept' },
        { label: signUpWords.reject[lang], kind: 'quiet', name: 'answer', value: 'reject' },
      ],
    }),
    act: async (visit, { call, id }, sent) => {
      const signUp = (await toApprove(visit, call)).find((one) => one.id === id);
      const { isAccepted } = sent.values;
      if (signUp && isAccepted && !(await mayInvite(visit, signUp.email))) return refuse('DEMO_ADDRESS');
      const done = await owner.answer(actionContextOf(visit), { call, signUp }, sent);
      return done.ok ? ok(isAccepted) : done;
    },
    next: (isAccepted, _, { call }) => owner.next(call, isAccepted),
    back: (_, { call }) => owner.back(call),
  });
  return {
    postOn: (page) => approval.postOn(page),
    table: async (visit, call) => {
      const w = inLang(signUpWords, visit.lang);
      const rows = await toApprove(visit, call);
      if (rows.length === 0) return null;
      return (
        <div id="inscriptions">
          <DataTable
            caption={w.toApprove}
            note={w.toApproveNote}
            rows={rows}
            columns={[
              { head: w.person, cell: (one) => one.name },
              { head: w.email, cell: (one) => one.email },
              {
                head: w.organisation,
                cell: ({ organisation, organisation_id, siret, registration }) => {
                  const detail = organisation_id === null ? (registration ?? siret) : w.joins;
                  return detail === null ? organisation : `${organisation} (${detail})`;
                },
              },
              {
                head: w.action,
                cell: (one) => <approval.Form visit={visit} thing={{ call, id: one.id }} about={one.name} />,
              },
            ]}
          />
        </div>
      );
    },
  };
}
