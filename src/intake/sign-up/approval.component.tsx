import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { toOne } from '#kit/forms/mailed.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { mayInvite } from '#people/public.ts';
import { signUpRefusals, signUpWords } from './messages.ts';
import { pendingSignUps } from './queries.ts';
import type { MailSite, SignUp, SignUpAnswer, SignUpCall, Unclaimed } from './rules.ts';

export { signUpRefusals, signUpWords };

interface Owner {
  /** Throws `Stop` for whoever does not manage the call. */
  load(visit: Visit): Promise<SignUpCall>;
  /** `answerSignUp`, with the module's permission. */
  answer(
    hand: ActionContext,
    asked: { readonly call: SignUpCall; readonly signUp: SignUp | undefined },
    sent: Submitted<SignUpAnswer>,
    site: MailSite,
  ): Promise<Result<unknown, Objection>>;
  /** If accepting mails the person. */
  readonly mails?: typeof toOne;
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

interface WaitingRequest {
  readonly call: SignUpCall;
  readonly id: string;
  readonly unclaimed: readonly Unclaimed[];
}

async function requestOf(
  { ctx }: Visit,
  call: SignUpCall,
  { id, organisation }: Pick<SignUp, 'id' | 'organisation'>,
): Promise<WaitingRequest> {
  return { call, id, unclaimed: (await call.applicant.unclaimed?.(ctx, organisation)) ?? [] };
}

function organisationText(
  { organisation, organisation_id, siret, registration }: SignUp,
  { unclaimed }: WaitingRequest,
  lang: Lang,
): string {
  const alike = unclaimed.filter((one) => one.match).map((one) => one.name);
  const names = alike.join(', ');
  const match = names === organisation ? signUpWords.alreadyKnown[lang] : signUpWords.mayBe[lang](names);
  const typed = alike.length > 0 ? match : (registration ?? siret);
  const detail = organisation_id === null ? typed : signUpWords.joins[lang];
  return detail === null ? organisation : `${organisation} (${detail})`;
}

function answerFields({ unclaimed }: WaitingRequest): FormField<SignUpAnswer> {
  const names = new Map(unclaimed.map(({ id, name }) => [id, name]));
  return ask.group<SignUpAnswer>({
    organisationId: ask
      .one(signUpWords.giveAccess, [...names.keys()], (id) => ({ value: id, label: names.get(id) ?? '' }), {
        hint: signUpWords.giveAccessHint,
      })
      .optional()
      .askedIf(unclaimed.length > 0)
      .named('existing'),
    isAccepted: ask
      .hidden()
      .map((answer) => answer === 'accept')
      .named('answer'),
  });
}

/** Where no mail leaves, the call's manager accepts or rejects each sign-up, on a page of its module. */
export function signUpApproval(owner: Owner): SignUpApproval {
  const approval = fieldForm({
    refusals: signUpRefusals as Readonly<Record<string, Said>>,
    load: async (visit) => {
      const [call, id] = [await owner.load(visit), await hiddenField(visit, 'signUp')];
      const signUp = (await toApprove(visit, call)).find((one) => one.id === id);
      return requestOf(visit, call, signUp ?? { id, organisation: '' });
    },
    fields: (_, request) => answerFields(request),
    form: ({ lang }, { call, id, unclaimed }) => ({
      path: `${call.path}/inscriptions`,
      hidden: { signUp: id },
      values: { organisationId: unclaimed.find((one) => one.match === 'same')?.id },
      button: [
        { label: signUpWords.accept[lang], kind: 'secondary', name: 'answer', value: 'accept' },
        { label: signUpWords.reject[lang], kind: 'quiet', name: 'answer', value: 'reject' },
      ],
    }),
    mails: owner.mails,
    act: async (visit, { call, id }, sent) => {
      const signUp = (await toApprove(visit, call)).find((one) => one.id === id);
      const { isAccepted } = sent.values;
      if (signUp && isAccepted && !(await mayInvite(visit, signUp.email))) return refuse('DEMO_ADDRESS');
      const done = await owner.answer(actionContextOf(visit), { call, signUp }, sent, visit.site);
      return done.ok ? ok(isAccepted) : done;
    },
    next: (isAccepted, _, { call }) => owner.next(call, isAccepted),
    back: (_, { call }) => owner.back(call),
  });
  return {
    postOn: (page) => approval.postOn(page),
    table: async (visit, call) => {
      const w = inLang(signUpWords, visit.lang);
      const rows = await Promise.all(
        (await toApprove(visit, call)).map(async (one) => ({
          ...one,
          request: await requestOf(visit, call, one),
        })),
      );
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
                cell: (one) => organisationText(one, one.request, visit.lang),
              },
              {
                head: w.action,
                cell: (one) => <approval.Form visit={visit} thing={one.request} about={one.name} />,
              },
            ]}
          />
        </div>
      );
    },
  };
}
