import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ErrorSummary } from '#kit/forms/fields.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { localPath, openingCookie } from '../core/session.rules.ts';
import { deviceOf } from '../sign-in/device.rules.ts';
import { landingPath } from '../sign-in/landing.queries.ts';
import type { OtherSignIn } from '../sign-in/session.page.tsx';
import { signInWithPasskey } from './challenge.actions.ts';
import { passkeyRefusals, passkeyWords } from './messages.ts';
import { PasskeyForm } from './passkey-form.component.tsx';
import { answerField, supportsPasskeys } from './rules.ts';

export const passkeySignIn: OtherSignIn = (visit, goal) =>
  supportsPasskeys(visit.site.publicUrl) && <SignInForm visit={visit} goal={goal} />;

function SignInForm({ visit, goal }: { visit: Visit; goal: string }): VNode {
  const button = passkeyWords.signIn[visit.lang];
  return (
    <PasskeyForm
      visit={visit}
      purpose="sign_in"
      action={visit.href('/connexion/cle')}
      button={button}
      secondary
    >
      <input type="hidden" name="vers" value={goal} />
    </PasskeyForm>
  );
}

/** POST /connexion/cle */
export const postPasskeySignIn: Screen = async (visit) => {
  const { ctx, site, lang } = visit;
  const form = await visit.form();
  const goal = localPath(form.text('vers')) ?? '/mon-espace';
  const device = deviceOf(visit.request.headers.get('user-agent'));
  const opened = await signInWithPasskey(ctx, site, form.text(answerField), device, lang);
  if (opened.ok)
    return redirect(visit, await landingPath(visit, opened.value, goal), {
      'set-cookie': openingCookie(opened.value, site.publicUrl),
    });
  const w = inLang(passkeyWords, lang);
  const state = { values: {}, faults: opened.refusals.map((code) => ({ field: null, code })) };
  const body = (
    <>
      <h1>{w.signIn}</h1>
      <ErrorSummary lang={lang} state={state} sentences={inLang(passkeyRefusals, lang)} />
      <SignInForm visit={visit} goal={goal} />
      <p>
        <a href={visit.href(`/connexion?vers=${encodeURIComponent(goal)}`)}>{w.byLink}</a>
      </p>
    </>
  );
  // The language links must lead to an address that has a page.
  return page({ ...visit, address: '/connexion' }, { title: w.signIn, status: 422, body });
};
