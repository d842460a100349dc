import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { hiddenFromDemo, isDemoVisitor } from '../core/demo.queries.ts';
import { peopleWords } from '../core/messages.ts';
import { sessionCookieName } from '../core/session.rules.ts';
import { passkeyAdminWords, passkeyRefusals, passkeyWords } from './messages.ts';
import { holderOf, PasskeyTable } from './passkey-table.component.tsx';
import { approvePasskey, removePasskey, setPasskeyRequired } from './passkeys.actions.ts';
import {
  findPasskey,
  isPasskeyRequired,
  listPasskeys,
  type Passkey,
  signersWithoutPasskey,
} from './queries.ts';
import { approvalCode, passkeyAdminPath, passkeysPath, sameCode } from './rules.ts';

/** GET /mandats/cles-d-acces: the requirement, everybody's passkeys, and who still lacks one. */
export const showAllPasskeys: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const w = inLang(passkeyAdminWords, lang);
  const hidden = await hiddenFromDemo(visit);
  const passkeys = (await listPasskeys(ctx, {})).filter((one) => !hidden.has(one.person_id));
  const missing = (await signersWithoutPasskey(ctx)).filter((one) => !hidden.has(one.id));
  const required = await isPasskeyRequired(ctx);
  const equipped = passkeys.some((one) => one.person_id === viewer.personId && one.approved_at !== null);
  return page(visit, {
    title: w.title,
    crumbs: crumbsOf(lang).slice(0, -1),
    heading: { lead: w.lead },
    body: (
      <>
        <Notice kind="info">
          <p>{required ? passkeyWords.required[lang] : w.notRequired}</p>
          {!equipped && <p>{required ? w.ownKeyLost : w.ownKeyFirst}</p>}
        </Notice>
        <p>
          {equipped ? (
            <a class="button" href={visit.href(`${passkeyAdminPath}/exigence`)}>
              {required ? w.stopRequiring : w.require}
            </a>
          ) : (
            <a href={visit.href(passkeysPath)}>{passkeyWords.title[lang]}</a>
          )}
        </p>
        <PasskeyTable visit={visit} passkeys={passkeys} reader="administrator" />
        <DataTable
          caption={w.missing}
          rows={missing}
          columns={[
            { head: w.person, cell: (one) => one.name },
            { head: w.email, cell: (one) => one.email },
          ]}
        />
      </>
    ),
  });
};

/** Its route always asks for a passkey, so whoever turns the requirement on can turn it off. */
export const requirementForm: ActScreens = actScreens({
  refusals: passkeyRefusals,
  load: async (visit) => ({
    required: await isPasskeyRequired(visit.ctx),
    // One visitor would stop all the others.
    locked: visit.site.publicDemo === true && (await isDemoVisitor(visit)),
  }),
  page: ({ lang }, { required, locked }) => {
    const w = inLang(passkeyAdminWords, lang);
    return {
      title: required ? w.stopRequiring : w.require,
      lead: required ? w.stopRequiringLead : w.requireLead,
      crumbs: crumbsOf(lang),
      closed: locked ? passkeyRefusals.PUBLIC_DEMO[lang] : null,
      hidden: { required: required ? 'no' : 'yes' },
      questions: [],
    };
  },
  act: async ({ ctx }, { locked }, { form }) => {
    const read = new FormReader<'PUBLIC_DEMO'>(form);
    if (locked) read.object(null, 'PUBLIC_DEMO');
    const required = read.result(read.choice('required', ['yes', 'no']) === 'yes');
    return required.ok ? setPasskeyRequired(ctx, required.value) : required;
  },
});

export const approveForm: ActScreens = actScreens({
  refusals: passkeyRefusals,
  load: visiblePasskey,
  page: ({ lang }, passkey) => {
    const w = inLang(passkeyWords, lang);
    return {
      kicker: `${holderOf(passkey)}, ${passkey.name}`,
      title: w.approveTitle,
      lead: passkeyAdminWords.approveLead[lang],
      crumbs: crumbsOf(lang),
      closed: passkey.approved_at && w.alreadyApproved,
      questions: [{ kind: 'text', name: 'code', label: w.code, hint: passkeyAdminWords.codeHint[lang] }],
    };
  },
  mails: toOne,
  act: async ({ ctx, lang }, passkey, { form }) =>
    sameCode(form.text('code'), approvalCode(passkey))
      ? approvePasskey(ctx, passkey, 'administrator', lang)
      : refuse({ field: 'code', code: 'CODE_WRONG' as const }),
});

export const removeForm: ActScreens = actScreens({
  refusals: {},
  load: visiblePasskey,
  page: ({ lang }, passkey) => ({
    kicker: `${holderOf(passkey)}, ${passkey.name}`,
    title: passkeyWords.removeTitle[lang],
    lead: passkeyWords.removeLead[lang],
    crumbs: crumbsOf(lang),
    questions: [],
  }),
  mails: toOne,
  act: ({ ctx, lang, cookie }, passkey) =>
    removePasskey(ctx, passkey, { by: 'administrator', sessionToken: cookie(sessionCookieName) ?? '', lang }),
});

async function visiblePasskey(visit: Visit): Promise<Passkey> {
  const passkey = found(await findPasskey(visit.ctx, visit.params['id'] ?? ''));
  return found((await hiddenFromDemo(visit)).has(passkey.person_id) ? null : passkey);
}

function crumbsOf(lang: Lang): Crumb[] {
  return [
    { path: '/mon-espace', label: peopleWords.spaceTitle[lang] },
    { path: passkeyAdminPath, label: passkeyAdminWords.title[lang] },
  ];
}
