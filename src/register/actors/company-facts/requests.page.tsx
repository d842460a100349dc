import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { FormField } from '#kit/fields/form-field.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { listedActor } from '../actors/lookup.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { noFacts } from '../figures/data/count-once.rules.ts';
import { allReports, type FactReport, type FactsByType, type FactType } from '../figures/data/fact.rules.ts';
import { publishingWords } from '../publishing/messages.ts';
import { behindOpenLink, claimOf, claimPath } from '../updates/claim-link.page.ts';
import { reasonMax } from '../updates/corrections.rules.ts';
import { factText } from './display.rules.ts';
import { FactTables, hasFacts } from './facts.component.tsx';
import { publicFacts, teamFacts } from './facts.queries.ts';
import { factFields } from './fields.rules.ts';
import { askedType, factQuestions, formParameter, TypeLinks } from './form.component.tsx';
import { factDefinitions, factFaultWords, factWords, overviewWords } from './messages.ts';
import { blankFact, factAsGiven, givenFact } from './read-fact.rules.ts';
import { answerFactRequest, sendFactRequest, type TypedRequest } from './requests.actions.ts';
import { requestFaultWords, requestWords } from './requests.messages.ts';
import { type FactRequest, findRequest, requestsOfClaim } from './requests.queries.ts';
import { hiderOfRequest } from './visibility.queries.ts';

function SoFar({
  visit,
  facts,
  sent,
}: {
  visit: Visit;
  facts: FactsByType;
  sent: readonly FactRequest[];
}): VNode {
  const { lang } = visit;
  const w = inLang(requestWords, lang);
  const dispute = (fact: FactReport): VNode | null =>
    fact.fromFigures ? null : (
      <a href={visit.href(`${visit.path}?conteste=${fact.id}`)}>
        {w.dispute}
        <span class="visually-hidden"> ({factText(fact, lang)})</span>
      </a>
    );
  return (
    <>
      <DataTable
        caption={w.sent}
        rows={sent}
        columns={[
          { head: w.request, cell: ({ proposed }) => (proposed ? factText(proposed, lang) : w.removal) },
          { head: w.state, cell: ({ answer }) => w[answer ?? 'waiting'] },
        ]}
      />
      {hasFacts(facts) && (
        <details>
          <summary>{w.published}</summary>
          <FactTables visit={visit} facts={facts} actions={dispute} />
        </details>
      )}
    </>
  );
}

function requestQuestions(type: FactType, disputed: FactReport | undefined, lang: Lang): Question[] {
  const w = inLang(requestWords, lang);
  const remove: Question[] = disputed ? [{ kind: 'tick', name: 'remove', label: w.remove }] : [];
  return [
    { kind: 'note', name: 'about', label: disputed ? factText(disputed, lang) : factDefinitions[type][lang] },
    ...remove,
    ...factQuestions(type, lang),
    {
      kind: 'long',
      name: 'reason',
      label: w.reason,
      hint: w.reasonHint,
      optional: !disputed,
      maxlength: reasonMax,
      lines: 2,
    },
  ];
}

function typedRequest(type: FactType, form: Form): TypedRequest {
  const given = form.text('remove') === '' ? givenFact(form.text) : null;
  return { type, given, lang: form.lang, disputes: form.text('conteste'), reason: form.text('reason') };
}

/** The same questions for the company's own tab. `readRequest` checks the answers. */
export function requestField(type: FactType, disputed: FactReport | undefined): FormField<TypedRequest> {
  return new FormField<TypedRequest>({
    questions: (_, lang) => requestQuestions(type, disputed, lang),
    read: (_, { form }) => typedRequest(type, form),
    texts: (_, { given }) => given ?? {},
  });
}

