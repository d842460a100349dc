import type { VNode } from 'preact';
import { callFrame } from '#intake/parts.tsx';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { json } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { QuestionsView } from '#kit/questionnaire/reading/questions-view.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { Cited } from '../../core/citation.component.tsx';
import { labelWords } from '../../core/messages.ts';
import {
  activeValue,
  type CallCase,
  type CallCriterion,
  type CallFact,
  type CallRule,
  measures,
} from '../../model/call-content.rules.ts';
import { weightsSum } from './call-scoring.rules.ts';
import { labelCallHead } from './head.page.ts';
import { callWords } from './messages.ts';
import { callDoor } from './opening-period.rules.ts';
import { printCallWords } from './print.messages.ts';
import { type Call, findCall } from './queries.ts';
import { CallTerms, needSaid } from './terms.component.tsx';
import { CallVersions } from './versions.component.tsx';

type CallAboutProps = {
  readonly visit: Visit;
  readonly id: string;
  readonly title: string;
  readonly facts: readonly CallFact[];
};

/** Statements about a call, each with its date if it has one and its sources: known, contradicted or unknown. */
export function CallAbout({ visit, id, title, facts }: CallAboutProps) {
  if (facts.length === 0) return null;
  return (
    <section aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <ul class="stack">
        {facts.map((fact) => (
          <li key={fact.key}>
            <p>
              {fact.date !== null && (
                <>
                  <time datetime={fact.date}>{formatPartialDate(fact.date, visit.lang)}</time>
                  {visit.lang === 'fr' ? '\u00a0: ' : ': '}
                </>
              )}
              {fact.said[visit.lang]}
            </p>
            <Cited visit={visit} sources={fact.sources} />
          </li>
        ))}
      </ul>
    </section>
  );
}

type CallRulesProps = { readonly visit: Visit; readonly call: Call };

/** What an edition gives: a métropole, a Capitale, a network that is not a label. */
export function CallVariants({ visit, call }: CallRulesProps) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  if (call.content.variants.length === 0) return null;
  return (
    <section aria-labelledby="variants">
      <h2 id="variants">{w.variants}</h2>
      <dl class="facts">
        {call.content.variants.map((one) => (
          <Fact key={one.key} term={one.name[lang]}>
            {[
              one.isLabel ? null : w.notALabel,
              one.given === null ? null : w.given(formatNumber(one.given, lang)),
            ]
              .filter((said) => said !== null)
              .join(lang === 'fr' ? '\u00a0; ' : '; ')}
            {one.given === null && <span class="unknown">{w.unknown}</span>}
            <Cited visit={visit} sources={one.sources} />
          </Fact>
        ))}
      </dl>
    </section>
  );
}

