import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { ErrorSummary, TextField } from '#kit/forms/fields.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { accountCrumbs } from '../core/account-crumbs.component.ts';
import { isDemoVisitor } from '../core/demo.queries.ts';
import { sessionCookieName } from '../core/session.rules.ts';
import { passkeyRefusals, passkeyWords } from './messages.ts';
import { PasskeyForm } from './passkey-form.component.tsx';
import { PasskeyTable } from './passkey-table.component.tsx';
import { addPasskey, approvePasskey, removePasskey, renamePasskey } from './passkeys.actions.ts';
import { findPasskey, isPasskeyRequired, listPasskeys, type Passkey } from './queries.ts';
import { answerField, nameLengthMax, passkeysPath } from './rules.ts';

/** GET /mon-compte/cles-d-acces */
export const showPasskeys: Screen = (visit) => draw(visit, untouched);

/** POST /mon-compte/cles-d-acces. The device has made its key by now, so a blank or long name does not refuse it. */
export const postPasskey: Screen = async (visit) => {
  const form = await visit.form();
  const name = [...oneLine(form.text('name'))].slice(0, nameLengthMax).join('');
  const added = await addPasskey(visit.ctx, visit.site.publicUrl, {
    personId: found(visit.viewer.personId),
    sessionToken: visit.cookie(sessionCookieName) ?? '',
    name: name || passkeyWords.unnamed[visit.lang],
    answer: form.text(answerField),
    demo: await isDemoVisitor(visit),
    lang: visit.lang,
  });
  if (added.ok) return redirect(visit, passkeysPath);
  return draw(visit, { values: form.values, faults: added.refusals.map((code) => ({ field: null, code })) });
};

async function draw(visit: Visit, state: FormState): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(passkeyWords, lang);
  const passkeys = await listPasskeys(ctx, { person_id: found(visit.viewer.personId) });
  const required = await isPasskeyRequired(ctx);
  return page(visit, {
    title: w.title,
    crumbs: accountCrumbs(lang),
    status: state.faults.length > 0 ? 422 : 200,
    heading: { lead: w.lead },
    body: (
      <>
        <ErrorSummary lang={lang} state={state} sentences={inLang(passkeyRefusals, lang)} />
        <Notice kind="info">
          <p>{required ? w.required : w.approvalOptional}</p>
          <p>{w.approvalHint}</p>
        </Notice>
        <PasskeyTable visit={visit} passkeys={passkeys} reader="holder" />
        <section aria-labelledby="new-passkey">
          <h2 id="new-passkey">{w.addTitle}</h2>
          <PasskeyForm visit={visit} purpose="add" action={visit.href(passkeysPath)} button={w.add}>
            <TextField
              name="name"
              label={w.name}
              hint={w.nameHint}
              maxlength={nameLengthMax}
              state={state}
              sentences={{}}
            />
          </PasskeyForm>
        </section>
      </>
    ),
  });
}

export const renameForm: ActScreens = actScreens({
  refusals: {},
  load: ownPasskey,
  page: ({ lang }, { name }) => {
    const w = inLang(passkeyWords, lang);
    return {
      title: w.renameTitle,
      lead: w.nameHint,
      crumbs: crumbsOf(lang),
      questions: [{ kind: 'text', name: 'name', label: w.name, maxlength: nameLengthMax }],
      saved: { name },
    };
  },
  act: async ({ ctx }, passkey, { form }) => {
    const read = new FormReader(form);
    const name = read.result(oneLine(read.text('name', nameLengthMax)));
    return name.ok ? renamePasskey(ctx, passkey, name.value) : name;
  },
});

export const removeOwnForm: ActScreens = actScreens({
  refusals: {},
  load: ownPasskey,
  page: ({ lang }, { name }) => {
    const w = inLang(passkeyWords, lang);
    return { kicker: name, title: w.removeTitle, lead: w.removeLead, crumbs: crumbsOf(lang), questions: [] };
  },
  mails: toOne,
  act: ({ ctx, lang, cookie }, passkey) =>
    removePasskey(ctx, passkey, { by: 'holder', sessionToken: cookie(sessionCookieName) ?? '', lang }),
});

/** Its route always asks for a passkey that is already approved. */
export const approveOwnForm: ActScreens = actScreens({
  refusals: {},
  load: ownPasskey,
  page: ({ lang }, { name, approved_at }) => {
    const w = inLang(passkeyWords, lang);
    return {
      kicker: name,
      title: w.approveTitle,
      lead: w.approveOwnLead,
      crumbs: crumbsOf(lang),
      closed: approved_at && w.alreadyApproved,
      questions: [],
    };
  },
  mails: toOne,
  act: ({ ctx, lang }, passkey) => approvePasskey(ctx, passkey, 'holder', lang),
});

async function ownPasskey({ ctx, viewer, params }: Visit): Promise<Passkey> {
  const passkey = await findPasskey(ctx, params['id'] ?? '');
  return found(passkey?.person_id === viewer.personId ? passkey : null);
}

function crumbsOf(lang: Lang): Crumb[] {
  return [...accountCrumbs(lang), { path: passkeysPath, label: passkeyWords.title[lang] }];
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}