// A link does not prove who holds it, so the page shows public facts only, and what this link sent.
const proposal = actScreens({
  load: async (visit: Visit) => {
    const { ctx } = visit;
    const { id, slug } = await claimOf(visit);
    const { name } = found(await listedActor(ctx.db, slug));
    const facts = (await publicFacts(ctx, [slug])).get(slug) ?? noFacts;
    const disputes = await formParameter(visit, 'conteste');
    const disputed = allReports(facts).find((one) => one.id === disputes && !one.fromFigures);
    if (disputes !== '' && visit.request.method === 'GET') found(disputed);
    const type = disputed?.type ?? (await askedType(visit));
    return { slug, name, facts, disputes, disputed, type, sent: await requestsOfClaim(ctx.db, id) };
  },
  page: (visit, { name, facts, disputes, disputed, type, sent }) => {
    const { lang } = visit;
    const w = inLang(requestWords, lang);
    return {
      kicker: name,
      title: disputed ? w.disputeTitle : w.propose,
      lead: disputed ? w.disputeLead : w.proposeLead,
      crumbs: [
        { path: claimPath(visit), label: w.back },
        ...(disputed ? [{ path: visit.path, label: w.propose }] : []),
      ],
      before: !disputed && (
        <>
          <SoFar visit={visit} facts={facts} sent={sent} />
          <TypeLinks visit={visit} path={visit.path} current={type} />
        </>
      ),
      questions: requestQuestions(type, disputed, lang),
      values: disputed ? factAsGiven(disputed) : blankFact(type),
      hidden: { type, conteste: disputes },
      button: w.send,
    };
  },
  act: async (visit, { slug, type }, { form, once }) => {
    const token = visit.params['token'] ?? '';
    const done = await sendFactRequest(visit.ctx, { slug, token, once, ...typedRequest(type, form) });
    return done.ok ? ok(`${visit.path}?type=${type}`) : done;
  },
  refusals: { ...factFaultWords, ...requestFaultWords },
  next: (path: string) => path,
});

/** /acteurs/:slug/correction/:token/faits */
export const proposalForm: ActScreens = behindOpenLink(proposal);

function RequestDetails(props: {
  visit: Visit;
  request: FactRequest;
  disputed: FactReport | undefined;
}): VNode {
  const { visit, request, disputed } = props;
  const { lang } = visit;
  const w = inLang(requestWords, lang);
  const { proposed } = request;
  return (
    <>
      {request.proof === 'none' && <Notice kind="warning" text={w.unproven} />}
      <dl class="facts">
        {request.disputes && (
          <Fact term={w.disputedFact}>{disputed ? factText(disputed, lang) : w.gone}</Fact>
        )}
        <Fact term={proposed ? w.proposedFact : w.request}>
          {proposed ? factText(proposed, lang) : w.removal}
          {proposed?.confidential && ` (${factWords.confidential[lang]})`}
          {proposed?.separate && ` (${factFields.separate.label[lang]})`}
        </Fact>
        {proposed?.note && <Fact term={factFields.note.label[lang]}>{proposed.note}</Fact>}
        {request.reason && <Fact term={w.reason}>{request.reason}</Fact>}
        {request.email && <Fact term={w.sender}>{request.email}</Fact>}
        <Fact term={w.sentOn}>{formatDay(request.at, lang)}</Fact>
      </dl>
    </>
  );
}

/** /acteurs/faits-entreprises/demandes/:id */
export const answerForm: ActScreens = actScreens({
  load: async ({ ctx, params }: Visit) => {
    const request = found(await findRequest(ctx, params['id'] ?? ''));
    const disputed = allReports(await teamFacts(ctx, request.slug)).find(
      (one) => one.id === request.disputes,
    );
    const isPublic = request.answer === null && request.proposed?.confidential === false;
    return { request, disputed, staysHidden: isPublic && (await hiderOfRequest(ctx.db, request)) !== null };
  },
  page: (visit, { request, disputed, staysHidden }) => {
    const w = inLang(requestWords, visit.lang);
    return {
      kicker: request.name,
      title: w.answerTitle,
      lead: w.answerLead,
      crumbs: [
        ...directoryCrumbs(visit.lang),
        { path: '/acteurs/faits-entreprises', label: overviewWords.title[visit.lang] },
      ],
      before: <RequestDetails visit={visit} request={request} disputed={disputed} />,
      notice: staysHidden && { kind: 'info', text: publishingWords.requestStaysHidden[visit.lang] },
      closed: request.answer && w.answered,
      questions: [
        {
          kind: 'choice',
          name: 'answer',
          label: w.answer,
          choices: choicesOf({ accepted: w.accept, refused: w.refuse }),
        },
        {
          kind: 'long',
          name: 'reason',
          label: w.why,
          hint: w.whyHint,
          maxlength: reasonMax,
          when: { name: 'answer', is: ['refused'] },
        },
      ],
    };
  },
  mails: toOne,
  act: async (visit, { request }, { form }) => {
    const read = new FormReader(form);
    const answer = read.choice('answer', ['accepted', 'refused']);
    const given = read.result({ answer, reason: answer === 'refused' ? read.text('reason', reasonMax) : '' });
    if (!given.ok) return given;
    const profileUrl = visit.site.publicUrl + visit.href(`/acteurs/${request.slug}`);
    return answerFactRequest(visit.ctx, visit.viewer, { id: request.id, ...given.value, profileUrl });
  },
  refusals: requestFaultWords,
});