/** The rules of an edition that a declaration can be checked against, and the cases that try them. */
export function CallRules({ visit, call }: CallRulesProps) {
  const w = inLang(callWords, visit.lang);
  const { rules, cases } = call.content;
  if (rules.length === 0) return null;
  return (
    <>
      <section aria-labelledby="rules">
        <h2 id="rules">{w.rules}</h2>
        <p class="muted">{w.rulesLead}</p>
        <ol class="stack">
          {rules.map((rule) => (
            <RuleItem key={rule.key} visit={visit} call={call} rule={rule} />
          ))}
        </ol>
        <p class="no-print">
          <a class="button" href={visit.href(`/appels/${call.slug}/gouvernance`)}>
            {w.check}
          </a>
        </p>
      </section>
      {cases.length > 0 && (
        <section aria-labelledby="cases">
          <h2 id="cases">{w.cases}</h2>
          <p class="muted">{w.casesLead}</p>
          <ul class="stack">
            {cases.map((one) => (
              <CaseItem key={one.key} visit={visit} call={call} one={one} />
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function RuleItem({ visit, call, rule }: CallRulesProps & { readonly rule: CallRule }) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const names = call.content.variants
    .filter((one) => rule.variants.includes(one.key))
    .map((one) => one.name[lang]);
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  return (
    <li id={`rule-${rule.key}`}>
      <p>{rule.says[lang]}</p>
      <p class="muted">
        {w.binds} {names.length === 0 ? w.everyLabelType : names.join(', ')}.{' '}
        {measures[rule.measure].name[lang]}
        {colon}
        {needSaid(rule, activeValue(rule), lang)}.
      </p>
      {rule.values.map((one) => (
        <div key={String(one.value)}>
          {!one.active && <p>{w.rival(needSaid(rule, one.value, lang))}</p>}
          <Cited visit={visit} sources={one.sources} />
        </div>
      ))}
    </li>
  );
}

function CaseItem({ visit, call, one }: CallRulesProps & { readonly one: CallCase }) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const said = (keys: readonly string[]) =>
    call.content.rules
      .filter((rule) => keys.includes(rule.key))
      .map((rule) => measures[rule.measure].name[lang])
      .join(lang === 'fr' ? '\u00a0; ' : '; ');
  const variant = call.content.variants.find((each) => each.key === one.variant);
  return (
    <li>
      <p>
        {variant?.name[lang]}
        {lang === 'fr' ? '\u00a0: ' : ': '}
        {one.says[lang]}
      </p>
      <p class="muted">
        {one.broken.length === 0 ? w.caseKept : w.caseBroken(said(one.broken))}{' '}
        {one.unknown.length > 0 && w.caseUnknown(said(one.unknown))}
      </p>
    </li>
  );
}

/** How an edition scores: the scale, the sum of the weights, the threshold of the whole; or that nobody knows it. */
export function CallScoring({ visit, call }: CallRulesProps) {
  const { lang } = visit;
  const [w, words] = [inLang(printCallWords, lang), inLang(callWords, lang)];
  const { criteria, scale, threshold, expertises } = call.content;
  const sum = weightsSum(criteria);
  const said = (value: number) => formatNumber(value, lang);
  if (sum === null && scale === null) return <p class="muted">{w.notScored}</p>;
  return (
    <>
      <p>
        {scale === null ? w.noScale : w.scale(said(scale.min), said(scale.max), said(scale.step))}{' '}
        {sum === null ? words.notWeighted : words.weighted(said(sum))}{' '}
        {threshold !== null && words.wholeThreshold(said(threshold))}
      </p>
      {expertises.length > 0 && <p>{w.expertises(expertises.join(', '))}</p>}
    </>
  );
}

/** The weight, the threshold and the guidance of a criterion; nothing where the edition scores nothing. */
export function CriterionScoring({
  visit,
  call,
  criterion,
}: CallRulesProps & { readonly criterion: CallCriterion }) {
  const { lang } = visit;
  const [w, words] = [inLang(printCallWords, lang), inLang(callWords, lang)];
  const { weight, threshold, guidance } = criterion;
  if (weight === null && threshold === null && guidance === null && call.content.scale === null) return null;
  return (
    <>
      <p>
        {weight === null ? words.notWeightedOne : words.weightOne(formatNumber(weight, lang))}{' '}
        {threshold !== null && words.thresholdOne(formatNumber(threshold, lang))}
      </p>
      {guidance !== null && (
        <details class="question-help">
          <summary>{w.guidance}</summary>
          <TypedText text={guidance[lang]} />
        </details>
      )}
    </>
  );
}

/** What the programme reads above the call's text. */
export type CallOverview = (visit: Visit, call: Call) => Promise<{ undecided: number; cards: VNode }>;

/** GET /appels/:slug?version=…&format=json: what the call asks for, with the source of each item. */
export async function showCall(visit: Visit, overviewOf: CallOverview): Promise<Response> {
  const { lang, url } = visit;
  const w = inLang(labelWords, lang);
  const asked = url.searchParams.get('version');
  const version = asked !== null && /^\d{1,6}$/.test(asked) ? Number(asked) : undefined;
  const { call, versions } = found(await findCall(visit.ctx, visit.params['slug'] ?? '', version));
  if (url.searchParams.get('format') === 'json') {
    const { id, ...said } = call;
    return json(said);
  }
  const before = call.version > 1 ? await findCall(visit.ctx, call.slug, call.version - 1) : null;
  const head = labelCallHead(visit, call, call.version === versions.at(-1));
  if (head.tabs && url.searchParams.get('vue') === 'questionnaire')
    return page(visit, {
      ...callFrame(visit, head, 'questionnaire'),
      body: <Asked visit={visit} call={call} />,
    });
  const isByInvitation =
    !call.content.parameters.selfSignUp && callDoor(call, visit.ctx.now()).kind === 'open';
  const lead = (
    <>
      <p>{w.callLead(call.content.territory[lang])}</p>
      {isByInvitation && <p>{callWords.byInvitation[lang]}</p>}
    </>
  );
  const overview = head.tabs && (await overviewOf(visit, call));
  return page(visit, {
    ...callFrame(visit, { ...head, undecided: overview?.undecided }),
    description: w.callLead(call.content.territory[lang]),
    body: (
      <>
        {overview?.cards}
        {overview ? <Card>{lead}</Card> : lead}
        <CallTerms visit={visit} call={call} />
        <CallVersions
          {...{ visit, call, before: before?.call ?? null, last: versions.at(-1) ?? call.version }}
        />
        <CallVariants visit={visit} call={call} />
        <Asked visit={visit} call={call} />
        <CallRules visit={visit} call={call} />
        <CallAbout visit={visit} title={w.facts} id="facts" facts={call.content.facts} />
        <CallAbout visit={visit} title={w.conflicts} id="conflicts" facts={call.content.conflicts} />
        <CallAbout visit={visit} title={w.unknowns} id="unknowns" facts={call.content.unknowns} />
        <p>
          <a href={visit.href(`/appels/${call.slug}?version=${call.version}&format=json`)}>{w.asJson}</a>
        </p>
      </>
    ),
  });
}

/** What an applicant answers and attaches. */
function Asked({ visit, call }: CallRulesProps): VNode {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <>
      <Criteria visit={visit} call={call} />
      {call.content.indicators.length > 0 && <Indicators visit={visit} call={call} />}
      <QuestionsView lang={visit.lang} questionnaire={call.content.questionnaire} />
      <section aria-labelledby="pieces">
        <h2 id="pieces">{w.pieces}</h2>
        <dl class="facts">
          {call.content.pieces.length === 0 && (
            <Fact term={w.pieces}>
              <Unknown text={callWords.unknown[lang]} />
            </Fact>
          )}
          {call.content.pieces.map((one) => (
            <Fact key={one.slot} term={one.name[lang]}>
              {one.why[lang]}
              <Cited visit={visit} sources={one.sources} />
            </Fact>
          ))}
        </dl>
      </section>
    </>
  );
}

function Criteria({ visit, call }: CallRulesProps) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <section aria-labelledby="criteria">
      <h2 id="criteria">{w.criteria}</h2>
      {call.content.unknowns.some((one) => one.key === 'questions') && <p class="muted">{w.questionsOurs}</p>}
      <CallScoring visit={visit} call={call} />
      {call.content.criteria.map((one) => (
        <section key={one.key} id={one.key} aria-labelledby={`title-${one.key}`}>
          <h3 id={`title-${one.key}`}>
            {one.key}. {one.name[lang]}
          </h3>
          <p>{one.looksAt[lang]}</p>
          <CriterionScoring visit={visit} call={call} criterion={one} />
          <Cited visit={visit} sources={one.sources} />
          <ul>
            {one.questions.map((question) => (
              <li key={question.key}>{question.ask[lang]}</li>
            ))}
          </ul>
        </section>
      ))}
    </section>
  );
}

function Indicators({ visit, call }: CallRulesProps) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <div>
      <h2 id="indicators">{w.indicators}</h2>
      <DataTable
        caption={w.indicators}
        hideCaption
        scroll
        rows={call.content.indicators}
        columns={[
          { head: w.indicator, cell: (one) => one.name[lang] },
          {
            head: w.definition,
            cell: (one) => <span lang={untranslated(one.definition, lang)}>{one.definition[lang]}</span>,
          },
          { head: w.unit, cell: (one) => one.unit[lang] },
        ]}
      />
    </div>
  );
}
