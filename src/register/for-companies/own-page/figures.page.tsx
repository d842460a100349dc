// /mon-entreprise/chiffres: the form of a claim link, with the state of each request.

import type { VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { factText } from '#register/actors/company-facts/display.rules.ts';
import { askedType, formParameter, TypeLinks } from '#register/actors/company-facts/form.component.tsx';
import { factWords } from '#register/actors/company-facts/messages.ts';
import { factAsGiven, type GivenFact, givenFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { requestWords } from '#register/actors/company-facts/requests.messages.ts';
import { requestField } from '#register/actors/company-facts/requests.page.tsx';
import { hidesGroup } from '#register/actors/figures/data/choices.rules.ts';
import type { FactReport, FactType } from '#register/actors/figures/data/fact.rules.ts';
import { readGroupChoices } from '#register/actors/publishing/queries.ts';
import { groupOf } from '#register/actors/publishing/rules.ts';
import { claimWords } from '#register/actors/updates/claims.messages.ts';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { cancelOwnFigure, proposeOwnFigure } from './figures.actions.ts';
import { ownFigureRefusals, ownFigureWords as w } from './figures.messages.ts';
import { readableFacts } from './figures.queries.ts';
import { ownFiguresTab, ownPageTab } from './rules.ts';
import { type SentFigure, sentFigures } from './sent-figures.component.ts';

const usualTypes = ['round', 'headcount', 'turnover'] as const;
const answeredShown = 5;
const recordedShown = 4;
const rareFields = ['foreign', 'separate', 'note', 'reason'];

interface FiguresPage {
  readonly visit: CompanyVisit;
  readonly facts: readonly FactReport[];
  readonly disputed: FactReport | undefined;
  /** One that was entered under an indicator. The company's value for its year takes its place. */
  readonly figure: FactReport | undefined;
  readonly type: FactType;
  readonly isGroupHidden: boolean;
  readonly publishesAccounts: boolean;
}

async function load(request: Visit): Promise<FiguresPage> {
  const visit = await companyVisit(request);
  const { ctx, company } = visit;
  const facts = await readableFacts(visit);
  const disputes = await formParameter(visit, 'conteste');
  const corrected = facts.find((one) => one.id === disputes);
  if (disputes !== '' && visit.request.method === 'GET') found(corrected);
  const [disputed, figure] = corrected?.fromFigures ? [undefined, corrected] : [corrected, undefined];
  const type = corrected?.type ?? (await askedType(visit));
  const choices = await readGroupChoices(ctx.db, company.id);
  return {
    visit,
    facts,
    disputed,
    figure,
    type,
    isGroupHidden: hidesGroup(choices, groupOf(type)),
    publishesAccounts: choices.accounts === 'public',
  };
}

function pathOf({ company }: CompanyVisit, query: Record<string, string> = {}): string {
  return companyPath(company, ownFiguresTab, query);
}

function suggestedValues({ visit, type, isGroupHidden, publishesAccounts }: FiguresPage): GivenFact {
  const date = type === 'headcount' ? civilDay(visit.ctx.now()).slice(0, 4) : '';
  const isHidden = isGroupHidden || (groupOf(type) === 'accounts' && !publishesAccounts);
  return { ...givenFact(() => ''), date, confidential: isHidden ? 'yes' : 'no' };
}

const proposalForm: DeclaredForm<FiguresPage> = fieldForm({
  load,
  fields: (_: Visit, { type, disputed }: FiguresPage) =>
    requestField(type, disputed).folding(w.details, disputed ? [] : rareFields),
  form: ({ lang }, page) => {
    const { visit, type, disputed, figure, isGroupHidden } = page;
    const corrected = disputed ?? figure;
    const effect = isGroupHidden ? w.groupIsHidden[lang] : type === 'round' && w.roundLead[lang];
    return {
      path: pathOf(visit),
      intro: disputed ? requestWords.disputeLead[lang] : [w.lead[lang], effect].filter(Boolean).join(' '),
      values: { given: corrected ? factAsGiven(corrected) : suggestedValues(page) },
      hidden: { type, conteste: disputed?.id ?? '' },
      button: w.send[lang],
    };
  },
  act: (_, { visit }, { values, key }) => proposeOwnFigure(visit, values, key),
  refusals: ownFigureRefusals,
  back: (_, { visit }) => pathOf(visit),
});

const cancellationForm: DeclaredForm<{ readonly own: CompanyVisit; readonly id: string }> = fieldForm({
  load: async (visit: Visit) => ({ own: await companyVisit(visit), id: await hiddenField(visit, 'request') }),
  form: ({ lang }, { own, id }) => ({
    path: pathOf(own),
    hidden: { act: 'cancel', request: id },
    button: { label: w.cancel[lang], kind: 'secondary' },
  }),
  act: (_, { own, id }) => cancelOwnFigure(own, id),
  refusals: ownFigureRefusals,
  back: (_, { own }) => pathOf(own),
});

function Requests({ visit, sent }: { visit: CompanyVisit; sent: readonly SentFigure[] }): VNode {
  const { lang } = visit;
  const shown = sent.filter((one, rank) => one.state === 'waiting' || rank < answeredShown);
  return (
    <section aria-labelledby="own-requests">
      <h2 id="own-requests">{requestWords.sent[lang]}</h2>
      <ul class="company-rows">
        {shown.map(({ id, title, at, state, refusal, mayCancel }) => (
          <li key={id}>
            <div>
              <p class="company-row-title">{title}</p>
              <p class="company-row-details">
                {[w[state][lang], refusal, `${requestWords.sentOn[lang]} ${formatDay(at, lang)}`]
                  .filter(Boolean)
                  .join(' · ')}
              </p>
            </div>
            {mayCancel && <cancellationForm.Form visit={visit} thing={{ own: visit, id }} about={title} />}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Proposal({ page }: { page: FiguresPage }): VNode {
  const { visit, type } = page;
  const disputed = page.disputed ?? page.figure;
  const usual = usualTypes.find((one) => one === type);
  const title = usual ? w[usual] : requestWords.propose;
  return (
    <section class="stack" aria-labelledby="own-proposal">
      <h2 id="own-proposal">{(disputed ? w.correctTitle : title)[visit.lang]}</h2>
      {!disputed && (
        <>
          <p class="own-figure-links">
            {usualTypes
              .filter((one) => one !== type)
              .map((one) => (
                <a key={one} href={visit.href(pathOf(visit, { type: one }))}>
                  {w[one][visit.lang]}
                </a>
              ))}
          </p>
          <TypeLinks visit={visit} path={pathOf(visit)} current={type} />
        </>
      )}
      <proposalForm.Form visit={visit} thing={page} />
    </section>
  );
}

function Recorded({ page: { visit, facts } }: { page: FiguresPage }): VNode {
  const { lang } = visit;
  return (
    <Fold title={<h2 id="own-recorded">{w.recorded[lang]}</h2>} open={facts.length <= recordedShown} compact>
      <ul class="company-rows">
        {facts.map((fact) => (
          <li key={fact.id}>
            <div>
              <p class="company-row-title">{factText(fact, lang)}</p>
              {fact.confidential && <p class="company-row-details">{factWords.confidential[lang]}</p>}
            </div>
            <a class="button" data-kind="secondary" href={visit.href(pathOf(visit, { conteste: fact.id }))}>
              {w.correct[lang]}
              <span class="visually-hidden"> ({factText(fact, lang)})</span>
            </a>
          </li>
        ))}
      </ul>
    </Fold>
  );
}

export function ownFigureScreens(frame: CompanyFrame): ActScreens {
  const show: Screen = async (request) => {
    const page = await load(request);
    const { visit, facts } = page;
    const disputed = page.disputed ?? page.figure;
    const sent = disputed ? [] : await sentFigures(visit);
    const selectionPath = companyPath(visit.company, '/selection');
    return frame(visit, {
      title: w.title[visit.lang],
      body: (
        <>
          {visit.company.reader.isManager && (
            <p>
              <a href={`${visit.href(companyPath(visit.company, ownPageTab))}#own-figures`}>
                {w.chooseVisibility[visit.lang]}
              </a>
            </p>
          )}
          {sent.length > 0 && <Requests visit={visit} sent={sent} />}
          <Proposal page={page} />
          {!disputed && facts.length > 0 && <Recorded page={page} />}
          {isOffered(visit.ctx, { path: selectionPath }) && (
            <p>
              <a href={visit.href(selectionPath)}>{claimWords.seeSelection[visit.lang]}</a>
            </p>
          )}
        </>
      ),
    });
  };
  const post = byField('act', { cancel: cancellationForm.postOn(show), '': proposalForm.postOn(show) });
  return { upload: false, show, post };
}
