import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { accountCrumbs } from '../core/account-crumbs.component.ts';
import { isDemoVisitor } from '../core/demo.queries.ts';
import { sessionCookieName } from '../core/session.rules.ts';
import { findSession, mustUseProvider } from '../sign-in/queries.ts';
import { type CreatedToken, createToken, revokeToken } from './actions.ts';
import { tokenRefusals, tokenWords } from './messages.ts';
import { type ApiToken, listTokens } from './queries.ts';
import { tokenDays, tokenNameLength, tokenScopes, tokensPath } from './rules.ts';

interface Offer {
  readonly demo: boolean;
  readonly days: readonly number[];
}

/** An account that the identity provider has disabled must not keep its access for long. */
async function offerOf(visit: Visit): Promise<Offer> {
  const personId = found(visit.viewer.personId);
  const session = await findSession(visit.ctx, personId, visit.cookie(sessionCookieName) ?? '');
  const most = (await mustUseProvider(visit.ctx, personId)) ? tokenDays.withProvider : tokenDays.most;
  const demo = session?.demo === true || (await isDemoVisitor(visit));
  return { demo, days: tokenDays.offered.filter((days) => days <= most) };
}

async function tokensPage(visit: Visit, notice: ComponentChildren): Promise<Response> {
  const w = inLang(tokenWords, visit.lang);
  const tokens = await listTokens(visit.ctx, found(visit.viewer.personId));
  return page(visit, {
    title: w.title,
    crumbs: accountCrumbs(visit.lang),
    heading: { lead: w.lead },
    actions: [{ path: '/api', label: w.manual }],
    body: (
      <>
        {notice}
        {tokens.length === 0 ? <p class="muted">{w.none}</p> : <TokenTable visit={visit} tokens={tokens} />}
        <h2>{w.newToken}</h2>
        <tokenForm.Form visit={visit} thing={await offerOf(visit)} />
      </>
    ),
  });
}

/** GET /mon-compte/jetons */
export const showTokens: Screen = (visit) =>
  tokensPage(
    visit,
    visit.url.searchParams.get('fait') === 'revocation' && (
      <Notice kind="success" text={tokenWords.revoked[visit.lang]} />
    ),
  );

function TokenTable({ visit, tokens }: { visit: Visit; tokens: readonly ApiToken[] }): VNode {
  const { lang } = visit;
  const w = inLang(tokenWords, lang);
  return (
    <DataTable
      caption={w.caption}
      rows={tokens}
      columns={[
        { head: w.name, cell: (one) => <bdi>{one.name}</bdi> },
        { head: w.scope, cell: (one) => (one.limited ? `${w[one.scope]}. ${w.limited}` : w[one.scope]) },
        { head: w.expires, cell: (one) => (one.active ? formatInstant(one.expiresAt, lang) : w.ended) },
        { head: w.lastUse, cell: (one) => (one.lastUsedAt ? formatInstant(one.lastUsedAt, lang) : w.never) },
        { head: w.action, cell: (one) => <revokeForm.Form visit={visit} thing={one.id} about={one.name} /> },
      ]}
    />
  );
}

export const tokenForm: DeclaredForm<Offer> = declareForm({
  load: offerOf,
  form: ({ lang }, { demo, days }) => {
    const w = inLang(tokenWords, lang);
    const scopes = tokenScopes.map((value) => ({ value, label: w[value] }));
    const choices = days.map((count) => ({ value: String(count), label: w.days(count) }));
    const duration: Question = { kind: 'choice', name: 'days', label: w.duration, choices, prompt: false };
    return {
      path: tokensPath,
      intro: demo ? w.demo : undefined,
      questions: [
        { kind: 'text', name: 'name', label: w.name, hint: w.nameHint, autocomplete: 'off' },
        { kind: 'radio', name: 'scope', label: w.scope, choices: scopes },
        ...(demo ? [] : [duration]),
      ],
      values: { scope: 'read', days: String(Math.min(tokenDays.usual, Math.max(...days))) },
      button: w.create,
      // The token is in the answer to the POST, and in no address.
      data: { turbo: 'false' },
    };
  },
  act: async ({ ctx, viewer }, { demo, days }, { form, once }) => {
    const read = new FormReader(form);
    const given = read.result({
      personId: found(viewer.personId),
      name: read.text('name', tokenNameLength).replace(/\s+/g, ' '),
      scope: read.choice('scope', tokenScopes),
      days: demo ? 1 : Number(read.choice('days', days.map(String))),
      demo,
    });
    return given.ok ? createToken(ctx, given.value, once) : given;
  },
  refusals: tokenRefusals,
  next: ({ token }: CreatedToken, visit) =>
    tokensPage(
      visit,
      <Notice kind="success" title={tokenWords.created[visit.lang]} text={tokenWords.copy[visit.lang]}>
        <p>
          <code class="hash" id="token">
            {token}
          </code>
        </p>
      </Notice>,
    ),
  back: () => tokensPath,
});

/** A token that is gone, or somebody else's, is left as it is. */
export const revokeForm: DeclaredForm<string> = declareForm({
  load: ({ params }) => params['id'] ?? '',
  form: ({ lang }, id) => ({
    path: `${tokensPath}/${id}/revocation`,
    button: { label: tokenWords.revoke[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, id) => ok(await revokeToken(ctx, id, found(viewer.personId))),
  refusals: {},
  next: (isRevoked: boolean) => (isRevoked ? `${tokensPath}?fait=revocation` : tokensPath),
  back: () => tokensPath,
});
